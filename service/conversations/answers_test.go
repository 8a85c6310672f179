package gateway_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

func canned(short, text, scope string) protocol.PutAnswer {
	b := protocol.PutAnswer{CannedText: protocol.CannedText{Short: short, Text: text}, AnswerScope: protocol.AnswerScope{Scope: scope}}
	if scope == "queue" {
		b.Queue = id.Format(id.Queue, gatewaytest.Queue)
	}
	return b
}

// shorts lists what a role finds, with a star behind what it may change.
func (r *rig) shorts(role service.Role, f protocol.FindAnswers) string {
	r.t.Helper()
	var all []string
	for _, a := range must[protocol.AnswersOK](r.t.(*testing.T), r.call(r.as(role), "answers", f)).Answers {
		if a.Editing {
			a.Short += "*"
		}
		all = append(all, a.Short)
	}
	return strings.Join(all, " ")
}

// Each role and scope: who may write a canned response, and who finds it.
func TestWhoMayWriteCannedResponses(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		for role, may := range map[service.Role]string{service.Agent: "own", service.Supervisor: "own queue", service.Administrator: "own queue everyone"} {
			for _, scope := range []string{"own", "queue", "everyone"} {
				a := r.call(r.as(role), "put_answer", canned(role.String()+"-"+scope, "Hello", scope))
				if want := strings.Contains(may, scope); want != (a.status == http.StatusOK) || !want && a.code() != protocol.Forbidden {
					t.Errorf("%s, %s: %d %s", role, scope, a.status, a.body)
				}
			}
		}
		for role, want := range map[service.Role]string{
			service.Agent:         "administrator-everyone administrator-queue agent-own* supervisor-queue",
			service.Supervisor:    "administrator-everyone administrator-queue* supervisor-own* supervisor-queue*",
			service.Administrator: "administrator-everyone* administrator-own* administrator-queue* supervisor-queue*",
		} {
			if got := r.shorts(role, protocol.FindAnswers{Sort: "short"}); got != want {
				t.Errorf("%s finds %s", role, got)
			}
		}
	})
}

func TestCannedResponses(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss := r.as(service.Administrator)
		hi := must[protocol.OfAnswer](t, r.call(boss, "put_answer", canned("/hi", "Hello {{customer.name|there}}", "own"))).Answer
		a := r.call(boss, "put_answer", canned("HI", "Hello", "own"))
		if a.code() != "short_taken" || !strings.Contains(string(a.body), "Another response has the short name HI.") {
			t.Errorf("a name that is taken: %s", a.body)
		}
		moved := canned("hi", "Hello", "everyone")
		moved.Actions = []protocol.Action{{Do: "assign", Value: id.Format(id.Agent, gatewaytest.Ana)}, {Do: "set_status", Value: "pending"}, {Do: "transfer", Value: id.Format(id.Queue, gatewaytest.Queue)}, {Do: "set_priority", Value: "high"}}
		moved.Answer = hi
		now := must[protocol.OfAnswer](t, r.call(boss, "put_answer", moved)).Answer
		read := must[protocol.AnswersOK](t, r.call(boss, "answers", protocol.FindAnswers{})).Answers
		if len(read) != 1 || !slices.Equal(read[0].Actions, moved.Actions) {
			t.Errorf("the actions: %+v", read)
		}
		if got := r.shorts(service.Administrator, protocol.FindAnswers{}); got != "hi*" || now == hi {
			t.Errorf("after it went from own to everyone: %s", got)
		}
		in := protocol.ImportAnswers{AnswerScope: protocol.AnswerScope{Scope: "everyone"}, Answers: []protocol.CannedText{{Short: "hi", Text: "Good day"}, {Short: "bye", Text: "Good bye"}}}
		if got := must[protocol.ImportedOK](t, r.call(boss, "import_answers", in)); got != (protocol.ImportedOK{Added: 1, Changed: 1}) {
			t.Errorf("imported %+v", got)
		}
		page := must[protocol.AnswersOK](t, r.call(boss, "answers", protocol.FindAnswers{Limit: 1}))
		if len(page.Answers) != 1 || !page.More {
			t.Fatalf("%+v", page)
		}
		if got := r.shorts(service.Agent, protocol.FindAnswers{After: page.Answers[0].Cursor}); got != "hi" {
			t.Errorf("the next page: %s", got)
		}
		must[protocol.Empty](t, r.call(boss, "delete_answer", protocol.OfAnswer{Answer: now}))
		if got := r.shorts(service.Agent, protocol.FindAnswers{}); got != "bye" {
			t.Errorf("after it was deleted: %s", got)
		}
		for _, b := range []any{protocol.FindAnswers{Limit: 201}, protocol.FindAnswers{Sort: "x"}, protocol.FindAnswers{After: "x"}, protocol.FindAnswers{Query: strings.Repeat("x", 201)}} {
			if a := r.call(boss, "answers", b); a.code() != protocol.Invalid {
				t.Errorf("%+v: %s", b, a.body)
			}
		}
	})
}

// A message that came from a canned response counts, and customers do not learn of it.
func TestUsesAreCounted(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.backend.Connect(gatewaytest.Ana)
		c := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		conversation, _ := id.Parse(id.Conversation, c)
		r.backend.Assign(conversation, gatewaytest.Ana)
		time.Sleep(time.Second)
		ana, boss := r.as(service.Agent), r.as(service.Administrator)
		must[protocol.OfAnswer](t, r.call(ana, "put_answer", canned("a", "Never used", "own")))
		own := must[protocol.OfAnswer](t, r.call(ana, "put_answer", canned("own", "Hello", "own"))).Answer
		shared := must[protocol.OfAnswer](t, r.call(boss, "put_answer", canned("shared", "Hello", "everyone"))).Answer
		for _, answer := range []string{shared, own, shared} {
			must[protocol.SendOK](t, r.call(ana, "send", protocol.Send{Conv: c, Text: "Hello", Answer: answer}))
		}
		time.Sleep(time.Minute)
		if got := r.shorts(service.Agent, protocol.FindAnswers{}); got != "shared own* a*" {
			t.Errorf("most used first: %s", got)
		}
		history := r.call(visitor(1), "history", protocol.History{Conv: c})
		if history.status != http.StatusOK || strings.Contains(string(history.body), "ans_") {
			t.Errorf("the customer reads %s", history.body)
		}
		if a := r.call(visitor(1), "send", protocol.Send{Conv: c, Text: "Hello", Answer: shared}); a.code() != protocol.Invalid {
			t.Errorf("a customer names a canned response: %s", a.body)
		}
	})
}
