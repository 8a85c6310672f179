package messaging_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

var unlimited protocol.Capabilities

func TestAMessageBeginsAMessagingConversation(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		done[any](r, "put_inbox", map[string]any{"id": inbox, "name": "Shop", "queue": queue, "style": "live", "greeting": "Hi", "verified_only": true})
		done[any](r, "put_queue", map[string]any{"id": queue, "name": "Support", "pool": id.Format(id.Pool, gatewaytest.Pool), "max_wait_ms": 60_000})
		r.Connect(gatewaytest.Ana)
		conv := r.receive(message("Hello"))
		r.expect(time.Hour) // neither a position nor a greeting
		row := r.row(conv)
		c, _ := id.Parse(id.Conversation, conv)
		if m := row.Messaging; row.Status != "new" || row.Kind != "live" || row.Channel != "api" || row.Name != "Mia" || row.Activity != "active" ||
			m.ExternalID != "42" || m.Channel.Name != "Pigeon" || r.Conversation(c).Style != centre.Style_MESSAGING {
			t.Errorf("%+v, %+v", row, m)
		}
		done[any](r, "resolve", protocol.OfConv{Conv: conv})
		if again := r.receive(message("One more thing")); again != conv || r.row(conv).Status != "new" {
			t.Errorf("a message after the resolution is in %s, and the conversation is %s", again, r.row(conv).Status)
		}
		if m := r.events(conv, "message")[1].Body; m.From.Kind != "customer" || m.Via != "api" {
			t.Errorf("%+v", m)
		}
	})
}

func TestAMessageCountsOnce(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		first := r.receive(message("one"))
		r.receive(message("two"))
		r.close(first)
		r.after(26 * time.Hour) // entities have forgotten the keys of commands
		for range 2 {
			for _, text := range []string{"one", "two"} {
				if got := r.receive(message(text)); got != first {
					t.Errorf("the repetition of %s is in %s", text, got)
				}
			}
			next := r.receive(message("three"))
			if r.row(next).Previous != first {
				t.Errorf("%s does not follow %s", next, first)
			}
			r.expectMessages(next, "three")
		}
		r.expectMessages(first, "one", "two")
	})
}

func TestSimultaneousMessagesOpenOneConversation(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		for round := range 2 { // the second round follows a closed conversation
			convs := make([]string, 20)
			var all sync.WaitGroup
			for i := range convs {
				m := message(fmt.Sprint(round, "-", i/2))
				m.Files = []protocol.InlineFile{file(m.Text)}
				if round == 0 && i >= 10 {
					m.From.Alias = "DE.7"
				}
				all.Go(func() { convs[i] = r.receive(m) })
			}
			all.Wait()
			messages := r.events(convs[0], "message")
			if len(slices.Compact(convs)) != 1 || len(messages) != 10 {
				t.Fatalf("%d messages in %q", len(messages), convs)
			}
			for _, m := range messages {
				if w := r.get(r.admin, "/api/v1/files/"+convs[0]+"/"+m.Body.Files[0].Hash); w.Body.String() != m.Body.Text {
					t.Errorf("the file of %s: %d %s", m.Body.Text, w.Code, w.Body)
				}
			}
			r.close(convs[0])
		}
	})
}

func file(content string) protocol.InlineFile {
	return protocol.InlineFile{Name: "a.txt", Data: base64.StdEncoding.EncodeToString([]byte(content))}
}

