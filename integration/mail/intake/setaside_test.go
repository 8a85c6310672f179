package intake_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/setaside"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/intake"
	"parley/integration/mail/text"
	"parley/service"
	"parley/service/backend"
)

// run executes a command as a supervisor.
func (r *rig) run(command string, body any) (any, *protocol.Error) {
	return r.runAs(&service.Caller{Role: service.Supervisor, ID: gatewaytest.Sofia}, command, body)
}

func (r *rig) runAs(who *service.Caller, command string, body any) (ok any, failed *protocol.Error) {
	r.n++
	x, c := &service.Exec{Env: r.Service.Env, Caller: who, Key: id.ID{0: 1, 1: byte(r.n), 2: byte(r.n >> 8)}}, r.Service.Table.Find(command)
	raw, _ := json.Marshal(body)
	admitted, failed := c.Admit(x, raw)
	if failed != nil {
		return nil, failed
	}
	done := make(chan struct{})
	c.Run(r.t.Context(), x, admitted, func(got any, err *protocol.Error) {
		ok, failed = got, err
		close(done)
	})
	<-done
	return ok, failed
}

func must[T any](r *rig, command string, body any) T {
	r.t.Helper()
	ok, err := r.run(command, body)
	if err != nil {
		r.t.Fatalf("%s: %v %v", command, err, err.Details)
	}
	return ok.(T)
}

// setAside returns the set-aside e-mails, which must have these reasons, the newest first.
func (r *rig) setAside(reasons ...string) []protocol.SetAsideMail {
	r.t.Helper()
	mails := must[*protocol.SetAsideOK](r, "set_aside_mails", protocol.FindSetAside{}).Mails
	if !slices.EqualFunc(mails, reasons, func(m protocol.SetAsideMail, reason string) bool { return m.Reason == reason }) {
		r.t.Fatalf("set aside: %+v, want %v", mails, reasons)
	}
	return mails
}

func convID(v *conv.View) string { return id.Format(id.Conversation, id.FromBytes(v.Id)) }

// original returns the original of a message, or nil.
func (r *rig) original(c string, seq uint64) []byte {
	r.t.Helper()
	ok, err := r.run("original_mail", protocol.OriginalMail{Conv: c, Seq: seq, Format: "eml"})
	switch {
	case err == nil:
		return ok.(*service.Download).Mail
	case err.Code != protocol.NotFound:
		r.t.Fatal(err)
	}
	return nil
}

// seqs returns those of the messages of a conversation.
func (r *rig) seqs(c *conv.View) (all []uint64) {
	err := backend.EachEvent(r.t.Context(), r.node, id.FromBytes(c.Id), false, func(e *event.Event) bool {
		if e.Body.(*conv.Event).GetPosted() != nil {
			all = append(all, e.Seq)
		}
		return true
	})
	if err != nil {
		r.t.Fatal(err)
	}
	return all
}

// holdsFile reports whether an event names a file, once erasures have had their time.
func (r *rig) holdsFile(owner id.ID, content []byte) bool {
	if !r.aged { // a newer upload can be named as well
		time.Sleep(time.Hour)
		r.aged = true
	}
	time.Sleep(10 * time.Second)
	return r.node.Files().Nameable(owner, sha256.Sum256(content))
}

func (r *rig) holdsSetAside(m protocol.SetAsideMail, raw []byte) bool {
	i, _ := id.Parse(id.SetAside, m.ID)
	return r.holdsFile(setaside.All.ID, slices.Concat(i[:], raw))
}

const withFile = "--b\r\n\r\nSee the file \xe9\r\n--b\r\nContent-Type: application/pdf\r\nContent-Disposition: attachment; filename=a.pdf\r\n\r\n%PDF-1.4 one\r\n--b--\r\n"

