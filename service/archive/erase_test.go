package archive_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/cpushare"
	. "parley/node/nodetest"
	"parley/privacy"
	"parley/service"
)

func contactRef(n byte) id.Ref { return id.Ref{Kind: id.Contact, ID: id.ID{1: 9, 15: n}} }

func convRef(c id.ID) id.Ref { return id.Ref{Kind: id.Conversation, ID: c} }

// begins begins a conversation of a contact that may have had others.
func begins(r *Centre, contact id.Ref, n int, name string) id.ID {
	key := id.ID{1: 7, 14: byte(n >> 8), 15: byte(n)}
	reply, _ := r.Node.Do(event.Customer(contact.ID), contact, &ctc.Command{Body: &ctc.Command_Start{
		Start: &ctc.Start{Key: key.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Name: name, Message: &conv.Post{Text: "I am " + name}}}}).(*ctc.Reply)
	return id.FromBytes(reply.GetConversation())
}

// ends closes a conversation, and lets its card learn of it.
func ends(r *Centre, contact id.Ref, c id.ID) {
	r.Node.Converse(event.Customer(contact.ID), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
	r.Pass(time.Second)
}

// A customer has more conversations than a card lists, a record that an agent has merged, one from before signing in, and a ban that has ended.
func TestT35ACustomerIsErasedWithAllRecords(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor, main, merged, anonymous, other := r.As(service.Supervisor), contactRef(1), contactRef(2), contactRef(3), contactRef(4)
		all := []id.Ref{main, merged, anonymous, {Kind: id.Bans}, convRef(begins(r, merged, 0, "Zofia M")), convRef(begins(r, anonymous, 0, "Zofia A"))}
		ends(r, anonymous, all[5].ID)
		for n := range 202 {
			c := begins(r, main, n, "Zofia")
			ends(r, main, c)
			all = append(all, convRef(c))
		}
		r.Node.Do(event.Customer(anonymous.ID), anonymous, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: main.ID.Bytes()}}})
		Do[protocol.Empty](supervisor, "merge_contacts", protocol.MergeContacts{Contact: main.String(), With: merged.String()})
		Do[protocol.BanOK](supervisor, "ban", protocol.PutBan{Contact: main.String(), Reason: "Zofia is rude", Until: time.Now().Add(time.Minute).UnixMilli()})
		kept := begins(r, other, 0, "Zofia O")
		r.Pass(2 * time.Minute)

		Do[protocol.Empty](supervisor, "erase", protocol.Erase{Contact: merged.String()})
		r.Pass(time.Minute)
		for _, ref := range all {
			if r.Node.Keeps(ref, "Zofia") {
				t.Errorf("%s has the name", ref)
			}
		}
		if !r.Node.Keeps(other, "Zofia") || !r.Node.Keeps(convRef(kept), "Zofia") {
			t.Error("another customer was erased")
		}
		got := Do[protocol.ErasuresOK](supervisor, "erasures", protocol.Erasures{Contact: anonymous.String()}).Erasures
		if len(got) != 1 || !got[0].Done || got[0].Contact != main.String() || got[0].Conversations != 204 || got[0].By.Name != "Sofia" {
			t.Errorf("receipts: %+v", got)
		}
	})
}

// The message that a customer sends after the erasure begins a conversation without the name, and that one stays.
func TestT35ACustomerWhoIsWritingIsErased(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		began := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello", Name: "Zofia"})
		contact := Do[protocol.ListOK](supervisor, "list", protocol.List{}).Rows[0].Contact
		Do[protocol.Empty](supervisor, "erase", protocol.Erase{Contact: contact})
		r.Pass(10 * time.Millisecond)
		Do[protocol.SendOK](r.Visitor(1), "send", protocol.Send{Conv: began.Conv, Text: "Are you there?"})
		r.Pass(time.Minute)
		rows := Do[protocol.ListOK](supervisor, "list", protocol.List{}).Rows
		if len(rows) != 1 || rows[0].Conv == began.Conv || rows[0].Name != "" {
			t.Fatalf("the list: %+v", rows)
		}
		if card := Do[protocol.CardOK](supervisor, "card", protocol.OfContact{Contact: contact}); card.Contact.Since != rows[0].StartedAt {
			t.Errorf("known since %d, and the conversation began at %d", card.Contact.Since, rows[0].StartedAt)
		}
		if got := Do[protocol.ErasuresOK](supervisor, "erasures", protocol.Erasures{}).Erasures; len(got) != 1 || !got[0].Done || got[0].Conversations != 1 {
			t.Errorf("receipts: %+v", got)
		}
	})
}

