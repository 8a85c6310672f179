package articles

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/articles"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/service"
	"parley/service/backend"
	"parley/service/document"
)

const maxArticleQuery = conversation.MaxText // people paste whole messages

// ArticleChanges counts the articles that were saved or deleted at this node.
func (svc *Service) ArticleChanges() uint64 { return svc.changes.Load() }

func (svc *Service) putArticle(_ context.Context, x *service.Exec, b *protocol.PutArticle) (service.Plan, *protocol.Error) {
	var r service.Reader
	a := &art.Article{Title: b.Title, Text: b.Text, Language: strings.ReplaceAll(b.Language, "_", "-")}
	a.Id = r.OptionalID(id.Articles, "article", b.ID)
	a.Inbox = r.OptionalID(id.Inbox, "inbox", b.Inbox)
	if b.State != "" {
		a.Visibility = service.Word(&r, "state", b.State, articleStates)
	}
	// The knowledge base checks this too, but it may run on an older node, which would publish the article.
	if r.Err == nil && a.Visibility != art.Visibility_PUBLISHED && x.Backend.ClusterVersion() < articles.VisibilitySince {
		return service.Plan{}, service.Fault(entity.ErrClusterVersion)
	}
	put := &art.Put{Article: a, Expect: r.LimitText("expect", b.Expect, 40), KeepVisibility: b.State == ""}
	if b.Category != nil {
		put.SetCategory = true
		a.Category = r.OptionalID(id.Category, "category", *b.Category)
	}
	if b.Questions != nil {
		put.SetQuestions = true
		a.Questions = *b.Questions
	}
	needsHelpCentre := len(a.Category)+len(a.Questions)+len(articles.PictureNames(a.Text)) > 0
	if r.Err == nil && needsHelpCentre && x.Backend.ClusterVersion() < articles.HelpCentreSince {
		return service.Plan{}, service.Fault(entity.ErrClusterVersion)
	}
	return service.Plan{Target: articles.Base, Body: &art.Command{Body: &art.Command_Put{Put: put}}, OK: func(reply event.Message) any {
		svc.changes.Add(1)
		a, _ := reply.(*art.Reply)
		return &protocol.OfArticle{Article: id.Format(id.Articles, id.FromBytes(a.GetId()))}
	}}, r.Err
}

func (svc *Service) deleteArticle(_ context.Context, x *service.Exec, b *protocol.OfArticle) (service.Plan, *protocol.Error) {
	var r service.Reader
	remove := &art.Remove{Id: r.IDBytes(id.Articles, "article", b.Article)}
	return service.Plan{Target: articles.Base, Body: &art.Command{Body: &art.Command_Remove{Remove: remove}}, OK: func(event.Message) any {
		svc.changes.Add(1)
		return protocol.Empty{}
	}}, r.Err
}

func findArticles(ctx context.Context, x *service.Exec, b *protocol.FindArticles) (*protocol.ArticlesOK, *protocol.Error) {
	var r service.Reader
	find := &art.Find{Query: r.LimitText("query", b.Query, maxArticleQuery), Limit: uint32(r.PageLimit(b.Limit))}
	find.After = articleCursor(&r, b.After)
	selectCategory(&r, find, b.Category)
	selectStates(&r, find, b.States)
	inbox := id.FromBytes(r.OptionalID(id.Inbox, "inbox", b.Inbox))
	c := &art.Command{Body: &art.Command_Find{Find: find}}
	if b.Article != "" {
		c.Body, inbox = &art.Command_Get{Get: &art.Get{Id: r.IDBytes(id.Articles, "article", b.Article), UpTo: readableBy(x.Caller)}}, id.ID{}
	}
	if r.Err != nil {
		return nil, r.Err
	}
	if b.Article == "" {
		if find.UpTo > readableBy(x.Caller) {
			return nil, x.Caller.Lacks(service.ArticleEdit)
		}
		// All articles are published then, and an older node would ignore the filter.
		if x.Backend.ClusterVersion() < articles.VisibilitySince && len(find.Only) > 0 && find.Only[0] != art.Visibility_PUBLISHED {
			return &protocol.ArticlesOK{Articles: []protocol.ArticleRow{}}, nil
		}
		find.Similar = x.Meaning.Similar(ctx, find.Query, inbox, find.UpTo)
	}
	var found *art.Reply
	var failed *protocol.Error
	if inbox.IsZero() {
		var reply event.Message
		reply, failed = x.Wait(ctx, articles.Base, c)
		found, _ = reply.(*art.Reply)
	} else {
		found, failed = findForInbox(ctx, x.Backend, inbox, find)
	}
	if failed != nil {
		return nil, failed
	}
	ok := &protocol.ArticlesOK{Articles: []protocol.ArticleRow{}}
	for _, f := range found.GetFound() {
		row := articleRow(f, x.Caller)
		if b.Article != "" {
			row.Document = documentOf(x.Env, f.Article)
			row.Message = document.Message(f.Article.Text)
		}
		ok.Articles = append(ok.Articles, row)
	}
	rows, cut := service.Fitting(ok.Articles, false)
	ok.Articles, ok.More = rows, found.GetMore() || cut
	return ok, nil
}

