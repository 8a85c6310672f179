package contact_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

func signIn(browser, token string, valid time.Duration) *ctc.Command {
	return &ctc.Command{Body: &ctc.Command_SignIn{SignIn: &ctc.SignIn{
		Browser: name(browser).Bytes(), Token: []byte(token), TokenUntil: began.Add(valid).UnixMilli(), ValidMs: time.Hour.Milliseconds(), Name: "Cyrus", Email: "cy@example.org",
	}}}
}

func joinTo(c id.ID) *ctc.Command {
	return &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: c.Bytes()}}}
}

func takeOver(from, talk string) *ctc.Command {
	return &ctc.Command{Body: &ctc.Command_TakeOver{TakeOver: &ctc.TakeOver{
		From: name(from).Bytes(), Name: "Someone", Conversations: []*ctc.Line{{Conversation: name(talk).Bytes(), Inbox: desk.Bytes(), At: 1}},
		Labels: [][]byte{vip.Bytes()}, Attributes: []*centre.Value{{Key: "since", Value: &centre.Value_Text{Text: "2020-01-01"}}},
	}}}
}

// A token belongs to the browser that used it first, until it expires.
func TestATokenIsForOneBrowser(t *testing.T) {
	k := newCard(t)
	k.do(customer, signIn("phone", "t1", time.Minute))
	k.do(customer, signIn("phone", "t1", time.Minute))
	if _, err := k.try(customer, signIn("laptop", "t1", time.Minute)); !errors.Is(err, contact.ErrTokenUsed) {
		t.Fatalf("another browser: %v", err)
	}
	k.do(customer, signIn("laptop", "t2", time.Minute))
	v := k.s.View()
	if !v.Verified || !v.EmailProven || v.Name != "Cyrus" || len(v.Browsers) != 2 {
		t.Fatalf("%v", v)
	}
	k.do(customer, startIn(desk, "k1", func(c *ctc.Start) { c.Name = "Admin" }))
	if s := k.last[0].Body.(*conv.Command).GetStart(); s.Name != "Cyrus" || !s.Verified {
		t.Errorf("starts as %v", s)
	}
	for browser, want := range map[string]bool{"phone": true, "laptop": true, "desktop": false} {
		if contact.SignedIn(v, name(browser), k.now) != want || contact.SignedIn(v, name(browser), k.now.Add(2*time.Hour)) {
			t.Errorf("%s: not %v for an hour", browser, want)
		}
	}
	k.do(customer, signIn("phone", "t4", time.Minute))
	if _, err := k.try(customer, signIn("laptop", "t1", time.Minute)); !errors.Is(err, contact.ErrTokenUsed) {
		t.Errorf("an earlier token of another browser: %v", err)
	}
	for i := range 30 {
		k.do(customer, signIn("phone", string(rune('A'+i)), time.Minute))
	}
	if v := k.s.View(); len(v.Browsers) != 20 || !contact.SignedIn(v, name("laptop"), k.now) || !contact.SignedIn(v, name("phone"), k.now) {
		t.Errorf("many pages of one browser sign out another one: %v", v.Browsers)
	}
	if _, err := k.try(from(id.Contact, name("x")), signIn("phone", "t3", time.Minute)); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("somebody else signs in: %v", err)
	}
}

// The customer gets what the anonymous visitor had, once, and keeps what they have themselves.
func TestTheAnonymousHistoryJoinsTheCustomerOnce(t *testing.T) {
	visitor := newCard(t)
	visitor.do(customer, startIn(shop, "k1"))
	talk := visitor.last[0].Target.ID
	into := name("verified")
	out := visitor.do(customer, joinTo(into))
	hands := visitor.last[0]
	if out.Await == 0 || hands.Target != (id.Ref{Kind: id.Contact, ID: into}) || len(hands.Body.(*ctc.Command).GetTakeOver().Conversations) != 1 {
		t.Fatalf("%v", hands)
	}
	visitor.answered(hands, "", &ctc.Reply{Name: "Cyrus", Verified: true})
	if set := visitor.last[0]; set.Target.ID != talk || !set.Body.(*conv.Command).GetSetContact().Verified || id.FromBytes(set.Body.(*conv.Command).GetSetContact().Contact) != into {
		t.Fatalf("%v", set)
	}
	if _, err := visitor.try(customer, startIn(desk, "k2")); !errors.Is(err, contact.ErrSignedIn) {
		t.Errorf("the former secret still starts conversations: %v", err)
	}
	if _, err := visitor.try(customer, joinTo(name("third"))); !errors.Is(err, contact.ErrSignedIn) {
		t.Errorf("joins a second customer: %v", err)
	}
	if visitor.do(customer, joinTo(into)); len(visitor.wrote) != 0 || len(visitor.last) != 1 {
		t.Errorf("a repetition: %v", visitor.wrote)
	}

	k := newCard(t)
	k.do(customer, signIn("phone", "t1", time.Minute))
	for range 2 {
		k.do(from(id.Contact, name("a")), takeOver("a", "old talk"))
	}
	if v := k.s.View(); len(k.wrote) != 0 || v.Name != "Cyrus" || len(v.Conversations) != 1 || len(v.Labels) != 1 || len(v.Attributes) != 1 {
		t.Errorf("wrote %v, %v", k.wrote, v)
	}
	if _, err := k.try(from(id.Contact, name("b")), takeOver("a", "x")); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("handed over by another card: %v", err)
	}
	if _, err := k.try(customer, joinTo(name("b"))); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("a verified customer joins another: %v", err)
	}
}

// While the history joins the customer, a conversation does not know its new contact yet, and refuses the commands of the new card.
func TestAConversationThatRefusesANameStays(t *testing.T) {
	k := newCard(t)
	k.do(customer, signIn("phone", "t1", time.Minute))
	k.do(from(id.Contact, name("a")), takeOver("a", "old talk"))
	k.do(event.Agent(ana), updateCard("Zofia", ""))
	set := k.last[len(k.last)-1]
	if set.Body.(*conv.Command).GetSetContact().GetName() != "Zofia" {
		t.Fatalf("told %v", set)
	}
	k.answered(set, entity.ErrForbidden.Code, nil)
	if v := k.s.View(); len(k.wrote) != 0 || len(v.Conversations) != 1 {
		t.Errorf("wrote %v, has %v", k.wrote, v.Conversations)
	}
}

// The site's identifier stays over sign-ins, and is erased with the customer.
func TestTheCardHasTheSitesIdentifier(t *testing.T) {
	k := newCard(t)
	for _, token := range []string{"t1", "t2"} {
		c := signIn("phone", token, time.Minute)
		c.GetSignIn().SiteId = "u-1842"
		k.do(customer, c)
		if got := k.s.View().SiteId; got != "u-1842" {
			t.Fatalf("after %s: %q", token, got)
		}
	}
	k.do(event.System, &ctc.Command{Body: &ctc.Command_Erase{Erase: &ctc.Erase{At: began.UnixMilli()}}})
	if got := k.s.View().SiteId; got != "" {
		t.Errorf("after the erasure: %q", got)
	}
}
