package moving_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"parley/cmd/parley/internal/moving"
	"parley/node/nodetest"
)

// answers is an account of either product: its answers by path. At any other path it has an empty list or a small file.
type answers map[string]any

func (a answers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimPrefix(strings.TrimPrefix(r.URL.Path, "/api/v1/accounts/7"), "/api/v2")
	switch answer := a[path].(type) {
	case http.HandlerFunc:
		answer(w, r)
	case string:
		fmt.Fprint(w, answer)
	case nil:
		if strings.HasPrefix(path, "/incremental/") {
			fmt.Fprint(w, `{"end_of_stream":true}`)
		} else {
			fmt.Fprint(w, "null")
		}
	default:
		_ = json.NewEncoder(w).Encode(answer)
	}
}

// RoundTrip names the request in the response, as the transport of net/http does.
func (a answers) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := inMemory{a}.RoundTrip(r)
	resp.Request = r
	return resp, err
}

func (a answers) chatwoot() moving.Source {
	return moving.Chatwoot(&http.Client{Transport: a}, "https://chatwoot.test", 7, "secret")
}

func (a answers) zendesk() moving.Source {
	return moving.Zendesk(&http.Client{Transport: a}, "https://zendesk.test", moving.ZendeskAccess{Token: "secret"})
}

// normalAccount returns answers with the fields that a product writes.
func normalAccount(t *testing.T, product string) (a answers) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + strings.ToLower(product) + ".json")
	must(t, err)
	must(t, json.Unmarshal(data, &a))
	return a
}

// products has, for each product, the kinds of objects in its answers. A place is a path with N for its numbers, and the names of nested fields.
var products = []struct {
	name    string
	source  func(answers) moving.Source
	objects map[string]string
}{
	{"Chatwoot", answers.chatwoot, map[string]string{
		"/inboxes.payload": "inbox", "/inbox_members/N.payload": "agent", "/agents": "agent", "/teams": "team", "/teams/N/team_members": "agent",
		"/labels.payload": "label", "/custom_attribute_definitions": "custom attribute", "/canned_responses": "canned response",
		"/portals.payload": "portal", "/portals/help/articles.payload": "article", "/contacts.payload": "contact",
		"/conversations.data.payload": "conversation", "/conversations.data.payload.meta.sender": "contact", "/conversations.data.payload.meta.assignee": "agent",
		"/conversations/N/messages.payload": "message", "/conversations/N/messages.payload.sender": "sender of a message",
		"/conversations/N/messages.payload.attachments": "attachment", "/conversations/N/messages.payload.content_attributes.email": "e-mail",
		"/conversations/N/messages.payload.content_attributes": "content attributes of a message",
	}},
	{"Zendesk", answers.zendesk, map[string]string{
		"/users.users": "user", "/users/show_many.users": "user", "/incremental/users/cursor.users": "user", "/tickets/N/comments.users": "user",
		"/groups.groups": "group", "/group_memberships.group_memberships": "group membership", "/ticket_fields.ticket_fields": "ticket field",
		"/macros.macros": "macro", "/help_center/articles.articles": "article", "/incremental/tickets/cursor.tickets": "ticket",
		"/tickets/N/comments.comments": "comment", "/tickets/N/comments.comments.attachments": "attachment",
		"/help_center/sections.sections":     "section",
		"/tickets/N/conversation_log.events": "event of the conversation log",
	}},
}

// documentedLeftOut returns the manual's lists for a product.
func documentedLeftOut(t *testing.T, product string) map[string][]string {
	t.Helper()
	page, err := os.ReadFile("../../../../docs/reference/import-fields.md")
	must(t, err)
	_, section, _ := strings.Cut(string(page), "## Fields of "+product+" that are left out\n")
	section, _, _ = strings.Cut(section, "\n#")
	all := map[string][]string{}
	for _, row := range regexp.MustCompile("(?m)^\\| (.*) \\| `(.*)` \\|$").FindAllStringSubmatch(section, -1) {
		all[row[1]] = strings.Split(row[2], "`, `")
	}
	return all
}

func TestTheManualListsTheFieldsThatAreLeftOut(t *testing.T) {
	for _, p := range products {
		equal(t, documentedLeftOut(t, p.name), moving.LeftOut(p.name))
	}
}

// sourceValue is a text, a number or true in an answer.
type sourceValue struct {
	object, field string
	value         any
}

