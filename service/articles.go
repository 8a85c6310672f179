package service

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"strconv"
	"strings"
	"unicode/utf8"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/service/backend"
)

// knowledge are the commands about articles.
var knowledge = []*Command{
	query(read[protocol.FindArticles, protocol.ArticlesOK](Command{Name: "articles", Needs: articleRead, Summary: "Search the articles of the knowledge base."}, findArticles)),
	ask[protocol.PutArticle, protocol.OfArticle](Command{Name: "put_article", Needs: articleEdit, Summary: "Create or change an article."}, putArticle),
	ask[protocol.OfArticle, protocol.Empty](Command{Name: "delete_article", Needs: articleEdit, Summary: "Delete an article."}, deleteArticle),
	query(read[protocol.Suggest, protocol.SuggestOK](Command{Name: "suggest", Customers: true, Needs: articleRead, Summary: "Find articles that may answer a question."}, suggest)),
	read[protocol.OfArticle, protocol.Empty](Command{Name: "solved", Customers: true, Summary: "Say that a suggested article has answered the question, so that no agent is needed."}, solved),
}

const maxArticleQuery = 200 // code points

// ArticleChanges counts the articles that were saved or deleted at this node.
func (e *Env) ArticleChanges() uint64 { return e.articles.Load() }

func putArticle(_ context.Context, x *Exec, b *protocol.PutArticle) (plan, *protocol.Error) {
	var r reader
	a := &art.Article{Title: b.Title, Text: b.Text, Language: b.Language}
	if b.ID != "" {
		a.Id = r.idBytes(id.Articles, "article", b.ID)
	}
	if b.Inbox != "" {
		a.Inbox = r.idBytes(id.Inbox, "inbox", b.Inbox)
	}
	put := &art.Put{Article: a, Expect: r.limitText("expect", b.Expect, 40)}
	return plan{target: articles.Base, body: &art.Command{Body: &art.Command_Put{Put: put}}, ok: func(reply event.Message) any {
		x.articles.Add(1)
		a, _ := reply.(*art.Reply)
		return &protocol.OfArticle{Article: id.Format(id.Articles, id.FromBytes(a.GetId()))}
	}}, r.err
}

func deleteArticle(_ context.Context, x *Exec, b *protocol.OfArticle) (plan, *protocol.Error) {
	var r reader
	remove := &art.Remove{Id: r.idBytes(id.Articles, "article", b.Article)}
	return plan{target: articles.Base, body: &art.Command{Body: &art.Command_Remove{Remove: remove}}, ok: func(event.Message) any {
		x.articles.Add(1)
		return protocol.Empty{}
	}}, r.err
}

func findArticles(ctx context.Context, x *Exec, b *protocol.FindArticles) (*protocol.ArticlesOK, *protocol.Error) {
	var r reader
	find := &art.Find{Query: r.limitText("query", b.Query, maxArticleQuery), Limit: uint32(r.pageLimit(b.Limit))}
	after, err := base64.RawURLEncoding.DecodeString(b.After)
	if err != nil {
		r.fail("after")
	}
	find.After = after
	c := &art.Command{Body: &art.Command_Find{Find: find}}
	if b.Article != "" {
		c.Body = &art.Command_Get{Get: &art.Get{Id: r.idBytes(id.Articles, "article", b.Article)}}
	}
	if r.err != nil {
		return nil, r.err
	}
	reply, failed := x.wait(ctx, articles.Base, c)
	if failed != nil {
		return nil, failed
	}
	found, _ := reply.(*art.Reply)
	ok := &protocol.ArticlesOK{Articles: []protocol.ArticleRow{}}
	for _, f := range found.GetFound() {
		ok.Articles = append(ok.Articles, protocol.ArticleRow{
			ID: id.Format(id.Articles, id.FromBytes(f.Article.Id)), Version: f.Version, Suggested: f.Suggested, Solved: f.Solved, Cursor: base64.RawURLEncoding.EncodeToString(f.After),
			Article: protocol.Article{Title: f.Article.Title, Text: f.Article.Text, Language: f.Article.Language, Inbox: id.Format(id.Inbox, id.FromBytes(f.Article.Inbox))},
		})
	}
	rows, cut := fitting(ok.Articles, false)
	ok.Articles, ok.More = rows, found.GetMore() || cut
	return ok, nil
}

