package moving_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/cmd/parley/internal/moving"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// chatwootServer answers in the forms of Chatwoot's OpenAPI file.
type chatwootServer struct {
	sync.Mutex
	t            *testing.T
	messages     [][]object // by conversation, whose ids begin at 1
	open         int        // the conversation that is not resolved
	reads        int        // of pages of messages
	expiresAfter int        // so many reads; 0 = never
	empty        int        // the conversation whose messages are not returned
	limitedUntil time.Time
}

const chatwootEpoch = 946_000_000 // some days before the time of a bubble

var chatwootAnswers = map[string]string{
	"/inboxes":              `{"payload":[{"id":3,"name":"Website","channel_type":"Channel::WebWidget"}]}`,
	"/inbox_members/3":      `{"payload":[{"id":5}]}`,
	"/agents":               `[{"id":5,"name":"Marta","email":"Marta@acme.example","role":"administrator"}]`,
	"/teams":                `[{"id":1,"name":"night shift"}]`,
	"/teams/1/team_members": `[{"id":5}]`,
	"/labels":               `{"payload":[{"id":1,"title":"refund","color":"#ff0000"}]}`,
	"/canned_responses":     `[{"id":1,"short_code":"say hi","content":"Hello {{ contact.name }} of {{account.name}}"}]`,
	"/contacts":             `{"payload":[{"id":1,"name":"Customer 1"},{"id":900,"name":"Gil","email":"gil@example.org"}]}`,
	"/portals":              `{"payload":[{"id":1,"slug":"help"}]}`,

	"/custom_attribute_definitions": `[{"attribute_key":"order-no","attribute_display_name":"Order","attribute_model":"conversation_attribute"}]`,
	"/portals/help/articles": `{"payload":[{"id":1,"title":"Returns","content":"30 days","status":"published","category":{"locale":"pt_BR"}},
		{"id":2,"title":"Plans","content":"a secret","status":"draft"}]}`,
}

func (s *chatwootServer) add(conversation, kind int, text string, more object) {
	n := len(s.messages[conversation-1]) + 1
	m := object{"id": n, "content": text, "message_type": kind, "content_type": "text", "created_at": chatwootEpoch + 10*n, "content_attributes": object{}}
	maps.Copy(m, more)
	s.messages[conversation-1] = append(s.messages[conversation-1], m)
}

func (s *chatwootServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.Lock()
	defer s.Unlock()
	path, token := strings.TrimPrefix(r.URL.Path, "/api/v1/accounts/7"), r.Header.Get("Api-Access-Token")
	switch {
	case r.Host != "chatwoot.test":
		equal(s.t, r.Host+token, "storage.test")
		fmt.Fprint(w, "the invoice")
	case token != "secret", s.expiresAfter > 0 && s.reads >= s.expiresAfter:
		w.WriteHeader(http.StatusUnauthorized)
	case s.limitedUntil.IsZero():
		s.limitedUntil = time.Now().Add(20 * time.Second)
		w.Header().Set("Retry-After", "20")
		w.WriteHeader(http.StatusTooManyRequests)
	case time.Now().Before(s.limitedUntil):
		s.t.Error("a request before the end of the rate limit")
	case chatwootAnswers[path] != "":
		fmt.Fprint(w, chatwootAnswers[path])
	case path == "/rails/active_storage/invoice.txt":
		http.Redirect(w, r, "https://storage.test/1", http.StatusFound)
	case path == "/conversations" && r.FormValue("status") == "all":
		page, _ := strconv.Atoi(r.FormValue("page"))
		_ = json.NewEncoder(w).Encode(object{"data": object{"meta": object{"all_count": len(s.messages)}, "payload": s.page(page)}})
	case strings.HasSuffix(path, "/messages"):
		c, _ := strconv.Atoi(strings.Split(path, "/")[2])
		after, _ := strconv.Atoi(r.FormValue("after"))
		rest := s.messages[c-1][after:]
		if s.reads++; c == s.empty {
			rest = nil
		}
		_ = json.NewEncoder(w).Encode(object{"payload": rest[:min(len(rest), 100)]})
	default:
		http.NotFound(w, r)
	}
}

// page returns an empty first page, and repeats a conversation on each of the others.
func (s *chatwootServer) page(page int) (all []object) {
	for c := (page-2)*24 + 1; c > 0 && c <= len(s.messages) && len(all) < 25; c++ {
		last := s.messages[c-1][len(s.messages[c-1])-1]
		all = append(all, object{
			"id": c, "inbox_id": 3, "status": map[bool]string{true: "open", false: "resolved"}[c == s.open], "priority": nil, "labels": []string{"refund"},
			"created_at": chatwootEpoch, "last_activity_at": last["created_at"], "messages": []object{last}, "custom_attributes": object{"order-no": 4711},
			"meta": object{"channel": "Channel::WebWidget", "sender": object{"id": c, "name": fmt.Sprint("Customer ", c), "email": nil, "phone_number": "+4930123"}},
		})
	}
	return all
}

func (s *chatwootServer) source() moving.Source {
	return moving.Chatwoot(clientOf(s), "https://chatwoot.test/", 7, "secret")
}

func newChatwoot(t *testing.T, conversations int) *chatwootServer {
	s := &chatwootServer{t: t, messages: make([][]object, conversations)}
	for c := range conversations {
		s.add(c+1, 0, "Hello", nil)
		s.add(c+1, 1, "Welcome", object{"sender": object{"id": 5, "type": "user"}})
	}
	return s
}