func TestT35OnlyWhoSeesAllConversationsErasesACustomer(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor, customer, sales := r.As(service.Supervisor), contactRef(1), id.ID{1: 2, 15: 2}
		r.Configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: sales.Bytes(), Name: "Sales", Pool: gatewaytest.Pool.Bytes()}}})
		sofia := proto.CloneOf(r.Node.Config().Agent(gatewaytest.Sofia))
		sofia.Access = "own_queues"
		bo := proto.CloneOf(r.Node.Config().Agent(gatewaytest.Bo))
		bo.Queues = []*centre.Member{{Queue: sales.Bytes(), Rank: 1}}
		r.Node.Put(sofia, bo)
		r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: gatewaytest.Other.Bytes(), Name: "Help", Queue: sales.Bytes(), Anonymous: true, Style: centre.Style_LIVE_RETURN}}})
		r.Node.Do(event.Customer(customer.ID), customer, &ctc.Command{Body: &ctc.Command_Start{
			Start: &ctc.Start{Key: customer.ID.Bytes(), Inbox: gatewaytest.Other.Bytes(), Message: &conv.Post{Text: "Hello"}}}})
		if a := supervisor.Call("erase", protocol.Erase{Contact: customer.String()}); a.Code() != protocol.NotFound {
			t.Errorf("with no conversation in sight: %s", a.Body)
		}
		own := begins(r, customer, 1, "Zofia")
		if a := supervisor.Call("erase", protocol.Erase{Contact: customer.String()}); a.Code() != protocol.Forbidden {
			t.Errorf("with one of two: %s", a.Body)
		}
		for _, b := range []protocol.Erase{{}, {Contact: "Zofia"}, {Contact: customer.String(), Conv: convRef(own).String()}} {
			if a := supervisor.Call("erase", b); a.Code() != protocol.Invalid {
				t.Errorf("%+v: %s", b, a.Body)
			}
		}
	})
}

// The period also applies to conversations that were closed before it was set. A customer goes with the last conversation.
func TestT36RetentionPeriod(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		gone, returned := contactRef(1), contactRef(2)
		old := []id.ID{begins(r, gone, 0, "Zofia"), begins(r, returned, 0, "Zofia")}
		ends(r, gone, old[0])
		ends(r, returned, old[1])
		r.Skip(30 * time.Hour)
		recent := begins(r, returned, 1, "Zofia")
		ends(r, returned, recent)
		r.Skip(20 * time.Hour)
		for _, step := range []struct {
			days int32
			want int
		}{{0, 0}, {2, 0}, {1, 2}, {1, 0}} {
			inbox := proto.CloneOf(r.Node.Config().Inbox(gatewaytest.Inbox))
			inbox.RetentionDays = step.days
			r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
			if erased, err := r.Node.Eraser.EraseExpired(context.Background()); erased != step.want || err != nil {
				t.Errorf("%d days: %d are erased, want %d: %v", step.days, erased, step.want, err)
			}
		}
		for ref, want := range map[id.Ref]bool{gone: false, convRef(old[0]): false, convRef(old[1]): false, returned: true, convRef(recent): true} {
			if r.Node.Keeps(ref, "Zofia") != want {
				t.Errorf("%s: kept is not %v", ref, want)
			}
		}
	})
}

