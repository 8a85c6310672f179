package apitest_test

import (
	"encoding/json"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/commands"
)

// foreignObjects creates one object of each kind in the queue Support. It returns their ids by the names of the fields that can have them. The
// texts that a supervisor of another queue may not read contain the word "Secret".
func foreignObjects(p *reader, admin string) map[string][]string {
	h := p.testCentre
	call := func(cmd string, body any) answer { h.pass(time.Second); return h.rest(cmd, body, "", admin) }
	queue, inbox := id.Format(id.Queue, id.FromBytes(p.queue("Support"))), id.Format(id.Inbox, demo.ShopInbox)
	banned, erased := newReader(h, 5), newReader(h, 10)
	banned.serves("Support")
	agent := id.Format(id.Agent, id.FromBytes(banned.agent.Id))
	must[protocol.SendOK](h.t, call("note", protocol.Send{Conv: p.conv, Text: "Secret note"}))
	must[protocol.Empty](h.t, call("edit_contact", protocol.EditContact{Contact: p.contact, Name: "Secret customer"}))
	must[protocol.Empty](h.t, call("erase", protocol.Erase{Conv: erased.conv}))
	must[protocol.LinkOK](h.t, call("make_display", protocol.Team{Name: "Secret display", Queues: []string{queue}}))
	ban := must[protocol.BanOK](h.t, call("ban", protocol.PutBan{Contact: banned.contact, Reason: "Secret reason"})).Ban
	article := must[protocol.OfArticle](h.t, call("put_article",
		protocol.PutArticle{Title: "Returns", Text: "Free", Inbox: inbox})).Article
	response := must[protocol.OfAnswer](h.t, call("put_answer", protocol.PutAnswer{
		Short: "hello", Text: "Secret response", Scope: "queue", Queue: queue})).Answer
	display := must[protocol.DisplaysOK](h.t, call("displays", protocol.Empty{})).Displays[0].ID
	mail := &asd.Mail{Id: id.ID{1: 7}.Bytes(), Inbox: demo.ShopInbox.Bytes(), Reason: asd.Reason_LIST, Subject: "Secret subject", Size: 1}
	_, err := h.node.App.Channels.SetAside(h.t.Context(), mail, []byte("Subject: Secret e-mail"), false)
	if err != nil {
		h.t.Fatal(err)
	}
	p.keepOriginal()
	setAside := id.Format(id.SetAside, id.FromBytes(mail.Id))
	contacts := []string{p.contact, banned.contact}
	return map[string][]string{
		"conv": {p.conv, erased.conv}, "contact": contacts, "with": contacts, "from": contacts, "queue": {queue}, "queues": {queue}, "inbox": {inbox},
		"agent": {agent}, "ban": {ban}, "article": {article}, "answer": {response}, "id": {queue, display, setAside}, "ids": {setAside},
	}
}

func (p *reader) removeAllMembers(admin, queue string) {
	key, err := id.Parse(id.Queue, queue)
	p.ok(err)
	for _, member := range p.node.Config().Members(key) {
		p.pass(time.Second)
		body := protocol.PutMember{Queue: queue, Agent: id.Format(id.Agent, member), Gone: true}
		must[protocol.VersionOK](p.t, p.rest("put_member", body, "", admin))
	}
}

// bodiesNaming returns valid bodies of a command: one that names nothing foreign where that is possible, and one for each field and foreign id.
func bodiesNaming(t *testing.T, c *service.Command, foreign map[string][]string) []map[string]any {
	var base map[string]any
	raw, _ := json.Marshal(bodyOf(c.Name, foreign["conv"][0], foreign["contact"][0]))
	if err := json.Unmarshal(raw, &base); err != nil {
		t.Fatal(err)
	}
	all := []map[string]any{base}
	for _, field := range reflect.VisibleFields(c.Body) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		for _, object := range foreign[name] {
			body := maps.Clone(base)
			if body[name] = object; field.Type.Kind() == reflect.Slice {
				body[name] = []string{object}
			}
			switch {
			case name == "queue" && body["scope"] != nil:
				body["scope"] = "queue"
			case name == "queue" && body["agent"] != nil:
				body["agent"] = foreign["agent"][0]
			case name == "contact":
				delete(body, "conv")
			}
			all = append(all, body)
		}
	}
	return all
}

