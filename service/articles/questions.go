package articles

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"
	"strings"
	"time"

	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/art"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/cpushare"
	"parley/service"
)

// Bounds of customer_questions.
const (
	defaultQuestionDays = 30
	maxQuestionDays     = 366
	maxListedQuestions  = 50
	maxSimilarQuestions = 3
	maxQuestionGroups   = 5000
	// Each question that may be unanswered is a search in the knowledge base, which also serves
	// customers. The most frequent ones are tried, one after the other.
	maxTriedQuestions  = 500
	tryQuestionsWithin = 3 * time.Second
)

// questionKinds says for each kind whether its questions were answered with an article.
var questionKinds = map[string]bool{protocol.QuestionsProposed: true, protocol.QuestionsUnanswered: false}

func needsRead(*service.Caller, any) *service.Permission { return service.ConversationRead }

func customerQuestions(
	ctx context.Context, x *service.Exec, b *protocol.CustomerQuestions,
) (*protocol.CustomerQuestionsOK, *protocol.Error) {
	q, err := readQuestionsQuery(x, b)
	if err != nil {
		return nil, err
	}
	found, partial := index.Questions.Ask(ctx, x.Backend, q)
	open, err := openQuestions(ctx, x, q, found.Questions)
	if err != nil {
		return nil, err
	}
	ok := &protocol.CustomerQuestionsOK{
		Questions: []protocol.CustomerQuestion{},
		Total:     int(found.Total), Read: int(found.Read), Partial: partial || found.Behind,
	}
	deadline := x.Now().Add(tryQuestionsWithin)
	for _, question := range open {
		if len(ok.Questions) == maxListedQuestions || x.Now().After(deadline) {
			ok.More = true
			break
		}
		if !q.Answered {
			finds, err := findsArticle(ctx, x, question.source)
			if err != nil {
				return nil, err
			}
			if finds {
				continue
			}
		}
		ok.Questions = append(ok.Questions, question.CustomerQuestion)
	}
	rows, cut := service.Fitting(ok.Questions, false)
	ok.Questions, ok.More = rows, ok.More || cut
	return ok, nil
}

func readQuestionsQuery(x *service.Exec, b *protocol.CustomerQuestions) (*listing.QuestionsQuery, *protocol.Error) {
	var r service.Reader
	days := service.InRange(&r, "days", cmp.Or(b.Days, defaultQuestionDays), 1, maxQuestionDays)
	shards := max(1, uint32(x.Backend.Shards())-1) // the first one has no conversations
	q := &listing.QuestionsQuery{
		Viewer:   x.Caller.ID.Bytes(),
		Answered: service.Word(&r, "kind", b.Kind, questionKinds),
		Article:  r.OptionalID(id.Articles, "article", b.Article),
		Inbox:    r.OptionalID(id.Inbox, "inbox", b.Inbox),
		Since:    x.Now().AddDate(0, 0, -days).UnixMilli(),
		PerShard: (listing.MaxSample + shards - 1) / shards,
	}
	if b.Article != "" && !q.Answered {
		r.Fail("article")
	}
	return q, r.Err
}

// openQuestion is a group of similar questions that nobody has reviewed.
type openQuestion struct {
	protocol.CustomerQuestion
	source *listing.Question // of the text
}

