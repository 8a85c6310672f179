package moving_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/cmd/parley/internal/moving"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// zendeskServer answers in the forms of the fixtures of github.com/nukosuke/go-zendesk. Its tokens last 30 s.
type zendeskServer struct {
	sync.Mutex
	answers      map[string]string // by path and cursor
	tokens       int
	validUntil   time.Time
	limitedUntil time.Time // of the export
	failed       bool
}

func (s *zendeskServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.Lock()
	defer s.Unlock()
	key := strings.TrimSpace(strings.TrimPrefix(r.URL.Path, "/api/v2/") + " " + r.FormValue("cursor") + r.FormValue("page[after]"))
	switch export := strings.HasPrefix(key, "incremental"); {
	case key == "/oauth/tokens":
		var grant map[string]string
		if json.NewDecoder(r.Body).Decode(&grant) != nil || grant["grant_type"] != "client_credentials" || grant["client_secret"] != "secret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		s.tokens, s.validUntil = s.tokens+1, time.Now().Add(30*time.Second)
		fmt.Fprintf(w, `{"access_token":"t%d","token_type":"bearer"}`, s.tokens)
	case r.Header.Get("Authorization") != fmt.Sprint("Bearer t", s.tokens), time.Now().After(s.validUntil):
		w.WriteHeader(http.StatusUnauthorized)
	case !s.failed:
		s.failed = true
		w.WriteHeader(http.StatusServiceUnavailable)
	case export && time.Now().Before(s.limitedUntil):
		w.Header().Set("Retry-After", "40")
		w.WriteHeader(http.StatusTooManyRequests)
	case s.answers[key] == "forbidden":
		w.WriteHeader(http.StatusForbidden)
	case s.answers[key] == "":
		http.NotFound(w, r)
	default:
		if fmt.Fprint(w, s.answers[key]); export {
			s.limitedUntil = time.Now().Add(40 * time.Second)
		}
	}
}

func (s *zendeskServer) source(secret string) moving.Source {
	return moving.Zendesk(clientOf(s), "https://zendesk.test", moving.ZendeskAccess{ClientID: "parley", ClientSecret: secret})
}