func TestChatwoot(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, s := newRig(t), newChatwoot(t, 3)
		s.open = 2
		s.add(1, 1, "A regular", object{"private": true, "sender": object{"id": 6, "name": "Olaf", "type": "user"}})
		s.add(1, 1, "By a deleted user", nil)
		s.add(1, 0, "", object{"attachments": []object{
			{"data_url": "https://public.test/rails/active_storage/invoice.txt"}, {"data_url": "https://chatwoot.test/blobs/gone.png"}, {"data_url": "https://elsewhere.test/x.png"}}})
		s.add(1, 0, "This message was deleted", object{"content_attributes": object{"deleted": true}})
		s.add(1, 2, "Conversation was marked resolved", nil)
		s.add(1, 3, "Rate us", object{"content_type": "input_csat", "content_attributes": object{"submitted_values": object{"csat_survey_response": object{"rating": 5}}}})
		for range 250 {
			s.add(3, 0, "More", nil)
		}

		before := r.exported()
		out, err := r.tryImport(s.source(), moving.Options{DryRun: true})
		must(t, err)
		has(t, out, "conversations: 3 created", "agents: 3 created", "messages: 259 created", "customers: 1 created, 1 with conversations")
		equal(t, r.exported(), before)

		r.imports(s.source(), "conversations: 3 created\n", "messages: 259 created", "files: 1 created, 2 left out", "{{account.name}}", "problems: 3")
		equal(t, r.articleStates(), "Plans draft, Returns published")
		records := r.exported()
		has(t, records, `"type":"note","at":946000030000,"by":"agent","author":"chatwoot-6","text":"A regular"`, "name: Olaf", "By a deleted user",
			"(File not imported: gone.png)", `"name":"invoice.txt","size":11`, `"ended_at":946000050000,"agent":"marta@acme.example","labels":["refund"]`,
			`"order_no":"4711"`, `"phone":"+4930123"`, `"score":"good"`, `"short":"say-hi","text":"Hello {{customer.name}}`, `"language":"pt-BR"`, "night shift", "gil@example.org", "queues: [Website]")
		lacks(t, records, "was deleted", "marked resolved", "Rate us")

		// One is resolved, and one that was resolved goes on within the same second.
		s.open, s.reads = 1, 0
		s.add(1, 0, "One more thing", object{"created_at": chatwootEpoch + 50})
		r.imports(s.source(), "conversations: 1 unchanged, 2 updated", "messages: 1 created", "articles: 2 unchanged")
		equal(t, s.reads, 2)
		var statuses []string
		for _, row := range r.rows() {
			statuses = append(statuses, row.Name+" "+row.Status)
		}
		slices.Sort(statuses)
		equal(t, statuses, "[Customer 1 on_hold Customer 2 closed Customer 3 closed]")
		equal(t, ask[protocol.SearchOK](r, "search", protocol.Search{Query: "thing"}).Total, 1)
	})
}

func TestChatwootFetchesALateRating(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, s, answer := newRig(t), newChatwoot(t, 1), object{}
		s.add(1, 3, "Rate us", object{"content_type": "input_csat", "content_attributes": answer})
		r.imports(s.source(), "conversations: 1 created")
		answer["submitted_values"] = object{"csat_survey_response": object{"rating": 1}}
		r.imports(s.source(), "conversations: 1 updated")
		has(t, r.exported(), `"score":"bad"`)
	})
}

func TestChatwootContinuesAfterFailures(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, s := newRig(t), newChatwoot(t, 110)
		s.expiresAfter, s.empty = 105, 9
		out, err := r.tryImport(s.source(), moving.Options{})
		has(t, fmt.Sprint(out, err), "conversations: 99 created, 1 refused", "has expired")
		s.expiresAfter, s.empty = 0, 0
		r.imports(s.source(), "conversations: 11 created, 99 unchanged")
		records := r.exported()
		equal(t, []int{strings.Count(records, `"Welcome"`), strings.Count(records, `{"customer":`)}, "[110 111]")
	})
}

func TestDaysOfSilenceAreNoHandleTime(t *testing.T) {
	for _, runs := range []int{1, 2} {
		t.Run(fmt.Sprint(runs, " runs"), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r, s := newRig(t), newChatwoot(t, 24)
				add := func(second, kind int, private bool) {
					for c := range s.messages {
						s.add(c+1, kind, "Text", object{"created_at": chatwootEpoch + second, "private": private, "sender": object{"id": 5, "type": "user"}})
					}
				}
				add(80, 0, false)
				if runs == 2 {
					r.imports(s.source(), "conversations: 24 created")
				}
				add(90_000, 0, false)
				add(90_100, 1, false)
				add(90_140, 0, false)
				add(200_000, 1, true)
				r.imports(s.source(), "problems: 1")
				row := r.rows()[0]
				equal(t, []any{row.Status, ask[protocol.StaffingOK](r, "staffing", protocol.Staffing{Queue: row.Queue.ID}).HandleMS}, "[closed 100000]")
				replay := ask[protocol.WhatIfOK](r, "what_if", protocol.WhatIf{Since: chatwootEpoch * 1000, Until: chatwootEpoch*1000 + 3*day.Milliseconds()}).Total
				equal(t, replay.Unchanged.Answered, 24) // the history shows that the agent had all of them at once
			})
		})
	}
}
