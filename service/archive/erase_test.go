package gateway_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

func contactRef(n byte) id.Ref { return id.Ref{Kind: id.Contact, ID: id.ID{1: 9, 15: n}} }

func convRef(c id.ID) id.Ref { return id.Ref{Kind: id.Conversation, ID: c} }

// keeps reports whether the state or an event of an entity contains a text.
func (r *rig) keeps(ref id.Ref, text string) bool {
	view, err := r.backend.View(context.Background(), ref)
	events, herr := r.backend.History(context.Background(), actors.History{Target: ref, Limit: 1000})
	if err != nil || herr != nil {
		r.t.Fatalf("%s: %v, %v", ref, err, herr)
	}
	all := fmt.Sprint(view)
	for _, e := range events {
		all += fmt.Sprint(e.Body)
	}
	return strings.Contains(all, text)
}

// begins begins a conversation of a contact that may have had others.
func (r *rig) begins(contact id.Ref, n int, name string) id.ID {
	key := id.ID{1: 7, 14: byte(n >> 8), 15: byte(n)}
	reply, _ := r.backend.Do(event.Customer(contact.ID), contact, &ctc.Command{Body: &ctc.Command_Start{
		Start: &ctc.Start{Key: key.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Name: name, Message: &conv.Post{Text: "I am " + name}}}}).(*ctc.Reply)
	return id.FromBytes(reply.GetConversation())
}

// ends closes a conversation, and lets its card learn of it.
func (r *rig) ends(contact id.Ref, c id.ID) {
	r.backend.Converse(event.Customer(contact.ID), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
	time.Sleep(time.Second)
}

// A customer has more conversations than a card lists, a record that an agent has merged, one from before signing in, and a ban that has ended.
func TestT35ACustomerIsErasedWithAllRecords(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor, main, merged, anonymous, other := r.as(service.Supervisor), contactRef(1), contactRef(2), contactRef(3), contactRef(4)
		all := []id.Ref{main, merged, anonymous, {Kind: id.Bans}, convRef(r.begins(merged, 0, "Zofia M")), convRef(r.begins(anonymous, 0, "Zofia A"))}
		r.ends(anonymous, all[5].ID)
		for n := range 202 {
			c := r.begins(main, n, "Zofia")
			r.ends(main, c)
			all = append(all, convRef(c))
		}
		r.backend.Do(event.Customer(anonymous.ID), anonymous, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: main.ID.Bytes()}}})
		must[protocol.Empty](t, r.call(supervisor, "merge_contacts", protocol.MergeContacts{Contact: main.String(), With: merged.String()}))
		must[protocol.BanOK](t, r.call(supervisor, "ban", protocol.PutBan{Contact: main.String(), Reason: "Zofia is rude", Until: time.Now().Add(time.Minute).UnixMilli()}))
		kept := r.begins(other, 0, "Zofia O")
		time.Sleep(2 * time.Minute)

		must[protocol.Empty](t, r.call(supervisor, "erase", protocol.Erase{Contact: merged.String()}))
		time.Sleep(time.Minute)
		for _, ref := range all {
			if r.keeps(ref, "Zofia") {
				t.Errorf("%s has the name", ref)
			}
		}
		if !r.keeps(other, "Zofia") || !r.keeps(convRef(kept), "Zofia") {
			t.Error("another customer was erased")
		}
		got := must[protocol.ErasuresOK](t, r.call(supervisor, "erasures", protocol.Erasures{Contact: anonymous.String()})).Erasures
		if len(got) != 1 || !got[0].Done || got[0].Contact != main.String() || got[0].Conversations != 204 || got[0].By.Name != "Sofia" {
			t.Errorf("receipts: %+v", got)
		}
	})
}

// The message that a customer sends after the erasure begins a conversation without the name, and that one stays.
func TestT35ACustomerWhoIsWritingIsErased(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor := r.as(service.Supervisor)
		began := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello", Name: "Zofia"}))
		contact := must[protocol.ListOK](t, r.call(supervisor, "list", protocol.List{})).Rows[0].Contact
		must[protocol.Empty](t, r.call(supervisor, "erase", protocol.Erase{Contact: contact}))
		time.Sleep(10 * time.Millisecond)
		must[protocol.SendOK](t, r.call(visitor(1), "send", protocol.Send{Conv: began.Conv, Text: "Are you there?"}))
		time.Sleep(time.Minute)
		rows := must[protocol.ListOK](t, r.call(supervisor, "list", protocol.List{})).Rows
		if len(rows) != 1 || rows[0].Conv == began.Conv || rows[0].Name != "" {
			t.Fatalf("the list: %+v", rows)
		}
		if card := must[protocol.CardOK](t, r.call(supervisor, "card", protocol.OfContact{Contact: contact})); card.Contact.Since != rows[0].StartedAt {
			t.Errorf("known since %d, and the conversation began at %d", card.Contact.Since, rows[0].StartedAt)
		}
		if got := must[protocol.ErasuresOK](t, r.call(supervisor, "erasures", protocol.Erasures{})).Erasures; len(got) != 1 || !got[0].Done || got[0].Conversations != 1 {
			t.Errorf("receipts: %+v", got)
		}
	})
}