func TestTheOriginalIsKept(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.store.Bytes = 100 // less than the e-mail
		raw := r.mail(ann, "help@shop.example", withFile, "Content-Type: multipart/mixed; boundary=b")
		r.take(raw, "")
		c := r.count(ann, 1)[0]
		reply := r.mail(ann, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(c.Id)), "Thanks")
		r.take(reply, "")
		seqs := r.seqs(c)
		for n, want := range [][]byte{raw, raw, reply} {
			if got := r.original(convID(c), seqs[n]); !bytes.Equal(got, want) {
				t.Errorf("message %d: %q", n, got)
			}
		}
		if m := r.messages(c); len(m[0].Attachments) != 0 || len(m[1].Attachments) != 1 {
			t.Errorf("it is among the files: %v", m)
		}
		customer := &service.Caller{Role: service.Customer, ID: id.FromBytes(c.Contact)}
		if _, err := r.runAs(customer, "original_mail", protocol.OfMessage{Conv: convID(c), Seq: 2}); err == nil {
			t.Error("the customer gets it")
		}
		if _, _, err := r.store.Open(t.Context(), customer.Author(), r.node.Conversation(id.FromBytes(c.Id)), sha256.Sum256(raw)); err == nil {
			t.Error("the customer gets it as a file")
		}

		must[any](r, "delete_message", protocol.OfMessage{Conv: convID(c), Seq: seqs[1]})
		if r.original(convID(c), seqs[0]) != nil || r.holdsFile(id.FromBytes(c.Id), raw) || !r.holdsFile(id.FromBytes(c.Id), reply) {
			t.Error("a deleted attachment must take the original of its e-mail with it, and no other")
		}
		must[any](r, "erase", protocol.Erase{Conv: convID(c)})
		if r.original(convID(c), seqs[2]) != nil || r.holdsFile(id.FromBytes(c.Id), reply) {
			t.Error("it is left after an erasure")
		}
	})
}

func TestARepetitionHasTheSameContent(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		first := r.mail(ann, "help@shop.example", withFile, "Content-Type: multipart/mixed; boundary=b")
		changed := func(raw []byte, from, to string) []byte { return bytes.Replace(raw, []byte(from), []byte(to), 1) }
		all := [][]byte{first, changed(first, "See", "Read"), changed(first, "Boots", "Tents"), changed(first, "1.4 one", "1.4 two")}
		r.take(first, "")
		c := r.count(ann, 1)[0]
		reply := r.mail(ann, text.Derive(r.node.Derive).ReplyAddress("help@shop.example", id.FromBytes(c.Id)), "Yes")
		all = append(all, reply, changed(reply, "Yes", "No"))
		for _, pause := range []time.Duration{0, 25 * time.Hour} { // longer than entities remember keys
			time.Sleep(pause)
			for _, raw := range all {
				r.take(raw, "")
				r.take(append([]byte("Received: by another.example\n"), raw...), "")
			}
		}
		r.count(ann, 4)
		if m := r.messages(c); len(m) != 4 || m[2].Text != "Yes" || m[3].Text != "No" || !bytes.Equal(r.original(convID(c), 2), first) {
			t.Errorf("%v", m)
		}
	})
}

func TestAHeldMessageCanBeSetAside(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.Service.Backend = failing{r.node, actors.ErrQuarantined}
		var held *intake.Held
		if err := r.Take(t.Context(), gatewaytest.Inbox, r.mail(ann, "help@shop.example", "Hello"), ""); !errors.As(err, &held) {
			t.Fatal(err)
		}
		r.Service.Backend = r.node
		if err := held.GiveUp(t.Context()); err != nil {
			t.Fatal(err)
		}
		must[any](r, "accept_mail", protocol.AcceptMail{ID: r.setAside("refused")[0].ID})
		r.count(ann, 1)
	})
}

func TestAnEmailWithoutRoomStaysWithTheServer(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		fill := func(n byte, address string, size int64) {
			m := &asd.Mail{Id: id.ID{1: n}.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Contacts: [][]byte{contact.ByEmail(r.node.Derive, address).Bytes()}, Size: size}
			if _, err := r.Service.SetAside(t.Context(), m, []byte("x"), false); err != nil {
				t.Fatal(err)
			}
		}
		take := func(from string) (refused *intake.Refused) {
			errors.As(r.Take(t.Context(), gatewaytest.Inbox, r.mail(from, "help@shop.example", "Sale", "Precedence: bulk"), ""), &refused)
			return refused
		}
		fill(1, "flood@example.org", 200<<20)
		if flood, other := take("flood@example.org"), take(ann); flood == nil || flood.Temporary || other != nil {
			t.Errorf("at the limit of one sender: %+v for that sender, %+v for another", flood, other)
		}
		fill(2, "ben@example.org", 2<<30)
		if got := take(ann); got == nil || !got.Temporary {
			t.Errorf("in a full inbox: %+v", got)
		}
		r.take(r.mail(ann, "help@shop.example", "Hello"), "")
		r.count(ann, 1)
	})
}

