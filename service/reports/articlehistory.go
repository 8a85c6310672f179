package reports

import (
	"context"

	"parley/engine/articles"
	"parley/engine/audit"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

// maxVersions keeps a page of the longest articles within a message between nodes.
const maxVersions = 20

// articleHistory returns the versions of an article to those who may edit it.
func articleHistory(ctx context.Context, x *service.Exec, b *protocol.ArticleHistory) (*protocol.AuditOK, *protocol.Error) {
	var r service.Reader
	q := &audit.Query{
		History: r.IDBytes(id.Articles, "article", b.Article),
		After:   r.Cursor(b.After, audit.PositionSize),
		Limit:   uint32(min(r.PageLimit(b.Limit), maxVersions)),
	}
	if r.Err != nil {
		return nil, r.Explained()
	}
	if _, _, err := lastVersion(ctx, x, q.History); err != nil {
		return nil, err
	}
	page, partial := index.Audit.Ask(ctx, x.Backend, q)
	return auditPage(x, page.Entries, int(q.Limit), partial, wire.ArticleVersion), nil
}

// deletedArticles returns the deletions that the caller may undo.
func deletedArticles(ctx context.Context, x *service.Exec, b *protocol.DeletedArticles) (*protocol.AuditOK, *protocol.Error) {
	var r service.Reader
	limit := r.PageLimit(b.Limit)
	after := r.Cursor(b.After, audit.PositionSize)
	if r.Err != nil {
		return nil, r.Explained()
	}
	if x.Backend.ClusterVersion() < articles.HelpCentreSince {
		return nil, service.Fault(entity.ErrClusterVersion)
	}
	var own []*audit.Entry
	for {
		q := &audit.Query{History: []byte(audit.DeletedArticles), After: after, Limit: audit.MaxLimit}
		page, partial := index.Audit.Ask(ctx, x.Backend, q)
		for _, e := range page.Entries {
			if mayEdit(x, e.Article) {
				own = append(own, e)
			}
			after = e.Position()
		}
		if len(own) > limit || len(page.Entries) <= audit.MaxLimit {
			return auditPage(x, own, limit, partial, wire.AuditEntry), nil
		}
	}
}

// restoreArticle brings a deleted article back with its id, so that links to it work again.
func restoreArticle(ctx context.Context, x *service.Exec, b *protocol.OfArticle) (service.Plan, *protocol.Error) {
	var r service.Reader
	article := r.IDBytes(id.Articles, "article", b.Article)
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	last, partial, err := lastVersion(ctx, x, article)
	if err != nil {
		return service.Plan{}, err
	}
	if partial && !last.DeletesArticle() { // the index may lack the last changes
		return service.Plan{}, protocol.NewError(protocol.Busy)
	}
	return service.Plan{
		Target: articles.Base,
		Body:   &art.Command{Body: &art.Command_Put{Put: &art.Put{Article: last.Article, Restore: true}}},
		OK:     func(event.Message) any { return protocol.Empty{} },
	}, nil
}

// lastVersion returns the last change or the deletion of an article, if the caller may edit it.
func lastVersion(ctx context.Context, x *service.Exec, article []byte) (last *audit.Entry, partial bool, _ *protocol.Error) {
	if x.Backend.ClusterVersion() < articles.HelpCentreSince { // older indexes have no versions
		return nil, false, service.Fault(entity.ErrClusterVersion)
	}
	page, partial := index.Audit.Ask(ctx, x.Backend, &audit.Query{History: article, Limit: 1})
	switch {
	case len(page.Entries) == 0 && partial:
		return nil, false, protocol.NewError(protocol.Busy)
	case len(page.Entries) == 0 || page.Entries[0].Article == nil:
		return nil, false, protocol.NewError(protocol.NotFound)
	case !mayEdit(x, page.Entries[0].Article):
		return nil, false, service.Fault(entity.ErrForbidden)
	}
	return page.Entries[0], partial, nil
}

func mayEdit(x *service.Exec, a *art.Article) bool {
	return a != nil && articles.ManagedBy(a, x.Backend.Config(), x.Caller.ID)
}
