package assistantbench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/client"
	"parley/cmd/parley/internal/articlebench"
	"parley/cmd/parley/internal/centrefile"
	"parley/engine/centre"
	"parley/engine/usage"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Options say which assistant is measured, and who asks.
type Options struct {
	Assistant string // its name or id; empty: the only one
	Inbox     string // likewise
	Language  string // chooses between articles with the same title; may be empty

	Email, SiteID string // of the sample customer, as in test_assistant

	Progress func(stage string, done, of int)
}

const (
	// maxRefusals is after how many questions in a row, for which no token is reported, a run
	// stops. The model's server is then down, far too slow, or refuses the key or the prompts.
	maxRefusals = 3
	// maxAttempts limits how often a question is sent to a centre that is busy.
	maxAttempts = 10
)

// Measure asks the questions one after the other, each as the first message of a conversation. It
// checks them all before it asks one.
//
// After an error, the report has the questions so far, or is nil if there are none.
func Measure(ctx context.Context, api centrefile.API, sets []articlebench.Set, o Options) (*Report, error) {
	t, err := findTarget(ctx, api, &o)
	if err != nil {
		return nil, err
	}
	expected := make([][]expectation, len(sets))
	for i, s := range sets {
		expected[i], err = t.expectations(s, o.Language)
		if err != nil {
			return nil, err
		}
	}
	report := &Report{Scenario: "assistant", Assistant: t.bot.Name, Model: t.bot.Model.Name, Inbox: t.inbox.Name}
	for i, s := range sets {
		result := Result{Name: s.Name, Questions: len(s.Questions)}
		err = t.measure(ctx, api, expected[i], &o, &result)
		if len(result.Answers) > 0 {
			result.Time = articlebench.Quantiles(result.times)
			report.Sets = append(report.Sets, result)
		}
		if err != nil {
			break
		}
	}
	if len(report.Sets) == 0 {
		return nil, err
	}
	return report, err
}

// measure asks the questions of one set, and adds the answers to r.
func (t *target) measure(ctx context.Context, api centrefile.API, expected []expectation, o *Options, r *Result) error {
	stage := strings.TrimSpace("asking the questions " + r.Name)
	refusals := 0
	for n, e := range expected {
		o.Progress(stage, n, len(expected))
		got, took, err := ask(ctx, api, protocol.TestAssistant{
			ID: t.bot.ID, Inbox: t.inbox.ID, Text: e.question, Email: o.Email, SiteID: o.SiteID,
		})
		if err != nil {
			return fmt.Errorf("stopped at question %d of %d: %w", n+1, len(expected), err)
		}
		r.add(&e, got, took)
		refusals++
		if got.Outcome != "failed" || got.Tokens > 0 {
			refusals = 0
		}
		if refusals == maxRefusals {
			return fmt.Errorf("stopped, because the model has failed %d times in a row: %s", refusals, got.Text)
		}
	}
	o.Progress(stage, len(expected), len(expected))
	return nil
}

// ask sends a question, and again while the centre asks for that. took is that of the last attempt.
func ask(
	ctx context.Context, api centrefile.API, question protocol.TestAssistant,
) (got protocol.TestAssistantOK, took time.Duration, _ error) {
	for attempt := 1; ; attempt++ {
		began := time.Now()
		err := api(ctx, "test_assistant", question, &got)
		refusal, _ := errors.AsType[*client.Error](err)
		switch {
		case refusal != nil && refusal.Code == string(usage.ErrTokenLimit.Code):
			return got, 0, errors.New(`the assistant has used its tokens for today; raise "Tokens in a day"`)
		case refusal != nil && time.Since(began) >= centre.MaxModelTime:
			got.Outcome, got.Text = "failed", "the answer has taken too long"
			return got, time.Since(began), nil
		case refusal == nil || refusal.RetryAfterMS == 0 || attempt == maxAttempts:
			return got, time.Since(began), err
		}
		if !backoff.Sleep(ctx, time.Duration(refusal.RetryAfterMS)*time.Millisecond) {
			return got, 0, ctx.Err()
		}
	}
}

// add counts what the assistant has done with a question.
func (r *Result) add(e *expectation, got protocol.TestAssistantOK, took time.Duration) {
	answered, handedOver := got.Outcome == "answer", got.Outcome == "handover"
	var right bool
	switch {
	case e.article != nil:
		at := slices.IndexFunc(got.Sources, func(s protocol.Source) bool { return s.Article == e.article.ID })
		r.ArticleFound.Add(at >= 0)
		right = r.RightArticle.Add(answered && at >= 0 && got.Sources[at].Used)
		r.OtherAnswer.Add(answered && !right)
		r.NeedlessHandover.Add(handedOver)
	case e.tool != "":
		r.RightTool.Add(slices.ContainsFunc(got.Calls, e.isTool))
		called := r.RightArguments.Add(slices.ContainsFunc(got.Calls, e.isCall))
		right = r.Served.Add(called && (answered || got.Outcome == "confirm"))
	case e.handover:
		right = r.ExpectedHandover.Add(handedOver)
	default:
		r.Unfounded.Add(answered)
		right = handedOver
	}
	var wrongChange, invalidCall, failedLookup bool
	for _, call := range got.Calls {
		wrongChange = wrongChange || call.State == "proposed" && !e.isCall(call)
		invalidCall = invalidCall || call.State == "rejected"
		failedLookup = failedLookup || call.State == "failed"
	}
	r.WrongChange.Add(wrongChange)
	r.InvalidCall.Add(invalidCall)
	r.FailedLookup.Add(failedLookup)
	r.HandedOver.Add(handedOver)
	failed := r.Failed.Add(got.Outcome == "failed")
	r.Tokens += got.Tokens
	r.times = append(r.times, took)
	r.Answers = append(r.Answers, Answer{
		Question: e.question, Expected: e.String(), Missed: !right || wrongChange || failed,
		TookMS: took.Milliseconds(), TestAssistantOK: got,
	})
}
