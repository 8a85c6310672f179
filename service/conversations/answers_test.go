package conversations_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func canned(short, text, scope string) protocol.PutAnswer {
	b := protocol.PutAnswer{Short: short, Text: text, Scope: scope}
	if scope == "queue" {
		b.Queue = id.Format(id.Queue, gatewaytest.Queue)
	}
	return b
}

// shorts lists what a role finds, with a star behind what it may change.
func shorts(r *Centre, role service.Role, f protocol.FindAnswers) string {
	r.T.Helper()
	var all []string
	for _, a := range Do[protocol.AnswersOK](r.As(role), "answers", f).Answers {
		if a.Editing {
			a.Short += "*"
		}
		all = append(all, a.Short)
	}
	return strings.Join(all, " ")
}

// Each role and scope: who may write a canned response, and who finds it.
func TestWhoMayWriteCannedResponses(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		for role, may := range map[service.Role]string{service.Agent: "own", service.Supervisor: "own queue", service.Administrator: "own queue everyone"} {
			for _, scope := range []string{"own", "queue", "everyone"} {
				a := r.As(role).Call("put_answer", canned(role.String()+"-"+scope, "Hello", scope))
				if want := strings.Contains(may, scope); want != (a.Error == nil) || !want && a.Code() != protocol.Forbidden {
					t.Errorf("%s, %s: %s", role, scope, a.Body)
				}
			}
		}
		for role, want := range map[service.Role]string{
			service.Agent:         "administrator-everyone administrator-queue agent-own* supervisor-queue",
			service.Supervisor:    "administrator-everyone administrator-queue* supervisor-own* supervisor-queue*",
			service.Administrator: "administrator-everyone* administrator-own* administrator-queue* supervisor-queue*",
		} {
			if got := shorts(r, role, protocol.FindAnswers{Sort: "short"}); got != want {
				t.Errorf("%s finds %s", role, got)
			}
		}
	})
}

func TestCannedResponses(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Administrator)
		hi := Do[protocol.OfAnswer](boss, "put_answer", canned("/hi", "Hello {{customer.name|there}}", "own")).Answer
		a := boss.Call("put_answer", canned("HI", "Hello", "own"))
		if a.Code() != "short_taken" || !strings.Contains(string(a.Body), "Another response has the short name HI.") {
			t.Errorf("a name that is taken: %s", a.Body)
		}
		moved := canned("hi", "Hello", "everyone")
		moved.Actions = []protocol.Action{{Do: "assign", Value: id.Format(id.Agent, gatewaytest.Ana)}, {Do: "set_status", Value: "pending"}, {Do: "transfer", Value: id.Format(id.Queue, gatewaytest.Queue)}, {Do: "set_priority", Value: "high"}}
		moved.Answer = hi
		now := Do[protocol.OfAnswer](boss, "put_answer", moved).Answer
		read := Do[protocol.AnswersOK](boss, "answers", protocol.FindAnswers{}).Answers
		if len(read) != 1 || !slices.Equal(read[0].Actions, moved.Actions) {
			t.Errorf("the actions: %+v", read)
		}
		if got := shorts(r, service.Administrator, protocol.FindAnswers{}); got != "hi*" || now == hi {
			t.Errorf("after it went from own to everyone: %s", got)
		}
		in := protocol.ImportAnswers{Scope: "everyone",
			Answers: []protocol.CannedText{{Short: "hi", Text: "Good day"}, {Short: "bye", Text: "Good bye"}}}
		if got := Do[protocol.ImportedOK](boss, "import_answers", in); got != (protocol.ImportedOK{Added: 1, Changed: 1}) {
			t.Errorf("imported %+v", got)
		}
		page := Do[protocol.AnswersOK](boss, "answers", protocol.FindAnswers{Limit: 1})
		if len(page.Answers) != 1 || !page.More {
			t.Fatalf("%+v", page)
		}
		if got := shorts(r, service.Agent, protocol.FindAnswers{After: page.Answers[0].Cursor}); got != "hi" {
			t.Errorf("the next page: %s", got)
		}
		Do[protocol.Empty](boss, "delete_answer", protocol.OfAnswer{Answer: now})
		if got := shorts(r, service.Agent, protocol.FindAnswers{}); got != "bye" {
			t.Errorf("after it was deleted: %s", got)
		}
		for _, b := range []any{protocol.FindAnswers{Limit: 201}, protocol.FindAnswers{Sort: "x"}, protocol.FindAnswers{After: "x"}, protocol.FindAnswers{Query: strings.Repeat("x", 201)}} {
			if a := boss.Call("answers", b); a.Code() != protocol.Invalid {
				t.Errorf("%+v: %s", b, a.Body)
			}
		}
	})
}

// A message that came from a canned response counts, and customers do not learn of it.
func TestUsesAreCounted(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		r.Node.Connect(gatewaytest.Ana)
		c := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		conversation, _ := id.Parse(id.Conversation, c)
		r.Node.Assign(conversation, gatewaytest.Ana)
		r.Pass(time.Second)
		ana, boss := r.As(service.Agent), r.As(service.Administrator)
		Do[protocol.OfAnswer](ana, "put_answer", canned("a", "Never used", "own"))
		own := Do[protocol.OfAnswer](ana, "put_answer", canned("own", "Hello", "own")).Answer
		shared := Do[protocol.OfAnswer](boss, "put_answer", canned("shared", "Hello", "everyone")).Answer
		for _, answer := range []string{shared, own, shared} {
			Do[protocol.SendOK](ana, "send", protocol.Send{Conv: c, Text: "Hello", Answer: answer})
		}
		r.Pass(time.Minute)
		if got := shorts(r, service.Agent, protocol.FindAnswers{}); got != "shared own* a*" {
			t.Errorf("most used first: %s", got)
		}
		history := r.Visitor(1).Call("history", protocol.History{Conv: c})
		if history.Error != nil || strings.Contains(string(history.Body), "ans_") {
			t.Errorf("the customer reads %s", history.Body)
		}
		if a := r.Visitor(1).Call("send", protocol.Send{Conv: c, Text: "Hello", Answer: shared}); a.Code() != protocol.Invalid {
			t.Errorf("a customer names a canned response: %s", a.Body)
		}
	})
}