func TestTheAuditLogHasSetAsideEmail(t *testing.T) {
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		for range 3 {
			r.take(r.mail(ann, "help@shop.example", "Sale", "Precedence: bulk"), "")
		}
		all := r.setAside("list", "list", "list")
		ticket := must[*protocol.OfConv](r, "accept_mail", protocol.AcceptMail{ID: all[0].ID, Always: true}).Conv
		must[any](r, "erase_set_aside_mails", protocol.OfIDs{IDs: []string{all[1].ID, all[2].ID}})
		sender := must[*protocol.AcceptedSendersOK](r, "accepted_senders", protocol.Page{}).Senders[0]
		must[any](r, "remove_accepted_senders", protocol.OfIDs{IDs: []string{sender.ID}})
		time.Sleep(time.Minute)
		ok, err := r.runAs(&service.Caller{Role: service.Administrator, ID: gatewaytest.Adam}, "audit", protocol.Audit{Who: id.Format(id.Agent, gatewaytest.Sofia)})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, e := range slices.Backward(ok.(*protocol.AuditOK).Entries) {
			got = append(got, fmt.Sprint(e.Kind, " ", e.Did, " ", e.Count, " ", e.Conv))
		}
		want := []string{"intervention accepted_mail 1 " + ticket, "intervention accepted_sender 1 ", "removal erased_mail 2 ", "intervention removed_sender 1 "}
		if !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	})
}

func TestTwoEmailsWithOneID(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for _, name := range []string{"same-id-1.eml", "same-id-2.eml", "same-id-1.eml", "same-id-2.eml"} {
			raw, err := os.ReadFile("testdata/" + name)
			if err != nil {
				t.Fatal(err)
			}
			r.take(raw, "")
		}
		r.count("depot@carrier.example", 2)
	})
}

// older is a backend whose cluster has version 3.
type older struct{ backend.Backend }

func (older) ClusterVersion() uint32 { return 3 }

func TestEmailsFromBeforeAnUpgradeAreRecognised(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.Service.Backend = older{r.node}
		first := r.mail(ann, "help@shop.example", withFile, "Content-Type: multipart/mixed; boundary=b")
		r.take(first, "")
		c := r.count(ann, 1)[0]
		reply := r.mail(ann, "help@shop.example", "Size 43", "In-Reply-To: <1@mail.example.org>")
		r.take(reply, "")
		r.take(append([]byte("Cc: ben@example.org\n"), reply...), "") // another command with the same key
		for range 2 {
			r.take(bytes.Replace(reply, []byte("43"), []byte("42"), 1), "")
		}
		r.take(r.mail(ann, "help@shop.example", "Away", "Auto-Submitted: auto-replied"), "")
		if err := r.Take(t.Context(), gatewaytest.Inbox, []byte("Hello"), ""); err == nil {
			t.Error("what cannot be kept is not refused")
		}

		r.Service.Backend = r.node
		r.take(first, "")
		r.take(reply, "")
		r.take(bytes.Replace(reply, []byte("43"), []byte("44"), 1), "")
		if m := r.messages(r.count(ann, 1)[0]); len(m) != 5 || m[3].Text != "Size 42" || m[4].Text != "Size 44" || r.original(convID(c), 2) != nil {
			t.Errorf("%v", m)
		}
		r.take(bytes.Replace(first, []byte("1.4 one"), []byte("1.4 two"), 1), "")
		r.count(ann, 2)
		r.setAside()
	})
}