func TestRetentionYieldsInAnOverload(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		ends(r, contactRef(1), begins(r, contactRef(1), 0, "Zofia"))
		ends(r, contactRef(2), begins(r, contactRef(2), 0, "Zofia"))
		r.Skip(50 * time.Hour)
		inbox := proto.CloneOf(r.Node.Config().Inbox(gatewaytest.Inbox))
		inbox.RetentionDays = 1
		r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		var clock time.Time // by which each step takes 100 ms
		cpu := cpushare.New(cpushare.Options{Cores: 1, Overloaded: func() bool { return true },
			Now: func() time.Time { clock = clock.Add(100 * time.Millisecond); return clock }})
		list := func(ctx context.Context, q *listing.Query) (*listing.Page, error) {
			page, _ := index.List.Ask(ctx, r.Node, q)
			return page, nil
		}
		eraser := privacy.New(privacy.Options{Now: r.App.Env.Now, List: list, CPU: cpu})
		eraser.Use(r.Node.Node)
		began := time.Now()
		if erased, err := eraser.EraseExpired(t.Context()); erased != 2 || err != nil || time.Since(began) < 1800*time.Millisecond {
			t.Errorf("%d are erased in %v: %v", erased, time.Since(began), err)
		}
	})
}

// In a backup two records are merged that were separated later. Only the one that the list of erasures names is erased, and an entry that
// cannot be carried out holds up no other.
func TestARepeatedErasureSparesARecordThatItDoesNotName(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor, main, merged := r.As(service.Supervisor), contactRef(1), contactRef(2)
		own, other := begins(r, main, 0, "Zofia"), begins(r, merged, 0, "Marek")
		Do[protocol.Empty](supervisor, "merge_contacts", protocol.MergeContacts{Contact: main.String(), With: merged.String()})
		for _, e := range []*era.Erasure{{Conversation: other.Bytes(), Why: conv.EraseWhy_RETENTION}, {Contacts: [][]byte{main.ID.Bytes()}}} {
			r.Pass(time.Minute)
			e.At = time.Now().UnixMilli()
			r.Node.Do(event.System, erasures.Register, &era.Command{Body: &era.Command_Record{Record: e}})
		}
		r.Pass(time.Minute)
		if r.Node.Keeps(main, "Zofia") || r.Node.Keeps(convRef(own), "Zofia") {
			t.Error("the customer is not erased")
		}
		if rows := Do[protocol.ListOK](supervisor, "list", protocol.List{}).Rows; len(rows) != 1 || rows[0].Name != "Marek" {
			t.Errorf("the list: %+v", rows)
		}
	})
}

// A customer keeps what a merged record has brought when that record's conversations are gone. The ban loses its texts with the last conversation.
func TestT34ACardGoesWithItsLastConversation(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor, main, merged := r.As(service.Supervisor), contactRef(1), contactRef(2)
		own, other := begins(r, main, 0, ""), begins(r, merged, 0, "Zofia")
		Do[protocol.Empty](supervisor, "merge_contacts", protocol.MergeContacts{Contact: main.String(), With: merged.String()})
		Do[protocol.Empty](supervisor, "erase", protocol.Erase{Conv: convRef(other).String()})
		r.Pass(time.Minute)
		if card := Do[protocol.CardOK](supervisor, "card", protocol.OfContact{Contact: main.String()}); card.Contact.Name != "Zofia" || len(card.Merged) > 0 {
			t.Errorf("the card: %+v", card)
		}
		Do[protocol.BanOK](supervisor, "ban", protocol.PutBan{Contact: main.String(), Reason: "Zofia is rude"})
		Do[protocol.Empty](supervisor, "erase", protocol.Erase{Conv: convRef(own).String()})
		r.Pass(time.Minute)
		for _, ref := range []id.Ref{main, merged, {Kind: id.Bans}} {
			if r.Node.Keeps(ref, "Zofia") {
				t.Errorf("%s has the name", ref)
			}
		}
	})
}