func newZendesk() *zendeskServer {
	const times = `"created_at":"1999-06-03T02:00:00Z","updated_at":"1999-06-09T00:00:00Z"`
	return &zendeskServer{answers: map[string]string{
		"users":             `{"users":[{"id":369531345753,"name":"Marta","email":"marta@acme.example","role":"admin","phone":null}],"next_page":null}`,
		"groups":            `{"groups":[{"id":4,"name":"Billing"}]}`,
		"group_memberships": `{"group_memberships":[{"user_id":369531345753,"group_id":4},{"user_id":99,"group_id":4}]}`,
		"ticket_fields":     `{"ticket_fields":[{"id":1,"title":"Subject","removable":false},{"id":8,"title":"Plan","removable":true}]}`,
		"macros": `{"macros":[{"title":"Close and Save","active":true,"restriction":{},"actions":[{"field":"status","value":"solved"}]},
			{"title":"Billing::Thanks","active":true,"restriction":{"type":"Group","id":4},"actions":[{"field":"comment_value_html","value":"<p>Thanks, {{ticket.requester.first_name}}</p>"}]}]}`,
		"help_center/articles": `{"articles":[{"title":"Returns","body":"<p>Within <b>30</b> days</p>","locale":"en-us","user_segment_id":null},
			{"title":"Discounts","body":"for agents only","locale":"en-us","user_segment_id":7}]}`,
		"incremental/tickets/cursor": `{"after_cursor":"a=","end_of_stream":false,"tickets":[{"id":1,"subject":"Invoice","status":"closed","priority":"high","tags":["vip"],` + times + `,
			"requester_id":20,"assignee_id":369531345753,"group_id":4,"custom_fields":[{"id":8,"value":["gold"]}],"satisfaction_rating":{"id":1,"score":"bad","comment":"Slow"}}]}`,
		"incremental/tickets/cursor a=": `{"after_cursor":"b","end_of_stream":false,"tickets":[]}`,
		"incremental/tickets/cursor b": `{"after_cursor":"c","end_of_stream":true,"tickets":[{"id":3,"status":"deleted","subject":"SCRUBBED"},
			{"id":2,"status":"open","priority":null,"requester_id":21,"assignee_id":null,"group_id":null,"satisfaction_rating":null,` + times + `}]}`,
		"incremental/users/cursor": `{"end_of_stream":true,"users":[{"id":20,"role":"end-user","active":true},{"id":21,"role":"end-user","active":false},
			{"id":22,"name":"Gil","email":"gil@example.org","role":"end-user","active":true},{"id":31,"role":"agent","active":true}]}`,
		"users/show_many": `{"users":[{"id":20,"name":"Cy","email":"cy@example.org","role":"end-user"}]}`,
		"tickets/1/comments": `{"meta":{"has_more":true,"after_cursor":"n"},"comments":[{"body":"It is wrong","public":true,"author_id":20,"created_at":"1999-06-03T02:00:00Z",
			"attachments":[{"file_name":"bill.txt","content_url":"https://help.acme.test/attachments/token/x/?name=bill.txt"},{"file_name":"gone.txt","content_url":"https://zendesk.test/attachments/token/y/"}]}]}`,
		"tickets/1/comments n": `{"meta":{"has_more":false},"users":[{"id":30,"email":"boss@example.org","role":"end-user"},{"id":31,"name":"Olaf","role":"agent"}],"comments":[
			{"body":"I agree","public":true,"author_id":30,"created_at":"1999-06-03T03:00:00Z"},{"body":"Our fault","public":false,"author_id":31,"created_at":"1999-06-03T04:00:00Z"},
			{"body":"Corrected","public":true,"author_id":369531345753,"created_at":"1999-06-03T05:00:00Z"}]}`,
		"tickets/2/comments":    `{"comments":[{"body":"From a deleted user","public":true,"author_id":21,"created_at":"1999-06-03T01:00:00Z"}]}`,
		"/attachments/token/x/": "the bill",
	}}
}

func TestZendesk(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, s := newRig(t), newZendesk()
		_, err := r.tryImport(s.source("wrong"), moving.Options{})
		has(t, fmt.Sprint(err), "check its identifier and secret")

		r.imports(s.source("secret"), "conversations: 2 created\n", "messages: 5 created", "files: 1 created, 1 left out", "teams: 1 created",
			"customers: 1 created, 1 with conversations\n", `"Close and Save" is left out`, "problems: 3")
		equal(t, s.tokens, 7)
		records := r.exported()
		has(t, records, `"name":"Cy","email":"cy@example.org"},"inbox":"Zendesk","queue":"Billing","kind":"ticket"`, `"subject":"Invoice","priority":"high"`, `"agent":"marta@acme.example","labels":["vip"]`,
			"gold", `"zendesk_id":"1"`, `"score":"bad","comment":"Slow"`, `"by":"third_party","author":"boss@example.org"`, `"type":"note","at":928382400000,"by":"agent","author":"zendesk-31"`,
			`"name":"bill.txt","size":8`, "From a deleted user", `"short":"billing-thanks","text":"Thanks, {{customer.first_name}}","queue":"Billing"`, "Within **30** days")
		lacks(t, records, "SCRUBBED")

		delete(s.answers, "tickets/1/comments") // they are not read again
		const last = "incremental/tickets/cursor b"
		s.answers[last] = strings.Replace(s.answers[last], "06-09", "06-10", 1)
		s.answers["tickets/2/comments"] = strings.Replace(s.answers["tickets/2/comments"], "]", `,{"body":"Reminder","public":true,"author_id":-1,"created_at":"1999-06-10T00:00:00Z"}]`, 1)
		r.imports(s.source("secret"), "conversations: 1 unchanged, 1 updated", "messages: 1 created", "canned responses: 1 unchanged")

		// A change that brings nothing new is fetched once. It is to a status that parley does not have.
		s.answers[last] = strings.NewReplacer("06-10", "06-11", `"open"`, `"with_supplier"`).Replace(s.answers[last])
		r.imports(s.source("secret"), "conversations: 2 unchanged\n")
		delete(s.answers, "tickets/2/comments")
		r.imports(s.source("secret"), "conversations: 2 unchanged\n")
	})
}