func TestASetAsideEmailBecomesATicket(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		news := func() []byte {
			return r.mail("Ann <"+ann+">", "help@shop.example", "Is it in stock?", "Precedence: bulk")
		}
		raw := news()
		r.take(raw, "")
		r.take(append([]byte("Received: by another.example\n"), raw...), "")
		m := r.setAside("list")[0]
		if m.Email != ann || m.Name != "Ann" || m.Subject != "Boots" || m.Preview != "Is it in stock?" || m.Detail == "" || !r.holdsSetAside(m, raw) {
			t.Errorf("%+v", m)
		}
		if got := must[*service.Download](r, "set_aside_original", protocol.SetAsideOriginal{ID: m.ID, Format: "eml"}); !bytes.Equal(got.Mail, raw) {
			t.Errorf("its original: %q", got.Mail)
		}
		r.count(ann, 0)
		for range 2 {
			if got := must[*protocol.OfConv](r, "accept_mail", protocol.AcceptMail{ID: m.ID, Always: true}).Conv; got != convID(r.count(ann, 1)[0]) || !bytes.Equal(r.original(got, 2), raw) {
				t.Errorf("the ticket: %s", got)
			}
		}
		r.take(raw, "")
		if r.setAside(); r.holdsSetAside(m, raw) {
			t.Error("the copy is left")
		}

		for range 35 { // more than the limit of an hour
			r.take(news(), "")
		}
		r.count(ann, 36)
		senders := must[*protocol.AcceptedSendersOK](r, "accepted_senders", protocol.Page{}).Senders
		if len(senders) != 1 || senders[0].Email != ann {
			t.Fatalf("%+v", senders)
		}
		must[any](r, "remove_accepted_senders", protocol.OfIDs{IDs: []string{senders[0].ID}})
		r.take(news(), "")
		r.setAside("rate_limited")
	})
}

func TestASupervisorNamesAMissingSender(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for n, tt := range []struct{ raw, text string }{
			{"Subject: Boots\n\nCall me on 555 0100", "Call me on 555 0100"},
			{"From: nobody\nSubject: Boots\n\nCall me", "Call me"},
			{"\x00\x01 no e-mail", "cannot be read"},
		} {
			r.take([]byte(tt.raw), "")
			m := must[*protocol.SetAsideOK](r, "set_aside_mails", protocol.FindSetAside{}).Mails[0]
			if _, err := r.run("accept_mail", protocol.AcceptMail{ID: m.ID}); err == nil || err.Details["field"] != "email" {
				t.Errorf("without an address: %v", err)
			}
			began := must[*protocol.OfConv](r, "accept_mail", protocol.AcceptMail{ID: m.ID, Email: ann}).Conv
			all := r.count(ann, n+1)
			if c := all[slices.IndexFunc(all, func(v *conv.View) bool { return convID(v) == began })]; !strings.Contains(c.Last.Text, tt.text) || string(r.original(began, 2)) != tt.raw {
				t.Errorf("%q: %v", tt.raw, c)
			}
		}
	})
}

func TestSetAsideEmailIsPersonalData(t *testing.T) {
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		c, address := r.begin()
		raws := [][]byte{
			r.mail("ben@example.org", "help@shop.example", "Sale", "Precedence: bulk"),
			r.mail("cy@example.org", "help@shop.example", "Sale", "Precedence: bulk"),
			r.mail(ann, "help@shop.example", "Sale", "Precedence: bulk"),
			r.mail("deputy@example.org", address, "Ann is away", "Auto-Submitted: auto-replied"),
		}
		for _, raw := range raws {
			r.take(raw, "")
		}
		mails := r.setAside("automatic", "list", "list", "list")
		slices.Reverse(mails)
		kept := func(when, want string) {
			t.Helper()
			got := ""
			for n, m := range mails {
				if r.holdsSetAside(m, raws[n]) {
					got += fmt.Sprint(n)
				}
			}
			if listed := must[*protocol.SetAsideOK](r, "set_aside_mails", protocol.FindSetAside{}).Mails; got != want || len(listed) != len(want) {
				t.Errorf("%s, the files %q and %d entries are left, want %q", when, got, len(listed), want)
			}
		}
		customer := id.Format(id.Contact, id.FromBytes(c.Contact))
		r.node.Connect(gatewaytest.Sofia)
		data := must[*service.Download](r, "export_contact", protocol.ExportContact{Contact: customer, Format: "html"})
		if got := data.Data.(*protocol.CustomerData).SetAside; len(got) != 1 || got[0].ID != mails[2].ID || !bytes.Contains(data.Page, []byte("in no conversation")) {
			t.Errorf("the export has %+v", got)
		}
		must[any](r, "erase", protocol.Erase{Contact: customer})
		kept("after the customer was erased", "01")
		must[any](r, "erase_set_aside_mails", protocol.OfIDs{IDs: []string{mails[1].ID}})
		kept("after one was erased", "0")
		err := backend.EachEventOf(t.Context(), r.node, setaside.All, func(e *event.Event) bool {
			if text := fmt.Sprint(e.Body); strings.Contains(text, "Boots") != strings.Contains(text, "ben@") || strings.Contains(text, "example") != (e.Seq == 1) {
				t.Errorf("event %d: %s", e.Seq, text)
			}
			return true
		})
		if err != nil {
			t.Error(err)
		}
	})
}

