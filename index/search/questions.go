package search

import (
	"bytes"
	"context"
	"slices"
	"time"

	"parley/cluster/journal"
	"parley/engine/articles"
	"parley/engine/centre"
	"parley/engine/contactmask"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/cpushare"
)

// A node stops reading its sample after this time, or when its answer has this size.
const (
	questionsWithin = 4 * time.Second
	questionsBytes  = 768 << 10
)

// Questions returns what customers have asked in a sample of conversations. The index only names
// the conversations. The texts come from the log, so nothing that was erased, deleted or redacted
// is among them.
//
// Errors: those of Search.
func (x *Index) Questions(ctx context.Context, q *listing.QuestionsQuery) (*listing.Questions, error) {
	answer, deadline := &listing.Questions{}, x.opts.Now().Add(questionsWithin)
	if !x.awaitLoad(ctx) {
		return answer, nil
	}
	config := x.opts.Config()
	records, err := x.sampleFor(ctx, q, config, answer)
	if err != nil {
		return nil, err
	}
	// Ids end with random bytes, so a sample that is cut short still covers the whole period.
	slices.SortFunc(records, func(a, b record) int { return bytes.Compare(a.id[12:], b.id[12:]) })
	size := 0
	for _, r := range records {
		if err := cpushare.Yield(ctx); err != nil {
			return nil, err
		}
		if size > questionsBytes || x.opts.Now().After(deadline) {
			break
		}
		events, err := x.opts.Events(r.shard, id.Ref{Kind: id.Conversation, ID: r.id}, 1, 0)
		if err != nil {
			return nil, err
		}
		answer.Read++
		for _, question := range questionsIn(r.id, events, q, config) {
			answer.Questions = append(answer.Questions, question)
			size += question.SizeVT()
		}
	}
	return answer, nil
}

// sampleFor returns the conversations to read, and notes in answer from which they were chosen.
func (x *Index) sampleFor(
	ctx context.Context, q *listing.QuestionsQuery, config *centre.Config, answer *listing.Questions,
) ([]record, error) {
	x.catchUp(ctx)
	var progress listing.Found
	x.progress(q.Shards, &progress)
	fresh := x.overlay(ctx, progress.Shards, config, x.opts.Now().Add(draftWithin))

	top := &page{search: &listing.Search{Viewer: q.Viewer, Since: q.Since}, sample: &sample{}}
	if len(q.Inbox) > 0 {
		top.search.Inboxes = [][]byte{q.Inbox}
	}
	for _, n := range progress.Shards {
		top.shards[n] = true
	}
	sent := []clause{{traits: []lookup{{field: fieldTraits, term: trait(traitArticle, q.Article...)}}, to: 1}}
	p := &plan{excluded: sent}
	if q.Answered {
		p = &plan{parts: 1, clauses: sent}
	}
	err := guarded(func() error {
		if err := x.scan(ctx, p, fresh, config, top); err != nil { // only counts
			return err
		}
		top.sample = &sample{size: int(q.PerShard) * len(progress.Shards), total: top.total}
		top.total = 0
		return x.scan(ctx, p, fresh, config, top)
	})
	if err != nil {
		x.rebuild(err)
		return nil, err
	}
	answer.Shards, answer.Total = progress.Shards, uint64(top.total)
	answer.Behind = progress.Missing > 0 || fresh.unread > 0
	return top.sample.records, ctx.Err()
}

// questionsIn returns the questions of one conversation that a query asks for.
func questionsIn(
	c id.ID, events []journal.Event, q *listing.QuestionsQuery, config *centre.Config,
) (all []*listing.Question) {
	d := newDialogue(c)
	var turns []articles.Turn
	d.onMessage = func(e event.Event, p *conv.Posted) {
		switch {
		case p.Note || p.Notice || p.Value != "" || e.By.IsAutomatic():
		case e.By.IsAgent():
			turns = append(turns, articles.Turn{Article: id.FromBytes(p.Article.GetId())})
		case !e.By.IsStaff():
			// The message may be older than the inbox's masking.
			words := func() string {
				masker := config.Masker(id.FromBytes(d.view.Inbox))
				return contactmask.Text(masker.Mask(conversation.OwnLines(p)))
			}
			turns = append(turns, articles.Turn{Words: words})
		}
	}
	if d.follow(events, config) != nil || !d.mayRead(config, id.FromBytes(q.Viewer)) {
		return nil
	}
	v := d.view
	if v.Muted || conversation.Internal(v) {
		return nil
	}
	found := func(text string, article id.ID) {
		all = append(all, &listing.Question{
			Text: text, Article: article.Bytes(),
			Conversation: v.Id, Number: v.Number, Inbox: v.Inbox, Language: v.Language, At: v.StartedAt,
		})
	}
	if !q.Answered {
		if text := articles.FirstQuestion(turns, v.Language); text != "" {
			found(text, id.ID{})
		}
		return all
	}
	for article, text := range articles.AnsweredQuestions(turns, v.Language) {
		if len(q.Article) == 0 || article == id.FromBytes(q.Article) {
			found(text, article)
		}
	}
	return all
}