func TestAnAliasIsTheSameCustomer(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		from := func(text, external, alias string) string {
			m := message(text)
			m.From = protocol.ExternalSender{ID: external, Alias: alias}
			return r.receive(m)
		}
		conv := from("number", "4917", "")
		if from("both", "4917", "DE.7") != conv || from("user id", "DE.7", "") != conv || from("new number", "4918", "DE.7") != conv || from("both", "4918", "") != conv {
			t.Error("the customer has several conversations")
		}
		r.expectMessages(conv, "number", "both", "user id", "new number")
		if from("number", "5555", "") == conv {
			t.Error("another customer has the same conversation")
		}
		r.reply(conv, "Hello")
		if to := r.expect(time.Second, "Hello")[0].Data; to.To != "4918" || to.Alias != "DE.7" {
			t.Errorf("%+v", to)
		}
		data := done[protocol.CustomerData](r, "export_contact", protocol.ExportContact{Contact: r.row(conv).Contact})
		if got := data.Customer.ExternalIDs; !slices.Equal(got, []string{"4917", "DE.7", "4918"}) {
			t.Errorf("the export has %q", got)
		}
	})
}

func TestBansAndMutesHold(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		first := message("one")
		first.From.Alias = "DE.7"
		conv := r.receive(first)
		done[any](r, "mute", protocol.OfConv{Conv: conv})
		if got := r.receive(message("two")); got != conv || r.row(conv).Status != "resolved" {
			t.Errorf("the message of a muted customer is in %s, and the conversation is %s", got, r.row(conv).Status)
		}
		contact := r.row(conv).Contact
		done[any](r, "ban", protocol.PutBan{Contact: contact, Reason: "spam"})
		r.after(time.Second)
		byAlias := message("three")
		byAlias.From.ID = "DE.7"
		r.refused(r.call(r.channel.Token, "receive", message("three")), protocol.Banned)
		r.refused(r.call(r.channel.Token, "receive", byAlias), protocol.Banned)
		done[any](r, "unban", protocol.Unban{Contact: contact})
		r.expectMessages(r.receive(message("three")), "three")
	})
}

func TestErasureTakesTheExternalID(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		m := message("secret")
		m.From.ID = "4917-external"
		conv := r.receive(m)
		contact := r.row(conv).Contact
		r.fails(http.StatusServiceUnavailable, "")
		r.reply(conv, "waits")
		r.after(time.Second)
		done[any](r, "erase", map[string]any{"contact": contact})
		r.after(time.Minute)
		r.expect(time.Hour)
		if got := r.receive(m); got != conv {
			t.Errorf("a repetition has begun %s", got)
		}
		c, _ := id.Parse(id.Conversation, conv)
		customer, _ := id.Parse(id.Contact, contact)
		for _, ref := range []id.Ref{{Kind: id.Conversation, ID: c}, {Kind: id.Contact, ID: customer}} {
			if stored := r.stored(ref); strings.Contains(stored, m.From.ID) || strings.Contains(stored, "secret") {
				t.Errorf("%s still has %s", ref, stored)
			}
		}
		m.ID, m.Text = "later", "I am back"
		r.expectMessages(r.receive(m), "I am back")
	})
}

func TestBadMessagesAreRefused(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		other := id.Format(id.Inbox, gatewaytest.Other)
		for _, c := range []struct {
			name   string
			change func(m *protocol.Receive)
			want   string
		}{
			{"no id", func(m *protocol.Receive) { m.ID = "" }, protocol.Invalid},
			{"no sender", func(m *protocol.Receive) { m.From.ID = "" }, protocol.Invalid},
			{"long sender", func(m *protocol.Receive) { m.From.ID = strings.Repeat("7", 256) }, protocol.Invalid},
			{"time in seconds", func(m *protocol.Receive) { m.At = 1_798_400_000 }, protocol.Invalid},
			{"no text", func(m *protocol.Receive) { m.Text = " " }, protocol.TextEmpty},
			{"long text", func(m *protocol.Receive) { m.Text = strings.Repeat("a", 10_001) }, protocol.TextTooLong},
			{"no Base64", func(m *protocol.Receive) { m.Files = []protocol.InlineFile{{Data: "?"}} }, protocol.Invalid},
			{"empty file", func(m *protocol.Receive) { m.Files = []protocol.InlineFile{file("")} }, protocol.FileRefused},
			{"large file", func(m *protocol.Receive) { m.Files = []protocol.InlineFile{file(strings.Repeat("a", 300<<10))} }, protocol.TooLarge},
			{"many files", func(m *protocol.Receive) { m.Files = slices.Repeat([]protocol.InlineFile{file("a")}, 11) }, "too_many_attachments"},
			{"another inbox", func(m *protocol.Receive) { m.Inbox = other }, protocol.Forbidden},
		} {
			m := message("Hello")
			c.change(&m)
			if p := r.refused(r.call(r.channel.Token, "receive", m), c.want); p.Code != c.want {
				t.Error(c.name)
			}
		}
		m := message("Hello") // none of them has used up the id
		m.From.Name, m.Files = "Mia\n"+strings.Repeat("a", 300), []protocol.InlineFile{file(strings.Repeat("a", 200<<10))}
		conv := r.receive(m)
		r.expectMessages(conv, "Hello")
		r.refused(r.call(r.channel.Token, "history", protocol.History{Conv: conv}), protocol.Forbidden)
		r.refused(r.call(r.channel.Token, "send", protocol.Send{Conv: conv, Text: "Hi"}), protocol.Forbidden)
	})
}