func TestSetAsideEmailFollowsTheQueues(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		outsider := &service.Caller{Role: service.Supervisor, ID: id.ID{1: 90}}
		r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: &centre.Agent{
			Id: outsider.ID.Bytes(), Name: "Olga", Login: "olga", Role: centre.Role_SUPERVISOR, Access: "own_queues",
		}}})
		c, _ := r.begin()
		for range 3 {
			r.take(r.mail(ann, "help@shop.example", "Sale", "Precedence: bulk"), "")
		}
		all := r.setAside("list", "list", "list")
		page := must[*protocol.SetAsideOK](r, "set_aside_mails", protocol.FindSetAside{Limit: 2, Query: "BOOT"})
		if rest := must[*protocol.SetAsideOK](r, "set_aside_mails", protocol.FindSetAside{After: page.After}); !slices.Equal(append(page.Mails, rest.Mails...), all) || rest.After != "" {
			t.Errorf("the pages: %+v, %+v", page, rest)
		}
		must[any](r, "accept_mail", protocol.AcceptMail{ID: all[2].ID, Always: true})
		sender := must[*protocol.AcceptedSendersOK](r, "accepted_senders", protocol.Page{}).Senders[0]

		mails, _ := r.runAs(outsider, "set_aside_mails", protocol.Page{})
		senders, _ := r.runAs(outsider, "accepted_senders", protocol.Page{})
		if len(mails.(*protocol.SetAsideOK).Mails)+len(senders.(*protocol.AcceptedSendersOK).Senders) != 0 {
			t.Errorf("a supervisor of other queues sees %+v and %+v", mails, senders)
		}
		for command, body := range map[string]any{
			"set_aside_original": protocol.SetAsideOriginal{ID: all[0].ID}, "accept_mail": protocol.AcceptMail{ID: all[0].ID},
			"erase_set_aside_mails": protocol.OfIDs{IDs: []string{all[0].ID}}, "remove_accepted_senders": protocol.OfIDs{IDs: []string{sender.ID}},
			"original_mail": protocol.OfMessage{Conv: convID(c), Seq: 2},
		} {
			if _, err := r.runAs(outsider, command, body); err == nil || err.Code != protocol.NotFound {
				t.Errorf("%s: %v", command, err)
			}
		}
	})
}

// I18: the readers of a suspended e-mail are those of the queue for which it has arrived.
func TestSetAsideEmailStaysWithItsQueue(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		configure := func(c *cfg.Command) { r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c) }
		sales := &centre.Queue{Id: id.ID{1: 91}.Bytes(), Name: "Other sales", Pool: gatewaytest.Pool.Bytes()}
		configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: sales}})
		olga := &service.Caller{Role: service.Supervisor, ID: id.ID{1: 90}}
		r.node.Put(&centre.Agent{
			Id: olga.ID.Bytes(), Name: "Olga", Login: "olga", Role: centre.Role_SUPERVISOR, Access: "own_queues",
			Queues: []*centre.Member{{Queue: sales.Id, Rank: 1}},
		})
		r.take(r.mail(ann, "help@shop.example", "Before", "Precedence: bulk"), "")
		inbox := event.Clone(r.node.Config().Inbox(gatewaytest.Inbox))
		inbox.Queue = sales.Id
		configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		time.Sleep(time.Second)
		r.take(r.mail("ben@example.org", "help@shop.example", "After", "Precedence: bulk"), "")

		later := r.setAside("list", "list")[:1]
		mails, _ := r.runAs(olga, "set_aside_mails", protocol.Page{})
		if got := mails.(*protocol.SetAsideOK).Mails; !slices.Equal(got, later) {
			t.Errorf("a supervisor of the new queue sees %+v, want %+v", got, later)
		}
	})
}
