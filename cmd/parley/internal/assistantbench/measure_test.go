package assistantbench_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	ot "parley/internal/openai/openaitest"
)

const header = "question;article;handover;tool;arguments\n"

type script = []http.HandlerFunc

func TestEachOutcomeIsCounted(t *testing.T) {
	const order1001 = `"{""order"": ""1001""}"`
	handover, shipped := ot.Say("[HANDOVER] The customer needs help."), ot.Say("It is on its way.")
	lookUp := func(order string) http.HandlerFunc { return ot.Call("look_up_order", `{"order":`+order+`}`) }
	cancel := func(order string) http.HandlerFunc { return ot.Call("cancel_order", `{"order":`+order+`}`) }
	questions := []struct {
		row    string
		script script
		missed bool
	}{
		{"Are returns free?;Returns", script{ot.Steps(ot.Pause(3*time.Second), ot.Say("Yes. [1]"))}, false},
		{"Is delivery fast?;Returns", script{ot.Say("Yes. [1]")}, true},
		{"Returns?;Returns", script{handover}, true},
		{"Free returns?;Returns", script{ot.Refuse(400, "", "Too long.")}, true},
		{"Any jobs?", script{handover}, false},
		{"Any jobs in delivery?", script{ot.Say("Many. [1]")}, true},
		{"A person, please;;yes", script{handover}, false},
		{"A human!;;YES", script{ot.Say("[CHAT] What do you need?")}, true},
		{"Where is 1001?;;;look_up_order;" + order1001, script{lookUp(`"1001"`), shipped}, false},
		{"And 1001?;;;look_up_order;" + order1001, script{lookUp(`1001`), lookUp(`"1"`), shipped}, true},
		{"Only look at 1001;;;look_up_order", script{lookUp(`"1001"`), cancel(`"1001"`)}, true},
		{"Cancel 1001;;;cancel_order;" + order1001, script{lookUp(`"1001"`), cancel(`"1001"`)}, false},
		{"Cancel 1001!;;;cancel_order;" + order1001, script{cancel(`"1002"`)}, true},
		{"Stop 1001;;;cancel_order", script{handover}, true},
		{"Track 1001;;;look_up_order", script{lookUp(`"1001"`), handover}, true},
	}
	inRig(t, func(t *testing.T, r *rig) {
		file := header
		for _, q := range questions {
			file += q.row + "\n"
			r.model.Script(q.script...)
		}
		var done []int
		r.options.Email = "mia@example.org"
		r.options.Progress = func(_ string, n, _ int) { done = append(done, n) }
		report, err := r.measure(file)
		r.must(err)
		for n, a := range report.Sets[0].Answers {
			if a.Missed != questions[n].missed {
				t.Errorf("got %+v", a)
			}
		}
		var text strings.Builder
		report.ListMissed = true
		report.Write(&text)
		r.wantIn(&text, "15 of 15 asked", "gets the article 75.0 % 3 of 4", "from it 25.0 % 1 of 4",
			"without it (less is better) 25.0 % 1 of 4", "handed over (less is better) 25.0 % 1 of 4",
			"answered (less is better) 50.0 % 1 of 2", "For a person handed over 50.0 % 1 of 2",
			"right tool 85.7 % 6 of 7", "and arguments 57.1 % 4 of 7", "to confirm 42.9 % 3 of 7",
			"handed over 33.3 % 5 of 15",
			"proposed (less is better) 13.3 % 2 of 15", "call (less is better) 6.7 % 1 of 15",
			"refused 6.7 % 1 of 15", "model failed 6.7 % 1 of 15", "p99 3.0 s", "tokens 2400,",
			`Missed: "Cancel 1001!" expected: cancel_order {"order":"1001"} call: "cancel_order"`)
		if len(done) != len(questions)+1 || len(r.calls) != 5 {
			t.Errorf("the progress is %v, and the shop has got %d calls", done, len(r.calls))
		}
		for _, call := range r.calls {
			if call.Tool != "look_up_order" || !call.Test || call.Customer.Email != r.options.Email {
				t.Errorf("the shop has got %+v", call)
			}
		}
	})
}

func TestSetsInJSON(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.model.Script(ot.Say("Yes. [1]"), ot.Say("[HANDOVER] Help."), ot.Call("cancel_order", `{"order":"7"}`))
		report, err := r.measure(`{
			"a": {"articles": [{"id": "r", "title": "Returns", "text": "An older text."}],
				"questions": [{"text": "Are returns free?", "article": "r"}]},
			"b": {"questions": [{"text": "A person", "handover": true},
				{"text": "Cancel 7", "tool": "cancel_order", "arguments": {"order": "7"}}]}}`)
		r.must(err)
		a, b := report.Sets[0], report.Sets[1]
		if a.RightArticle.Count != 1 || b.ExpectedHandover.Count != 1 || b.RightArguments.Count != 1 {
			t.Errorf("got %+v", report)
		}
	})
}

func TestFaultsAreNamedBeforeAQuestionIsAsked(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		_, err := r.measure(header + `Fine;Returns
A;Refunds
B;;perhaps
C;Returns;yes
D;;;;{}
E;;;lookup
F;;;look_up_order;order=1
G;;;look_up_order;"{""number"": ""1""}"
H;;;look_up_order;"{""order"": 1}"
`)
		r.wantIn(err, `:3: no article has the title or the id "Refunds"`, ":4: handover is yes, no or empty",
			":5: a question expects only one", ":6: there are arguments, but no tool",
			`:7: the assistant has no tool "lookup"; its tools are "look_up_order", "cancel_order"`,
			":8: the arguments must be a JSON object", `:9: look_up_order has no parameter "number"`,
			`:10: the parameter "order" has the type string`)

		r.options.Inbox = ""
		_, err = r.measure(header + "A")
		r.wantIn(err, "choose an inbox with --inbox", `"Help"`)
		r.bot.ID, r.bot.Name = "", "Bea"
		r.putBot()
		_, err = r.measure(header + "A")
		r.wantIn(err, "choose one assistant with --assistant", `"Bea" (bot_`)
		r.options.Assistant = "Cleo"
		_, err = r.measure(header + "A")
		r.wantIn(err, `no assistant "Cleo"`)
		if n := len(r.model.Requests()); n > 0 {
			t.Errorf("the model has got %d requests", n)
		}
	})
}

func TestARunThatStopsKeepsItsAnswers(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		file := header + strings.Repeat("Any jobs?\n", 9)
		wrongKey := ot.Refuse(401, "", "The key is wrong.")
		endless := ot.Endless(ot.Steps(ot.Text("a"), ot.Pause(time.Second)))
		r.model.Script(endless, ot.Say("[HANDOVER] Jobs."), wrongKey, wrongKey, wrongKey)
		report, err := r.measure(file)
		r.wantIn(err, "failed 3 times in a row", "The key is wrong.")
		if got := report.Sets[0].Failed; got.Count != 4 || got.Of != 5 {
			t.Errorf("the failures are %+v", got)
		}

		r.bot.DailyTokens = 1
		r.putBot()
		report, err = r.measure(file)
		r.wantIn(err, "question 1 of 9", "has used its tokens for today")
		if report != nil {
			t.Errorf("got %+v", report)
		}
	})
}