// Every command of the table is sent by a supervisor with access to own queues, with the id of an object of another queue in each of its fields.
// No answer reveals such an object, and none of them changes.
func TestASupervisorStaysInOwnQueues(t *testing.T) {
	t.Run("the other queue has members", func(t *testing.T) { staysInOwnQueues(t, true) })
	t.Run("its last member has left", func(t *testing.T) { staysInOwnQueues(t, false) })
}

func staysInOwnQueues(t *testing.T, served bool) {
	inCentreWith(t, true, func(h *testCentre) {
		p, admin := newReader(h, 2), "Bearer "+h.token(3)
		foreign := foreignObjects(p, admin)
		if !served {
			p.removeAllMembers(admin, foreign["queue"][0])
		}
		anyForeign := regexp.MustCompile(strings.Join(slices.Concat(slices.Collect(maps.Values(foreign))...), "|"))
		// state returns what an administrator reads of the foreign objects.
		state := func() (objects []string) {
			h.pass(time.Second)
			for _, cmd := range []string{"config", "bans", "articles", "answers", "displays", "card", "list", "set_aside_mails"} {
				body := map[string]any{"card": protocol.OfContact{Contact: p.contact}, "list": protocol.List{Contact: p.contact}}[cmd]
				if body == nil {
					body = protocol.Empty{}
				}
				fields := must[map[string]json.RawMessage](t, h.rest(cmd, body, "", admin))
				for _, value := range fields {
					var list []json.RawMessage
					if json.Unmarshal(value, &list) != nil {
						list = []json.RawMessage{value}
					}
					for _, one := range list {
						if anyForeign.Match(one) {
							objects = append(objects, string(one))
						}
					}
				}
			}
			slices.Sort(objects)
			return objects
		}
		h.pass(time.Minute) // the indexes follow
		before := state()
		for _, c := range commands.Reference.All {
			if !c.May(service.Supervisor) || c.Kind == service.Session || c.Name == "sign_out" { // which would end the session of this test
				continue
			}
			for _, body := range bodiesNaming(t, c, foreign) {
				_, got := throughREST(p, c.Name, body)
				if strings.Contains(string(got), "Secret") || slices.ContainsFunc(foreign["conv"], func(conv string) bool { return strings.Contains(string(got), conv) }) {
					t.Errorf("%s %v reveals %s", c.Name, body, got)
				}
			}
			if after := state(); !slices.Equal(before, after) {
				t.Errorf("%s has changed\n%s\nto\n%s", c.Name,
					slices.DeleteFunc(slices.Clone(before), func(s string) bool { return slices.Contains(after, s) }),
					slices.DeleteFunc(slices.Clone(after), func(s string) bool { return slices.Contains(before, s) }))
				before = after
			}
		}

		// The same supervisor manages these objects as a member of the queue.
		p.serves("Support")
		for cmd, body := range map[string]any{
			"original_mail": bodyOf("original_mail", p.conv, ""), "set_aside_original": protocol.SetAsideOriginal{ID: foreign["ids"][0], Format: "eml"},
		} {
			if _, got := throughREST(p, cmd, body); !strings.Contains(string(got), "Secret e-mail") {
				t.Errorf("%s: %s", cmd, got)
			}
		}
		must[protocol.Empty](t, h.rest("unban", protocol.Unban{Ban: must[protocol.BansOK](t, h.rest("bans", protocol.Page{}, "", p.bearer)).Bans[0].Ban}, "", p.bearer))
		must[protocol.Empty](t, h.rest("delete_article", protocol.OfArticle{Article: foreign["article"][0]}, "", p.bearer))
		must[protocol.Empty](t, h.rest("erase", protocol.Erase{Conv: p.conv}, "", p.bearer))
		if got := must[protocol.ErasuresOK](t, h.rest("erasures", protocol.Erasures{}, "", p.bearer)).Erasures; len(got) != 1 || got[0].Conv != p.conv {
			t.Errorf("receipts: %+v", got)
		}
	})
}