// without returns a copy of answers that lacks the values for which drop is true.
func without(a answers, objects map[string]string, drop func(sourceValue) bool) answers {
	var filter func(v sourceValue, place string) any
	filter = func(v sourceValue, place string) any {
		if objects[place] != "" {
			v.object, v.field = objects[place], ""
		}
		switch value := v.value.(type) {
		case object:
			kept := object{}
			for key, below := range value {
				kept[key] = filter(sourceValue{v.object, strings.TrimPrefix(v.field+"."+key, "."), below}, place+"."+key)
			}
			return kept
		case []any:
			kept := []any{}
			for _, element := range value {
				kept = append(kept, filter(sourceValue{v.object, v.field, element}, place))
			}
			return kept
		}
		if v.value != nil && v.value != false && v.value != "" && drop(v) {
			return nil
		}
		return v.value
	}
	kept := answers{}
	for path, answer := range a {
		kept[path] = filter(sourceValue{object: "list", value: answer}, number.ReplaceAllString(path, "N"))
	}
	return kept
}

var number = regexp.MustCompile(`\d+`)

// recordsOf returns all that a source gives an import, without the revisions, which are not content.
func recordsOf(t *testing.T, s moving.Source) string {
	var all strings.Builder
	err := s.Read(t.Context(), func(r moving.Record) (err error) {
		var authors []moving.Agent
		if c := r.Conversation; c != nil {
			c.Revision = ""
			authors, err = c.Load(t.Context())
		}
		data, _ := json.Marshal(r)
		fmt.Fprintln(&all, string(data), r.Problem, authors)
		return err
	})
	return fmt.Sprint(all.String(), err)
}

// A text counts as imported if an export has it. A converted text counts if the records change without it, and an id, a time or a code if
// they change without its field.
func TestEachValueIsImportedOrDocumentedAsLeftOut(t *testing.T) {
	for _, p := range products {
		t.Run(p.name, func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r, account, documented := newRig(t), normalAccount(t, p.name), documentedLeftOut(t, p.name)
				r.imports(p.source(account), "conversations: 3 created\n", "problems: 0\n")
				exported, records := r.exported(), recordsOf(t, p.source(account))
				identity := func(v sourceValue) sourceValue {
					if text, _ := v.value.(string); !strings.Contains(text, " ") {
						v.value = nil
					}
					return v
				}
				checked := map[sourceValue]bool{}
				without(account, p.objects, func(v sourceValue) bool {
					v = identity(v)
					text, isText := v.value.(string)
					listed := slices.ContainsFunc(documented[v.object], func(f string) bool {
						prefix, open := strings.CutSuffix(f, "*")
						return open && strings.HasPrefix(v.field, prefix) || strings.HasPrefix(v.field+".", f+".")
					})
					if !checked[v] && !listed && !(isText && strings.Contains(exported, text)) &&
						records == recordsOf(t, p.source(without(account, p.objects, func(o sourceValue) bool { return identity(o) == v }))) {
						t.Errorf("%s: %s is lost silently: %v", v.object, v.field, v.value)
					}
					checked[v] = true
					return false
				})
			})
		})
	}
}

func TestUnknownFieldsAreNamedOnce(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, a := newRig(t), chatwootChats(chat(0, fromCustomer(0, "Hi")), chat(0, fromCustomer(0, "Hello")))
		a["/conversations/1/messages"] = `{"payload":[{"id":1,"content":"Hi","mood":"calm","empty":{"a":null},"content_attributes":{"order":7,"items":"none"}}]}`
		a["/conversations/2/messages"] = `{"payload":[{"id":2,"content":"Hello","mood":"angry","content_attributes":"a text"}]}`
		r.imports(a.chatwoot(), `message: the field "mood" is left out`, `of a message: the field "order"`, `the field "items"`, "messages: 2 created", "problems: 4\n")

		z := normalAccount(t, "Zendesk")
		z["/tickets/3/conversation_log"] = `{"events":[{"type":"Call"},{"type":"Call"},
			{"type":"Messaging::ConversationMessage","created_at":"1999-06-05T02:00:00Z","content":{"text":"Hi","sticker":"cat"}},
			{"type":"Messaging::ConversationMessage","created_at":"1999-06-05T02:00:00Z","content":{"carousel":"Two tents"}}]}`
		r.imports(z.zendesk(), `those of the type "Call" are left out`, `the field "content.sticker"`, "problems: 2\n")
		has(t, r.exported(), "Two tents")

		made := object{}
		for n := range 600 {
			made[fmt.Sprint("f", n)] = n
		}
		r.imports(answers{"/agents": []object{}, "/labels": made}.chatwoot(), "further unknown fields", "problems: 501\n")
	})
}