func TestT35OnlyWhoSeesAllConversationsErasesACustomer(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor, customer, sales := r.as(service.Supervisor), contactRef(1), id.ID{1: 2, 15: 2}
		r.configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: sales.Bytes(), Name: "Sales", Pool: gatewaytest.Pool.Bytes()}}})
		sofia := proto.CloneOf(r.backend.Config().Agent(gatewaytest.Sofia))
		sofia.Access = "own_queues"
		bo := proto.CloneOf(r.backend.Config().Agent(gatewaytest.Bo))
		bo.Queues = []*centre.Member{{Queue: sales.Bytes(), Rank: 1}}
		r.backend.Put(sofia, bo)
		r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: gatewaytest.Other.Bytes(), Name: "Help", Queue: sales.Bytes(), Anonymous: true, Style: centre.Style_LIVE_RETURN}}})
		r.backend.Do(event.Customer(customer.ID), customer, &ctc.Command{Body: &ctc.Command_Start{
			Start: &ctc.Start{Key: customer.ID.Bytes(), Inbox: gatewaytest.Other.Bytes(), Message: &conv.Post{Text: "Hello"}}}})
		if a := r.call(supervisor, "erase", protocol.Erase{Contact: customer.String()}); a.code() != protocol.NotFound {
			t.Errorf("with no conversation in sight: %s", a.body)
		}
		own := r.begins(customer, 1, "Zofia")
		if a := r.call(supervisor, "erase", protocol.Erase{Contact: customer.String()}); a.code() != protocol.Forbidden {
			t.Errorf("with one of two: %s", a.body)
		}
		for _, b := range []protocol.Erase{{}, {Contact: "Zofia"}, {Contact: customer.String(), Conv: convRef(own).String()}} {
			if a := r.call(supervisor, "erase", b); a.code() != protocol.Invalid {
				t.Errorf("%+v: %s", b, a.body)
			}
		}
	})
}

func (r *rig) configure(c *cfg.Command) {
	r.backend.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c)
}

// The period also applies to conversations that were closed before it was set. A customer goes with the last conversation.
func TestT36RetentionPeriod(t *testing.T) {
	withLists(t, func(r *rig) {
		gone, returned := contactRef(1), contactRef(2)
		old := []id.ID{r.begins(gone, 0, "Zofia"), r.begins(returned, 0, "Zofia")}
		r.ends(gone, old[0])
		r.ends(returned, old[1])
		time.Sleep(30 * time.Hour)
		recent := r.begins(returned, 1, "Zofia")
		r.ends(returned, recent)
		time.Sleep(20 * time.Hour)
		for _, step := range []struct {
			days int32
			want int
		}{{0, 0}, {2, 0}, {1, 2}, {1, 0}} {
			inbox := proto.CloneOf(r.backend.Config().Inbox(gatewaytest.Inbox))
			inbox.RetentionDays = step.days
			r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
			if erased, err := r.backend.Eraser.EraseExpired(context.Background()); erased != step.want || err != nil {
				t.Errorf("%d days: %d are erased, want %d: %v", step.days, erased, step.want, err)
			}
		}
		for ref, want := range map[id.Ref]bool{gone: false, convRef(old[0]): false, convRef(old[1]): false, returned: true, convRef(recent): true} {
			if r.keeps(ref, "Zofia") != want {
				t.Errorf("%s: kept is not %v", ref, want)
			}
		}
	})
}

// In a backup two records are merged that were separated later. Only the one that the list of erasures names is erased, and an entry that
// cannot be carried out holds up no other.
func TestARepeatedErasureSparesARecordThatItDoesNotName(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor, main, merged := r.as(service.Supervisor), contactRef(1), contactRef(2)
		own, other := r.begins(main, 0, "Zofia"), r.begins(merged, 0, "Marek")
		must[protocol.Empty](t, r.call(supervisor, "merge_contacts", protocol.MergeContacts{Contact: main.String(), With: merged.String()}))
		for _, e := range []*era.Erasure{{Conversation: other.Bytes(), Why: conv.EraseWhy_RETENTION}, {Contacts: [][]byte{main.ID.Bytes()}}} {
			time.Sleep(time.Minute)
			e.At = time.Now().UnixMilli()
			r.backend.Do(event.System, erasures.Register, &era.Command{Body: &era.Command_Record{Record: e}})
		}
		time.Sleep(time.Minute)
		if r.keeps(main, "Zofia") || r.keeps(convRef(own), "Zofia") {
			t.Error("the customer is not erased")
		}
		if rows := must[protocol.ListOK](t, r.call(supervisor, "list", protocol.List{})).Rows; len(rows) != 1 || rows[0].Name != "Marek" {
			t.Errorf("the list: %+v", rows)
		}
	})
}

