package conversation_test

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

var erase = &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{}}}

// An open conversation ends before it is erased. Nobody reads it afterwards, and nothing brings it back.
func TestT34AnErasedConversationIsGoneForGood(t *testing.T) {
	for _, style := range []centre.Style{centre.Style_LIVE, centre.Style_MESSAGING} {
		k := opened(t, style)
		k.version = 2
		if _, err := k.try(event.Agent(sue), erase); !errors.Is(err, entity.ErrClusterVersion) {
			t.Errorf("before the upgrade is complete: %v", err)
		}
		k.version = 3
		for _, by := range []event.Author{event.Agent(ana), customer} {
			if _, err := k.try(by, erase); !errors.Is(err, entity.ErrForbidden) {
				t.Errorf("%v erases: %v", by, err)
			}
		}
		k.do(event.Agent(sue), erase)
		k.expect(t, []string{"Closed", "Deleted", "Erased"}, []string{"agent.Release ENDED", "Ended to contact", "entity.Erase to erasure", "Record to erasures"})
		k.is(t, conv.Status_CLOSED, conv.Route_IDLE, id.ID{})
		k.do(event.Agent(sue), erase)
		k.expect(t, nil, nil)
		if conversation.SeenBy(k.s.View(), k.cfg, sue) {
			t.Error("a supervisor still reads it")
		}
		for _, cmd := range []*conv.Command{restore, note("Why?")} {
			if _, err := k.try(event.Agent(sue), cmd); !errors.Is(err, entity.ErrUnknownEntity) {
				t.Errorf("%v: %v", cmd, err)
			}
		}
		from := event.Entity(id.Ref{Kind: id.Contact, ID: contact})
		k.do(from, setContact(name("signed in")))
		k.expect(t, nil, nil)
	}
}

// When a deleted conversation cannot be restored any more, it is erased, unless it was restored before.
func TestT34ADeletedConversationIsErasedAfter30Days(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.do(event.Agent(sue), remove)
	k.advance(10 * 24 * time.Hour)
	k.do(event.Agent(sue), restore)
	k.advance(100 * 24 * time.Hour)
	k.expect(t, nil, nil)
	k.do(event.Agent(sue), remove)
	k.advance(30*24*time.Hour - time.Second)
	k.expect(t, nil, nil)
	k.advance(time.Second)
	k.expect(t, []string{"Erased"}, []string{"entity.Erase to erasure", "Record to erasures"})
	if !k.s.Wake().IsZero() {
		t.Error("an erased conversation has a deadline")
	}
}

// Tombstones lead to the state of an erased conversation. Neither these nor that state contain anything that people wrote.
func TestTombstonesLeadToTheSameState(t *testing.T) {
	k := everyKind(t)
	ty, replayed := conversation.Type(), conversation.New()
	if len(texts(k.log[0].Body.(*conv.Event))) < 50 {
		t.Fatal("the events have no texts: this test proves nothing")
	}
	for _, e := range k.log {
		body := proto.CloneOf(e.Body.(*conv.Event))
		ty.Redact(body)
		const code = `reason:"muted"` // of a request for a rating
		rest := proto.CloneOf(body)
		if rest.GetPosted() != nil {
			rest.GetPosted().Tool = nil // it has a name from the configuration, and a code
		}
		if got := texts(rest); got != "" && got != code {
			t.Errorf("event %d still has %s", e.Seq, got)
		}
		stone := *e
		stone.Body, stone.Erased = body, "on request"
		data, err := event.Encode(&stone)
		if err != nil {
			t.Fatal(err)
		}
		read, err := event.Decode(data, ty.Event)
		if err != nil || read.Kind != e.Kind || read.By != e.By || read.Erased == "" {
			t.Fatalf("event %d came back as %+v: %v", e.Seq, read, err)
		}
		replayed.Evolve(&read)
	}
	if d := conversation.Differ(k.s, replayed); d != "" {
		t.Error(d)
	}
	var head conv.State
	if err := head.UnmarshalVT(k.s.Head()); err != nil {
		t.Fatal(err)
	}
	if got := texts(&head); got != "" {
		t.Errorf("the state still has %s", got)
	}
}

var quoted = regexp.MustCompile(`\w+:\s?"[^"]*"`)

// texts returns the fields of a message that contain text, but identifiers, the language and names that administrators chose, such as the skill German.
func texts(m proto.Message) string {
	var out []string
	for _, field := range quoted.FindAllString(fmt.Sprint(m), -1) {
		name, value, _ := strings.Cut(field, ":")
		readable := regexp.MustCompile(`^\s?"[ -~]*"$`).MatchString(value) && !strings.Contains(value, `\`)
		if readable && name != "topic" && name != "language" && name != "via" && name != "code" && name != "why" && name != "when" && name != "doubt" && value != `"German"` {
			out = append(out, field)
		}
	}
	return strings.Join(out, " ")
}

func eraseFor(why conv.EraseWhy) *conv.Command {
	return &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{Why: why}}}
}

// The card that has a conversation erases it. One that has handed it over does not.
func TestT35OnlyItsOwnContactErasesAConversation(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	if _, err := k.try(event.Entity(id.Ref{Kind: id.Contact, ID: name("former")}), eraseFor(conv.EraseWhy_WITH_CUSTOMER)); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("another contact erases: %v", err)
	}
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), eraseFor(conv.EraseWhy_WITH_CUSTOMER))
	k.expect(t, []string{"Closed", "Deleted", "Erased"}, []string{"agent.Release ENDED", "Ended to contact", "entity.Erase to erasure"})
}

// The conversation checks the period itself, because the list that has found it may be old.
func TestT36OnlyAfterTheRetentionPeriod(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	inbox := k.cfg.Inbox(id.FromBytes(k.s.View().Inbox))
	refused := func(when string) {
		t.Helper()
		if _, err := k.try(event.System, eraseFor(conv.EraseWhy_RETENTION)); !errors.Is(err, entity.ErrForbidden) {
			t.Errorf("%s: %v", when, err)
		}
	}
	inbox.RetentionDays = 1
	refused("while it is open")
	k.do(customer, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
	k.advance(24*time.Hour - time.Second)
	refused("a second before")
	k.advance(time.Second)
	inbox.RetentionDays = 0
	refused("without a period")
	inbox.RetentionDays = 1
	k.do(event.System, eraseFor(conv.EraseWhy_RETENTION))
	k.expect(t, []string{"Deleted", "Erased"}, []string{"entity.Erase to erasure"})
}