// openQuestions groups questions, and returns the largest groups that the caller has to review.
func openQuestions(
	ctx context.Context, x *service.Exec, query *listing.QuestionsQuery, all []*listing.Question,
) ([]openQuestion, *protocol.Error) {
	var grouper articles.Grouper
	for _, q := range all {
		if err := cpushare.Yield(ctx); err != nil {
			return nil, service.Fault(err)
		}
		grouper.Add(cmp.Or(string(q.Article), string(q.Inbox)), q.Text, q.Language)
	}
	groups := grouper.Groups()
	filter := &art.FilterQuestions{Limit: maxTriedQuestions}
	if query.Answered {
		filter.Limit = maxListedQuestions + 1
	}
	for _, g := range groups[:min(len(groups), maxQuestionGroups)] {
		first := all[g.Wordings[0].First]
		c := &art.CandidateQuestion{Article: first.Article, TextHash: articles.TextHash(first.Text)}
		for _, w := range g.Wordings[:min(len(g.Wordings), articles.MaxReviewKeys)] {
			c.Keys = append(c.Keys, x.Backend.Derive("reviewed question", []byte(g.Scope+w.Words)).Bytes())
		}
		filter.Candidates = append(filter.Candidates, c)
	}
	answer, err := x.Wait(ctx, articles.Base, &art.Command{Body: &art.Command_FilterQuestions{FilterQuestions: filter}})
	if err != nil {
		return nil, err
	}
	reply, _ := answer.(*art.Reply)
	var open []openQuestion
	for _, o := range reply.GetOpenQuestions() {
		q := describeGroup(groups[o.Candidate], all)
		q.ID = base64.RawURLEncoding.EncodeToString(slices.Concat(filter.Candidates[o.Candidate].Keys...))
		q.Title = o.Title
		open = append(open, q)
	}
	return open, nil
}

func describeGroup(g *articles.Group, all []*listing.Question) openQuestion {
	first, others := all[g.Wordings[0].First], g.Wordings[1:]
	q := protocol.CustomerQuestion{
		Text: first.Text, Count: g.Count, Number: first.Number, Language: first.Language,
		Conv:    id.Format(id.Conversation, id.FromBytes(first.Conversation)),
		Inbox:   id.Format(id.Inbox, id.FromBytes(first.Inbox)),
		Article: id.Format(id.Articles, id.FromBytes(first.Article)),
	}
	for _, w := range others[:min(len(others), maxSimilarQuestions)] {
		q.Similar = append(q.Similar, all[w.First].Text)
	}
	return openQuestion{q, first}
}

// findsArticle reports whether the words of a question would get a suggestion now.
func findsArticle(ctx context.Context, x *service.Exec, q *listing.Question) (bool, *protocol.Error) {
	if err := cpushare.Yield(ctx); err != nil {
		return false, service.Fault(err)
	}
	suggest := &art.Suggest{Text: q.Text, Inbox: q.Inbox, Language: q.Language}
	reply, err := service.AskArticles(ctx, x.Backend, &art.Command{Body: &art.Command_Suggest{Suggest: suggest}})
	return len(reply.GetFound()) > 0, err
}

func (svc *Service) approveQuestion(
	_ context.Context, _ *service.Exec, b *protocol.ApproveQuestion,
) (service.Plan, *protocol.Error) {
	var r service.Reader
	plan := reviewPlan(&art.ReviewQuestion{
		Keys:    readQuestionKeys(&r, b.Question),
		Article: r.IDBytes(id.Articles, "article", b.Article),
		Text:    r.LimitText("text", strings.Join(strings.Fields(b.Text), " "), articles.MaxQuestion),
	})
	if spelling.Blank(b.Text) {
		r.Fail("text")
	}
	plan.OK = func(event.Message) any {
		svc.changes.Add(1)
		return protocol.Empty{}
	}
	return plan, r.Err
}

func dismissQuestion(_ context.Context, _ *service.Exec, b *protocol.DismissQuestion) (service.Plan, *protocol.Error) {
	var r service.Reader
	plan := reviewPlan(&art.ReviewQuestion{Keys: readQuestionKeys(&r, b.Question), Undo: b.Undo})
	return plan, r.Err
}

func reviewPlan(c *art.ReviewQuestion) service.Plan {
	return service.Plan{Target: articles.Base, Body: &art.Command{Body: &art.Command_ReviewQuestion{ReviewQuestion: c}}}
}

// readQuestionKeys reads the id of a question. The knowledge base checks the keys in it.
func readQuestionKeys(r *service.Reader, name string) [][]byte {
	keys, err := base64.RawURLEncoding.DecodeString(name)
	if err != nil {
		r.Fail("question")
	}
	return slices.Collect(slices.Chunk(keys, len(id.ID{})))
}
