package articlebench

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service"
	articleservice "parley/service/articles"
	"parley/service/assistant"
	"parley/service/backend"
	"parley/service/meaning"
)

// pageResults is how many results of the article page count.
const pageResults = 10

// Options say how a set is measured.
type Options struct {
	Language   string      // that the customers read; may be empty
	Embeddings *Embeddings // nil: only the ranking by words is measured
	Progress   func(stage string, done, of int)
}

// Measure asks each question in the widget, of the assistant, and on the article page.
// The error lists the questions whose article is unknown.
func Measure(ctx context.Context, s Set, o Options) (Result, error) {
	if len(s.Articles) > articles.MaxArticles {
		return Result{}, fmt.Errorf("there are %d articles, and a centre can have %d", len(s.Articles), articles.MaxArticles)
	}
	wanted, err := s.Expected(o.Language, nil)
	if err != nil {
		return Result{}, err
	}
	base := load(s.Articles)
	r := Result{Name: s.Name, Source: s.Source, Articles: len(s.Articles)}
	r.Ranking, err = base.measure(ctx, s, wanted, o)
	if err != nil || o.Embeddings == nil {
		return r, err
	}
	base.startMeaning(o.Embeddings)
	defer base.meaning.Close()
	stage := strings.TrimSpace("indexing the articles " + s.Name)
	if err := base.awaitVectors(ctx, func(done int) { o.Progress(stage, done, r.Articles) }); err != nil {
		return r, err
	}
	withMeaning, err := base.measure(ctx, s, wanted, o)
	r.WithMeaning = &withMeaning
	return r, err
}

// measure asks the questions of a set. wanted has the index of the article for each.
func (b *knowledgeBase) measure(ctx context.Context, s Set, wanted []int, o Options) (Ranking, error) {
	r := Ranking{Missed: []Miss{}}
	stage := strings.TrimSpace("asking the questions " + s.Name)
	var times []time.Duration
	for n, q := range s.Questions {
		o.Progress(stage, n, len(s.Questions))
		got, err := b.ask(ctx, q.Text, o.Language)
		if err != nil {
			return r, err
		}
		times = append(times, got.took)
		miss := Miss{Question: q.Text, Suggested: []string{}}
		for _, i := range got.widget {
			miss.Suggested = append(miss.Suggested, s.Articles[i].Title)
		}
		if wanted[n] == none {
			if r.Unanswerable.Add(len(got.widget) > 0) {
				r.Missed = append(r.Missed, miss)
			}
			continue
		}
		for _, place := range []struct {
			name  string
			share *Share
			found []int
		}{{"widget", &r.Widget, got.widget}, {"assistant", &r.Assistant, got.assistant}, {"page", &r.Page, got.page}} {
			if !place.share.Add(slices.Contains(place.found, wanted[n])) {
				miss.Article, miss.MissedBy = s.Articles[wanted[n]].Title, append(miss.MissedBy, place.name)
			}
		}
		if len(miss.MissedBy) > 0 {
			r.Missed = append(r.Missed, miss)
		}
	}
	o.Progress(stage, len(s.Questions), len(s.Questions))
	r.Search = Quantiles(times)
	return r, nil
}

// knowledgeBase is a backend that has only articles, in memory. The id of an article is its index plus one.
type knowledgeBase struct {
	backend.Backend // nil

	state   *articles.State
	env     entity.Env
	meaning *meaning.Search // nil: words alone decide
}

func load(all []Article) *knowledgeBase {
	b := &knowledgeBase{state: articles.New(), env: entity.Env{Config: &centre.Config{}, ClusterVersion: entity.Version}}
	for i, a := range all {
		put := &art.Article{Id: binary.BigEndian.AppendUint64(make([]byte, 8), uint64(i+1)), Title: a.Title, Text: a.Text, Language: strings.ToLower(a.Language)}
		put.Questions = slices.DeleteFunc(slices.Clone(a.Questions), spelling.Blank)
		b.state.Evolve(&event.Event{Body: &art.Event{Body: &art.Event_ArticlePut{ArticlePut: &art.ArticlePut{Article: put}}}})
	}
	return b
}

func indexOf(article []byte) int { return int(binary.BigEndian.Uint64(article[8:])) - 1 }

// Config returns a centre without settings.
func (b *knowledgeBase) Config() *centre.Config { return b.env.Config }

// Ask answers a search.
func (b *knowledgeBase) Ask(a actors.Ask) {
	out, err := b.state.Decide(entity.Input{By: a.By, Body: a.Body}, &b.env)
	a.Done(actors.Answer{Reply: out.Reply, Err: err})
}

// found has the indexes of the articles that a question finds.
type found struct {
	widget, assistant, page []int
	took                    time.Duration // the search of the widget
}

// anyInbox is the customer's inbox. The articles of a set are for all inboxes.
var anyInbox = id.ID{1}

func (b *knowledgeBase) ask(ctx context.Context, question, language string) (f found, _ error) {
	if err := ctx.Err(); err != nil {
		return f, err
	}
	// The widget is first, because the later searches reuse the vector of the question.
	began := time.Now()
	suggest := &art.Suggest{Text: conversation.OwnWords(&conv.Posted{Text: question}), Inbox: anyInbox.Bytes(), Language: language}
	suggest.Similar = b.meaning.Similar(ctx, suggest.Text, anyInbox, suggest.UpTo)
	reply, failed := service.AskArticles(ctx, b, &art.Command{Body: &art.Command_Suggest{Suggest: suggest}})
	if failed != nil {
		return f, failed
	}
	f.took = time.Since(began)
	for _, one := range reply.GetFound() {
		f.widget = append(f.widget, indexOf(one.Article.Id))
	}

	bot := assistant.Assistant{Locale: language, Search: func(ctx context.Context, q assistant.Query) (all []assistant.Article, _ error) {
		reply, err := service.AskArticles(ctx, b, q.Command(ctx, anyInbox, b.meaning))
		if err != nil {
			return nil, err
		}
		for _, f := range reply.GetFound() {
			all = append(all, assistant.Article{ID: strconv.Itoa(indexOf(f.Article.Id)), Title: f.Article.Title, Text: f.Article.Text})
		}
		return all, nil
	}}
	given, err := bot.Retrieve(ctx, "", []assistant.Line{{Customer: true, Text: question}})
	if err != nil {
		return f, err
	}
	for _, a := range given {
		i, _ := strconv.Atoi(a.ID)
		f.assistant = append(f.assistant, i)
	}

	env := &service.Env{Backend: b, Meaning: b.meaning}
	browse := &protocol.BrowseArticles{Query: question, Language: language, Limit: pageResults}
	page, failed := articleservice.Browse(ctx, env, anyInbox, browse)
	if failed != nil {
		return f, failed
	}
	for _, a := range page.Articles {
		article, err := id.Parse(id.Articles, a.ID)
		if err != nil {
			return f, err
		}
		f.page = append(f.page, indexOf(article.Bytes()))
	}
	return f, cmp.Or(ctx.Err(), b.meaningFailure())
}