// The answer to a take-over has the customer's name, and the log keeps answers for a day.
func TestT35StoredAnswersLoseTheName(t *testing.T) {
	main, anonymous := contactRef(1), contactRef(2)
	var answers sync.Map // by the effect that they answer
	o := gatewaytest.Options{Lists: true, Watch: func(w journal.Watcher) journal.Watcher {
		return journal.Watcher{Lead: w.Lead, Applied: func(shard uint16, e journal.Entry) {
			for _, r := range e.Batch.Received {
				answers.Store(fmt.Sprint(r.Source, r.Seq), string(r.Answer))
			}
			w.Applied(shard, e)
		}}
	}}
	named := func() (found bool) {
		for _, answer := range answers.Range {
			found = found || strings.Contains(answer.(string), "Zofia")
		}
		return found
	}
	RunWith(t, o, func(t *testing.T, r *Centre) {
		begins(r, main, 0, "Zofia")
		begins(r, anonymous, 0, "")
		r.Node.Do(event.Customer(anonymous.ID), anonymous, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: main.ID.Bytes()}}})
		r.Pass(time.Second)
		before := named()
		Do[protocol.Empty](r.As(service.Supervisor), "erase", protocol.Erase{Contact: main.String()})
		if r.Pass(time.Minute); !before || named() {
			t.Errorf("an answer has the name: %v before, %v after the erasure", before, named())
		}
	})
}

func TestReceiptsComeInPages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		var want, got []string
		for n := range byte(5) {
			c := convRef(begins(r, contactRef(n), 0, "Zofia")).String()
			Do[protocol.Empty](supervisor, "erase", protocol.Erase{Conv: c})
			want = append([]string{c}, want...)
			r.Pass(10 * time.Second)
		}
		for q := (protocol.Erasures{Limit: 2}); len(got) < 10; {
			page := Do[protocol.ErasuresOK](supervisor, "erasures", q)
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

		all := Do[protocol.ErasuresOK](supervisor, "erasures", protocol.Erasures{}).Erasures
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
			for _, e := range Do[protocol.ErasuresOK](supervisor, "erasures", c.q).Erasures {
				got = append(got, e.Conv)
			}
			if fmt.Sprint(got) != fmt.Sprint(c.want) {
				t.Errorf("%+v finds %v, want %v", c.q, got, c.want)
			}
		}
		if a := supervisor.Call("erasures", protocol.Erasures{Since: 2, Until: 1}); a.Code() != protocol.Invalid {
			t.Errorf("a time that ends before it begins: %s", a.Body)
		}
	})
}

// The list of erasures is saved before the register has completed the entry. The backup is older than the sign-in, so nothing in it leads from
// the customer to the visitor's record.
func TestARestoreErasesAChatFromBeforeTheSignIn(t *testing.T) {
	main, anonymous := contactRef(1), contactRef(2)
	var listed []*era.Erasure
	original := func(t *testing.T, r *Centre) {
		begins(r, anonymous, 0, "Zofia")
		begins(r, main, 0, "Zofia")
		r.Node.Do(event.Customer(anonymous.ID), anonymous, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: main.ID.Bytes()}}})
		r.Pass(time.Minute)
		Do[protocol.Empty](r.As(service.Supervisor), "erase", protocol.Erase{Contact: main.String()})
		var err error
		if listed, err = r.Node.Eraser.Erasures(t.Context()); err != nil || len(listed) != 1 {
			t.Fatalf("the list has %v: %v", listed, err)
		}
	}
	t.Run("original", func(t *testing.T) { // it waits for the parallel test in it
		t.Run("erases", func(t *testing.T) { Run(t, original) })
	})
	Run(t, func(t *testing.T, restored *Centre) {
		chat := convRef(begins(restored, anonymous, 0, "Zofia"))
		restored.Pass(2 * time.Minute)
		restored.NoError(restored.Node.Eraser.Repeat(t.Context(), listed))
		if restored.Node.Keeps(chat, "Zofia") || restored.Node.Keeps(anonymous, "Zofia") {
			t.Error("the visitor's chat is back")
		}
	})
}
