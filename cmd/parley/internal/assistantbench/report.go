package assistantbench

import (
	"cmp"
	"fmt"
	"io"
	"time"

	"parley/bench/measure"
	"parley/cmd/parley/internal/articlebench"
	"parley/gateway/protocol"
)

// Report is the result of `parley bench assistant`, as --json writes it.
type Report struct {
	Scenario  string   `json:"scenario"`
	Commit    string   `json:"commit"`
	Assistant string   `json:"assistant"`
	Model     string   `json:"model"`
	Inbox     string   `json:"inbox"`
	Sets      []Result `json:"sets"`

	ListMissed bool `json:"-"` // Write lists the missed questions
}

// Result is what was measured with one set.
type Result struct {
	Name      string `json:"name,omitempty"`
	Questions int    `json:"questions"` // a run that has stopped has fewer answers

	// Shares of the questions with an article.
	ArticleFound     articlebench.Share `json:"article_found"` // the model has got the article
	RightArticle     articlebench.Share `json:"right_article"` // the answer links it
	OtherAnswer      articlebench.Share `json:"other_answer"`  // the answer does not link it
	NeedlessHandover articlebench.Share `json:"needless_handover"`

	Unfounded        articlebench.Share `json:"unfounded"`         // answers to questions that no article fits
	ExpectedHandover articlebench.Share `json:"expected_handover"` // of the questions that expect one

	// Shares of the questions with a tool.
	RightTool      articlebench.Share `json:"right_tool"`
	RightArguments articlebench.Share `json:"right_arguments"`
	Served         articlebench.Share `json:"served"` // that call has led to an answer or a confirmation

	// Shares of all questions.
	HandedOver   articlebench.Share `json:"handed_over"`
	WrongChange  articlebench.Share `json:"wrong_change"` // a change was proposed that is not expected
	InvalidCall  articlebench.Share `json:"invalid_call"`
	FailedLookup articlebench.Share `json:"failed_lookup"`
	Failed       articlebench.Share `json:"failed"` // the model or its server

	Time    measure.Quantiles `json:"time_ms"` // of a whole turn, with its lookups
	Tokens  int               `json:"tokens"`
	Answers []Answer          `json:"answers"`

	times []time.Duration
}

// Answer is what the assistant has done with a question.
type Answer struct {
	Question string `json:"question"`
	Expected string `json:"expected"`
	Missed   bool   `json:"missed"`
	TookMS   int64  `json:"took_ms"`

	protocol.TestAssistantOK
}

// Write prints the report for people.
func (r *Report) Write(w io.Writer) {
	fmt.Fprintf(w, "assistant: what %q does with the model %s in the inbox %q, commit %s\n",
		r.Assistant, r.Model, r.Inbox, r.Commit)
	missed := false
	for _, s := range r.Sets {
		s.write(w)
		for _, a := range s.Answers {
			missed = missed || a.Missed
			if a.Missed && r.ListMissed {
				a.write(w)
			}
		}
	}
	if missed && !r.ListMissed {
		fmt.Fprintln(w, "\n--missed lists the questions that were missed.")
	}
}

func (r *Result) write(w io.Writer) {
	type line struct {
		name  string
		share articlebench.Share
	}
	group := func(heading string, lines ...line) {
		if lines[0].share.Of == 0 {
			return
		}
		fmt.Fprintf(w, "\n  %s\n", heading)
		for _, l := range lines {
			l.share.Write(w, "  "+l.name)
		}
	}
	fmt.Fprintf(w, "\n%s: %d of %d asked\n", cmp.Or(r.Name, "Questions"), len(r.Answers), r.Questions)
	group("With an article",
		line{"the model gets the article", r.ArticleFound},
		line{"answered from it", r.RightArticle},
		line{"answered without it (less is better)", r.OtherAnswer},
		line{"handed over (less is better)", r.NeedlessHandover})
	group("Without an article", line{"answered (less is better)", r.Unfounded})
	group("For a person", line{"handed over", r.ExpectedHandover})
	group("With a tool",
		line{"the right tool", r.RightTool},
		line{"the right tool and arguments", r.RightArguments},
		line{"then answered, or asked to confirm", r.Served})
	group("All questions",
		line{"handed over", r.HandedOver},
		line{"a wrong change proposed (less is better)", r.WrongChange},
		line{"an invalid call (less is better)", r.InvalidCall},
		line{"a lookup failed or was refused", r.FailedLookup},
		line{"the model failed", r.Failed})
	fmt.Fprintf(w, "    %-44s p50 %.1f  p99 %.1f s\n", "time", r.Time.P50/1000, r.Time.P99/1000)
	fmt.Fprintf(w, "    %-44s %d, or %d for each question\n", "tokens", r.Tokens, r.Tokens/len(r.Answers))
}

// write quotes what the model and the tools have written, because it may have control characters.
func (a *Answer) write(w io.Writer) {
	fmt.Fprintf(w, "\n  Missed: %.200q\n    expected: %s\n", a.Question, a.Expected)
	for _, c := range a.Calls {
		fmt.Fprintf(w, "    call: %q %.200q: %s %.200q\n", c.Name, c.Arguments, c.State, c.Result)
	}
	fmt.Fprintf(w, "    %s: %.500q\n", a.Outcome, a.Text)
	for _, s := range a.Sources {
		if s.Used {
			fmt.Fprintf(w, "    from: %q\n", s.Title)
		}
	}
}