func TestAnInboxHasOneChannel(t *testing.T) {
	inRig(t, protocol.Capabilities{WindowMS: 1000}, func(r *rig) {
		again := done[protocol.Credentials](r, "put_channel", protocol.PutChannel{Inbox: inbox, Kind: "api", URL: "http://connector.test/new"})
		all := done[protocol.ChannelsOK](r, "channels", protocol.Empty{}).Channels
		want := protocol.Channel{ID: r.channel.ID, Inbox: inbox, Kind: "api", Name: "Shop", URL: "http://connector.test/new"}
		if again.Secret != r.channel.Secret || again.Token != "" || !slices.Equal(all, []protocol.Channel{want}) {
			t.Errorf("%+v, %+v", again, all)
		}
		other := id.Format(id.Inbox, gatewaytest.Other)
		for _, bad := range []protocol.PutChannel{
			{Inbox: other, Kind: "api"},
			{Inbox: other, Kind: "email", URL: want.URL},
			{Inbox: other, Kind: "api", URL: "ftp://connector.test"},
			{Inbox: other, Kind: "api", URL: want.URL, Capabilities: &protocol.Capabilities{MaxLength: new(uint32(0))}},
			{Inbox: other, Kind: "api", URL: want.URL, Capabilities: &protocol.Capabilities{WindowMS: -1}},
		} {
			r.refused(r.call(r.admin, "put_channel", bad), protocol.Invalid)
		}
		conv := must[protocol.ReceiveOK](r, r.call(r.admin, "receive", message("Hello"))).Conv
		done[any](r, "delete_integration", protocol.OfIntegration{ID: r.channel.ID})
		r.refused(r.call(r.channel.Token, "receive", message("Again")), protocol.NotSignedIn)
		r.refused(r.call(r.admin, "receive", message("Again")), protocol.NotFound)
		r.refused(r.call(r.admin, "send", protocol.Send{Conv: conv, Text: "Hi"}), "channel_gone")
		if !r.row(conv).Messaging.Deleted {
			t.Error("the row does not show that the channel is deleted")
		}
	})
}

func TestARushDefersOnlyNewConversations(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		running, first := r.receive(message("one")), message("new")
		first.From.ID = "43"
		calm := gatewaytest.Overload(&r.App.Env.Admission)
		r.receive(message("two"))
		if w := r.call(r.channel.Token, "receive", first); w.Code != http.StatusServiceUnavailable || w.Header().Get("Retry-After") == "" {
			t.Errorf("a new customer gets %d %s", w.Code, w.Body)
		}
		began := time.Now()
		if done[any](r, "list", protocol.List{}); time.Since(began) < time.Second {
			t.Error("the query of a program has not waited")
		}
		calm()
		r.expectMessages(r.receive(first), "new")
		r.expectMessages(running, "one", "two")
	})
}