// suggest counts what it suggests to customers, so that supervisors see how often an article helps.
func suggest(ctx context.Context, x *Exec, b *protocol.Suggest) (*protocol.SuggestOK, *protocol.Error) {
	var r reader
	s := &art.Suggest{Text: r.text(b.Text, 0, x.TextLimit), Language: r.limitText("language", b.Language, 35), Inbox: x.Caller.Inbox.Bytes()}
	customer := x.Caller.Role == Customer
	if !customer && b.Inbox != "" {
		s.Inbox = r.idBytes(id.Inbox, "inbox", b.Inbox)
	}
	if r.err != nil {
		return nil, r.err
	}
	reply, failed := asSystem(ctx, x.Backend, &art.Command{Body: &art.Command_Suggest{Suggest: s}})
	if failed != nil {
		return nil, failed
	}
	ok := &protocol.SuggestOK{Articles: []protocol.Suggested{}}
	for _, f := range reply.GetFound() {
		i := id.FromBytes(f.Article.Id)
		ok.Articles = append(ok.Articles, protocol.Suggested{ID: id.Format(id.Articles, i), Title: f.Article.Title, Text: f.Article.Text})
		if customer {
			x.Uses.add(articles.Base, i)
		}
	}
	if customer && len(ok.Articles) > 0 && x.Backend.Config().Inbox(x.Caller.Inbox).GetArticles() {
		ok.Arrival = x.arrival(x.Now().UnixMilli())
	}
	return ok, nil
}

// arrival returns the proof that the caller asked at a time, unix ms. It is signed, so that nobody can choose a place in the line.
func (x *Exec) arrival(at int64) string {
	stamp := strconv.FormatInt(at, 10)
	signature := x.Backend.Derive("arrival", append(x.Caller.ID.Bytes(), stamp...))
	return stamp + "." + base64.RawURLEncoding.EncodeToString(signature[:])
}

// arrived returns the time that a proof of the caller contains, or 0. A wrong proof is no reason to refuse a conversation: the customer may
// have signed in since.
func (x *Exec) arrived(proof string) int64 {
	stamp, _, found := strings.Cut(proof, ".")
	if !found {
		return 0
	}
	at, err := strconv.ParseInt(stamp, 10, 64)
	if err != nil || !hmac.Equal([]byte(proof), []byte(x.arrival(at))) {
		return 0
	}
	return at
}

func solved(ctx context.Context, x *Exec, b *protocol.OfArticle) (*protocol.Empty, *protocol.Error) {
	var r reader
	count := &art.Counts{Id: r.idBytes(id.Articles, "article", b.Article), Solved: 1, Queue: x.Backend.Config().Inbox(x.Caller.Inbox).GetQueue()}
	if r.err != nil {
		return nil, r.err
	}
	_, err := asSystem(ctx, x.Backend, &art.Command{Body: &art.Command_Count{Count: &art.Count{Counts: []*art.Counts{count}}}})
	return &protocol.Empty{}, err
}

// asSystem asks the knowledge base for somebody who has no account.
func asSystem(ctx context.Context, b backend.Backend, body *art.Command) (*art.Reply, *protocol.Error) {
	got := make(chan actors.Answer, 1)
	submit(ctx, b, actors.Ask{Target: articles.Base, By: event.System, Body: body, Done: func(a actors.Answer) { got <- a }})
	select {
	case a := <-got:
		switch {
		case a.Refusal != nil:
			return nil, Fault(a.Refusal)
		case a.Err != nil:
			return nil, Fault(a.Err)
		}
		reply, _ := a.Reply.(*art.Reply)
		return reply, nil
	case <-ctx.Done():
		return nil, Fault(ctx.Err())
	}
}

// PublicArticles returns the articles for the customers of an inbox that have the words of a query, in the order of their titles.
func PublicArticles(ctx context.Context, b backend.Backend, inbox id.ID, query string) ([]*art.Article, *protocol.Error) {
	if utf8.RuneCountInString(query) > maxArticleQuery {
		return nil, invalid("q")
	}
	var all []*art.Article
	for find := (&art.Find{Query: query, Limit: articles.MaxFound}); ; {
		reply, err := asSystem(ctx, b, &art.Command{Body: &art.Command_Find{Find: find}})
		if err != nil {
			return nil, err
		}
		for _, f := range reply.GetFound() {
			if of := id.FromBytes(f.Article.Inbox); of.IsZero() || of == inbox {
				all = append(all, f.Article)
			}
		}
		if !reply.GetMore() {
			return all, nil
		}
		if err := cpushare.Yield(ctx); err != nil {
			return nil, Fault(err)
		}
		find = &art.Find{Query: query, Limit: articles.MaxFound, After: reply.Found[len(reply.Found)-1].After}
	}
}

// PublicArticle returns an article for the customers of an inbox.
func PublicArticle(ctx context.Context, b backend.Backend, inbox id.ID, name string) (*art.Article, *protocol.Error) {
	i, bad := id.Parse(id.Articles, name)
	if bad != nil {
		return nil, protocol.NewError(protocol.NotFound)
	}
	reply, err := asSystem(ctx, b, &art.Command{Body: &art.Command_Get{Get: &art.Get{Id: i.Bytes()}}})
	if err != nil {
		return nil, err
	}
	a := reply.Found[0].Article
	if of := id.FromBytes(a.Inbox); !of.IsZero() && of != inbox {
		return nil, protocol.NewError(protocol.NotFound)
	}
	return a, nil
}