// A customer keeps what a merged record has brought when that record's conversations are gone. The ban loses its texts with the last conversation.
func TestT34ACardGoesWithItsLastConversation(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor, main, merged := r.as(service.Supervisor), contactRef(1), contactRef(2)
		own, other := r.begins(main, 0, ""), r.begins(merged, 0, "Zofia")
		must[protocol.Empty](t, r.call(supervisor, "merge_contacts", protocol.MergeContacts{Contact: main.String(), With: merged.String()}))
		must[protocol.Empty](t, r.call(supervisor, "erase", protocol.Erase{Conv: convRef(other).String()}))
		time.Sleep(time.Minute)
		if card := must[protocol.CardOK](t, r.call(supervisor, "card", protocol.OfContact{Contact: main.String()})); card.Contact.Name != "Zofia" || len(card.Merged) > 0 {
			t.Errorf("the card: %+v", card)
		}
		must[protocol.BanOK](t, r.call(supervisor, "ban", protocol.PutBan{Contact: main.String(), Reason: "Zofia is rude"}))
		must[protocol.Empty](t, r.call(supervisor, "erase", protocol.Erase{Conv: convRef(own).String()}))
		time.Sleep(time.Minute)
		for _, ref := range []id.Ref{main, merged, {Kind: id.Bans}} {
			if r.keeps(ref, "Zofia") {
				t.Errorf("%s has the name", ref)
			}
		}
	})
}

// The answer to a take-over has the customer's name, and the log keeps answers for a day.
func TestT35StoredAnswersLoseTheName(t *testing.T) {
	bubble(t, func(t *testing.T) {
		main, anonymous := contactRef(1), contactRef(2)
		var answers sync.Map // by the effect that they answer
		n := gatewaytest.Start(t, gatewaytest.Options{Lists: true, Watch: func(w journal.Watcher) journal.Watcher {
			return journal.Watcher{Lead: w.Lead, Applied: func(shard uint16, e journal.Entry) {
				for _, r := range e.Batch.Received {
					answers.Store(fmt.Sprint(r.Source, r.Seq), string(r.Answer))
				}
				w.Applied(shard, e)
			}}
		}})
		named := func() (found bool) {
			for _, answer := range answers.Range {
				found = found || strings.Contains(answer.(string), "Zofia")
			}
			return found
		}
		r := newRigOn(t, n)
		r.backend = n
		r.begins(main, 0, "Zofia")
		r.begins(anonymous, 0, "")
		n.Do(event.Customer(anonymous.ID), anonymous, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: main.ID.Bytes()}}})
		time.Sleep(time.Second)
		before := named()
		must[protocol.Empty](t, r.call(r.as(service.Supervisor), "erase", protocol.Erase{Contact: main.String()}))
		if time.Sleep(time.Minute); !before || named() {
			t.Errorf("an answer has the name: %v before, %v after the erasure", before, named())
		}
	})
}

func TestReceiptsComeInPages(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor := r.as(service.Supervisor)
		var want, got []string
		for n := range byte(5) {
			c := convRef(r.begins(contactRef(n), 0, "Zofia")).String()
			must[protocol.Empty](t, r.call(supervisor, "erase", protocol.Erase{Conv: c}))
			want = append([]string{c}, want...)
			time.Sleep(10 * time.Second)
		}
		for q := (protocol.Erasures{Limit: 2}); len(got) < 10; {
			page := must[protocol.ErasuresOK](t, r.call(supervisor, "erasures", q))
			for _, e := range page.Erasures {
				got = append(got, e.Conv)
			}
			if q.After = page.After; q.After == "" {
				break
			}
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("receipts of %v, want %v", got, want)
		}

		all := must[protocol.ErasuresOK](t, r.call(supervisor, "erasures", protocol.Erasures{})).Erasures
		for _, c := range []struct {
			q    protocol.Erasures
			want []string
		}{
			{protocol.Erasures{Number: all[3].Number}, want[3:4]},
			{protocol.Erasures{Since: all[2].At, Until: all[0].At}, want[1:3]},
			{protocol.Erasures{Who: all[0].By.ID}, want},
			{protocol.Erasures{Who: id.Format(id.Agent, id.ID{9})}, nil},
		} {
			got = nil
			for _, e := range must[protocol.ErasuresOK](t, r.call(supervisor, "erasures", c.q)).Erasures {
				got = append(got, e.Conv)
			}
			if fmt.Sprint(got) != fmt.Sprint(c.want) {
				t.Errorf("%+v finds %v, want %v", c.q, got, c.want)
			}
		}
		if a := r.call(supervisor, "erasures", protocol.Erasures{Since: 2, Until: 1}); a.status != 422 {
			t.Errorf("a time that ends before it begins: %s", a.body)
		}
	})
}