// addChat adds the answers about a chat that waited 20 s for Marta, who had it for 100 s. It returns the ticket.
func (s *zendeskServer) addChat(n int, channel string, created time.Time) string {
	at := func(seconds time.Duration) string {
		return created.Add(seconds * time.Second).UTC().Format(time.RFC3339)
	}
	var log, history []string
	for _, m := range []struct {
		second     time.Duration
		role, text string
	}{{-60, "user", "A person, please"}, {-59, "bot", "One moment"}, {0, "end-user", "Hello"}, {20, "agent", "Welcome"}, {120, "agent", "Goodbye"}} {
		log = append(log, fmt.Sprintf(`{"type":"Messaging::ConversationMessage","created_at":%q,"author":{"type":%q,"zen:support:user_id":369531345753},
			"content":{"type":"text","text":%q}}`, at(m.second), m.role, m.text))
		history = append(history, fmt.Sprintf(`{"type":"ChatMessage","timestamp":%d,"actor_type":%q,"actor_id":"369531345753","message":%q}`,
			created.Add(m.second*time.Second).UnixMilli(), m.role, m.text))
	}
	path := fmt.Sprint("tickets/", n)
	s.answers[path+"/conversation_log"] = `{"events":[` + strings.Join(log, ",") + `,{"type":"Comment","content":{"body":"Twice"}}]}`
	s.answers[path+"/audits"] = `{"audits":[{"events":[{"type":"Create","value":"new"},{"type":"ChatStartedEvent","value":{"history":[` + strings.Join(history[2:], ",") + `]}}]}]}`
	s.answers[path+"/comments"] = fmt.Sprintf(`{"comments":[{"body":"Conversation with Cy","public":false,"author_id":20,"created_at":%q},
		{"body":"Transcript","public":true,"author_id":-1,"via":{"channel":"chat_transcript"},"created_at":%q}]}`, at(0), at(720))
	return fmt.Sprintf(`{"id":%d,"status":"closed","requester_id":20,"group_id":4,"via":{"channel":%q},"created_at":%q,"updated_at":%q}`, n, channel, at(0), at(9000))
}

func TestZendeskChatsCountInStaffingAndWhatIf(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, s := newRig(t), newZendesk()
		var tickets []string
		for n := range 25 {
			tickets = append(tickets, s.addChat(n, []string{"chat", "native_messaging"}[n%2], time.Now().Add(-day-time.Duration(n)*8*time.Hour)))
		}
		s.answers["incremental/tickets/cursor"] = `{"end_of_stream":true,"tickets":[` + strings.Join(tickets, ",") + `]}`
		s.answers["groups"] = `{"groups":[{"id":4,"name":"Support"}]}`
		s.answers["macros"], s.answers["tickets/0/audits"] = "forbidden", "forbidden"
		r.imports(s.source("secret"), "conversations: 25 created\n", "macros: the account does not have them")

		records := r.exported()
		for text, want := range map[string]int{`"kind":"ticket"`: 1, `"author":"marta@acme.example","text":"Goodbye"`: 24, `"by":"bot","text":"One moment"`: 12, "Transcript": 13, "Twice": 0} {
			equal(t, fmt.Sprint(text, strings.Count(records, text)), fmt.Sprint(text, want))
		}
		since, until := time.Now().Add(-10*day).UnixMilli(), time.Now().Add(-2*time.Hour).UnixMilli()
		waits := ask[protocol.ReportOK](r, "report", protocol.Report{Metric: "waiting", Since: since, Until: until}).Rows[0]
		equal(t, []any{waits.Count, waits.MeanMS}, "[24 20000]")
		equal(t, ask[protocol.StaffingOK](r, "staffing", protocol.Staffing{Queue: id.Format(id.Queue, gatewaytest.Queue)}).HandleMS, 100_000)
		equal(t, ask[protocol.WhatIfOK](r, "what_if", protocol.WhatIf{Since: since, Until: until}).Total.Actual.Answered, 24)
	})
}