func articleRow(f *art.Found, reader *service.Caller) protocol.ArticleRow {
	a := f.Article
	row := protocol.ArticleRow{
		ID:    id.Format(id.Articles, id.FromBytes(a.Id)),
		Title: a.Title, Text: a.Text, Language: a.Language,
		Inbox:     id.Format(id.Inbox, id.FromBytes(a.Inbox)),
		State:     protocol.Word(a.Visibility.String()),
		Version:   f.Version,
		Cursor:    base64.RawURLEncoding.EncodeToString(f.After),
		Suggested: f.Suggested, Solved: f.Solved, Helpful: f.Helpful, Unhelpful: f.Unhelpful,
	}
	if len(f.Category) > 0 {
		row.Category = new(categoryID(f.Category))
	}
	if len(a.Questions) > 0 && reader.Can(service.ArticleEdit) {
		row.Questions = new(slices.Clone(a.Questions))
	}
	return row
}

// suggest counts what it suggests to customers, so that supervisors see how often an article helps.
func (svc *Service) suggest(ctx context.Context, x *service.Exec, b *protocol.Suggest) (*protocol.SuggestOK, *protocol.Error) {
	var r service.Reader
	words := conversation.OwnWords(&conv.Posted{Text: r.Text(b.Text, 0, x.TextLimit)})
	s := &art.Suggest{Text: words, Language: r.LimitText("language", b.Language, 35), Inbox: x.Caller.Inbox.Bytes()}
	if x.Backend.ClusterVersion() < articles.HelpCentreSince { // an older node reads no list
		s.Language, _, _ = strings.Cut(s.Language, ",")
	}
	customer := x.Caller.Role == service.Customer
	if !customer && b.Inbox != "" {
		s.Inbox = r.IDBytes(id.Inbox, "inbox", b.Inbox)
	}
	if r.Err != nil {
		return nil, r.Err
	}
	s.Similar = x.Meaning.Similar(ctx, s.Text, id.FromBytes(s.Inbox), s.UpTo)
	reply, failed := service.AskArticles(ctx, x.Backend, &art.Command{Body: &art.Command_Suggest{Suggest: s}})
	if failed != nil {
		return nil, failed
	}
	ok := &protocol.SuggestOK{Articles: []protocol.Suggested{}}
	for _, f := range reply.GetFound() {
		i := id.FromBytes(f.Article.Id)
		ok.Articles = append(ok.Articles, forReader(x.Env, f.Article))
		if customer {
			svc.CountUse(articles.Base, i)
		}
	}
	if customer && len(ok.Articles) > 0 && x.Backend.Config().Inbox(x.Caller.Inbox).GetArticles() {
		ok.Arrival = x.Arrival()
	}
	return ok, nil
}

func solved(ctx context.Context, x *service.Exec, b *protocol.OfArticle) (*protocol.Empty, *protocol.Error) {
	var r service.Reader
	count := &art.Counts{Id: r.IDBytes(id.Articles, "article", b.Article), Solved: 1, Queue: x.Backend.Config().Inbox(x.Caller.Inbox).GetQueue()}
	if r.Err != nil {
		return nil, r.Err
	}
	_, err := service.AskArticles(ctx, x.Backend, &art.Command{Body: &art.Command_Count{Count: &art.Count{Counts: []*art.Counts{count}}}})
	return &protocol.Empty{}, err
}

// findForInbox answers a Find with the articles that the customers of an inbox may read. Its limit may exceed articles.MaxFound.
// It checks the inbox of each result, because a node of cluster version 4 ignores that filter.
func findForInbox(ctx context.Context, b backend.Backend, inbox id.ID, asked *art.Find) (*art.Reply, *protocol.Error) {
	all := &art.Reply{}
	for after, limit := asked.After, min(asked.Limit+1, articles.MaxFound); ; {
		find := proto.CloneOf(asked)
		find.Inbox, find.After, find.Limit = inbox.Bytes(), after, limit
		reply, err := service.AskArticles(ctx, b, &art.Command{Body: &art.Command_Find{Find: find}})
		if err != nil {
			return nil, err
		}
		all.Categories, all.Language, all.Languages = reply.GetCategories(), reply.GetLanguage(), reply.GetLanguages()
		for _, f := range reply.GetFound() {
			if of := id.FromBytes(f.Article.Inbox); !of.IsZero() && of != inbox {
				continue
			}
			if all.More = len(all.Found) == int(asked.Limit); all.More {
				return all, nil
			}
			all.Found = append(all.Found, f)
		}
		if !reply.GetMore() {
			return all, nil
		}
		if err := cpushare.Yield(ctx); err != nil {
			return nil, service.Fault(err)
		}
		after, limit = reply.Found[len(reply.Found)-1].After, articles.MaxFound
	}
}

// AllPublic returns the articles for the customers of an inbox, with the start of their texts.
func AllPublic(ctx context.Context, b backend.Backend, inbox id.ID) ([]*art.Found, *protocol.Error) {
	reply, err := findForInbox(ctx, b, inbox, &art.Find{Limit: articles.MaxArticles, Brief: true})
	return reply.GetFound(), err
}
