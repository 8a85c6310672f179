package session_test

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// A second window of a new customer sees the conversation that is started in the first one, however long both have been open.
func TestAnotherWindowSeesTheFirstConversation(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		first, _ := r.customer(1)
		second, _ := r.customer(1)
		synctest.Sleep(15 * time.Second)
		begin := time.Now()
		ok, _ := first.start("Hello")
		second.until(func(g got) bool { return g.Conv == ok.Conv && g.Seq == 2 })
		if took := time.Since(begin); took > time.Second {
			t.Errorf("it took %v", took)
		}
		gapless(t, seqs(second.events, ok.Conv), 1, 2)
	})
}

// This also works if the first window is connected to another node.
func TestAWindowSeesAConversationBegunElsewhere(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, hello := r.customer(1)
		contact, err := id.Parse(id.Contact, hello.Self.ID)
		if err != nil {
			t.Fatal(err)
		}
		synctest.Sleep(15 * time.Second)
		begin := time.Now()
		r.backend.Begin(contact, "", "Hello")
		c.until(func(g got) bool { return g.Seq == 2 })
		if took := time.Since(begin); took > 200*time.Millisecond {
			t.Errorf("it took %v", took)
		}
	})
}

// Events of a conversation arrive after the answer to the command that started it, however early the hub receives them.
func TestNothingOvertakesTheAnswerOfWhoBegins(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		r.backend.DelayAnswers(100 * time.Millisecond)
		defer func() {
			r.backend.DelayAnswers(0)
			synctest.Sleep(time.Second)
		}()
		ok, _ := c.start("Hello")
		must[protocol.Empty](c, "end", protocol.OfConv{Conv: ok.Conv})
		moved := must[protocol.SendOK](c, "send", protocol.Send{Conv: ok.Conv, Text: "Still there?"}).Moved
		if moved == nil {
			t.Fatal("it did not move")
		}
		if early := seqs(c.events, moved.Conv); len(early) > 0 {
			t.Errorf("before the answer: %v", early)
		}
		c.until(func(g got) bool { return g.Conv == moved.Conv && g.Seq == 2 })
		gapless(t, seqs(c.events, moved.Conv), 1, 2)
	})
}
