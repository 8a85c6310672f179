package session_test

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// framesAbout returns the frames about a conversation that arrive within a second of the bubble's time.
func (c *client) framesAbout(conv string) (told []string) {
	c.t.Helper()
	end := c.rig.key()
	time.AfterFunc(time.Second, func() { c.send(`{"id":9999,"cmd":"config","key":"` + end + `"}`) })
	c.until(func(g got) bool {
		if g.Conv == conv {
			told = append(told, g.Ev)
		}
		return g.Re == 9999
	})
	return told
}

// assign assigns a conversation to an agent and returns the seq of its last event.
func (r *rig) assign(c, agent id.ID) uint64 {
	r.t.Helper()
	r.backend.Connect(agent)
	r.backend.Assign(c, agent)
	return r.backend.Conversation(c).Seq
}

// An agent gets nothing about a reservation without an offer, because somebody else may get the conversation.
func TestAReservationAloneTellsNothing(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, cid := c.start("Hello")
		a, _ := r.agent(gatewaytest.Ana)
		reserve := &agt.Reserve{R: id.ID{1: 8}.Bytes(), Conversation: cid.Bytes(), N: 99, Queue: gatewaytest.Queue.Bytes(), Weight: 1} // after 99 assignments nobody waits any more
		r.backend.Do(event.Entity(id.Ref{Kind: id.Conversation, ID: cid}), id.Ref{Kind: id.Agent, ID: gatewaytest.Ana}, &agt.Command{Body: &agt.Command_Reserve{Reserve: reserve}})
		synctest.Wait()
		r.assign(cid, gatewaytest.Bo)
		r.backend.Write(cid, "for Bo")
		if told := a.framesAbout(ok.Conv); len(told) > 0 {
			t.Errorf("told %q", told)
		}
		r.assign(cid, gatewaytest.Ana)
		synctest.Wait()
		r.backend.Write(cid, "for Ana")
		if told := a.framesAbout(ok.Conv); len(told) != 2 || told[0] != "row" || told[1] != "message" {
			t.Errorf("told %q of what is theirs now", told)
		}
	})
}

// An agent was disconnected while somebody else got the conversation. The agent gets the events up to that, then the row, and
// no later message.
func TestACursorOfWhatSomebodyElseHas(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, cid := c.start("Hello")
		begun := r.assign(cid, gatewaytest.Ana)
		said := r.backend.Write(cid, "mine")
		taken := r.assign(cid, gatewaytest.Bo) // two events: Bo is asked, and gets it
		time.Sleep(time.Second)
		r.backend.Write(cid, "for Bo")
		for seq, want := range map[uint64]int{begun: 4, said: 3, taken: 0, taken + 1: 0} {
			a, _ := r.agent(gatewaytest.Ana, protocol.Cursor{Conv: ok.Conv, Seq: seq})
			r.backend.Write(cid, "more for Bo")
			if told := a.framesAbout(ok.Conv); len(told) != want {
				t.Errorf("from %d on told %q", seq, told)
			}
			for _, p := range a.pushes {
				if p.Ev == "row" && strings.Contains(string(p.Body), "for Bo") {
					t.Errorf("from %d on: %s", seq, p.Body)
				}
			}
			_ = a.ws.Close()
		}
	})
}

// Only the log before a cursor shows whose conversation it was at that time. It may have been reassigned long after that, and
// several times.
func TestACursorOfWhatWentFromHandToHand(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, cid := c.start("Hello")
		begun := r.assign(cid, gatewaytest.Ana)
		for range 250 { // more than one page of the log
			r.backend.Write(cid, "mine")
		}
		taken := r.assign(cid, gatewaytest.Bo) // two events: Bo is asked, and gets it
		time.Sleep(time.Second)
		for range 250 {
			r.backend.Write(cid, "for Bo")
		}
		again := r.assign(cid, gatewaytest.Adam)
		time.Sleep(time.Second)
		r.backend.Write(cid, "for Adam")
		for seq, want := range map[uint64]int{begun: 253, taken - 2: 3, taken: 0, taken + 1: 0, again - 2: 0, again: 0} {
			a, _ := r.agent(gatewaytest.Ana, protocol.Cursor{Conv: ok.Conv, Seq: seq})
			if told := a.framesAbout(ok.Conv); len(told) != want {
				t.Errorf("from %d on told %d events and rows, want %d", seq, len(told), want)
			}
			_ = a.ws.Close()
		}
	})
}

// catchingUp resumes a conversation of Ana at the cursor begun. The catch-up waits in its first page until the client reads.
func (r *rig) catchingUp() (a *client, cid id.ID, name string, begun uint64) {
	cid = r.backend.Begin(id.ID{1: 7}, "Kim", "Hello")
	name, begun = id.Format(id.Conversation, cid), r.assign(cid, gatewaytest.Ana)
	for range 250 { // more than one page of the log
		r.backend.Write(cid, "mine")
	}
	a, _ = r.agent(gatewaytest.Ana, protocol.Cursor{Conv: name, Seq: begun})
	synctest.Wait()
	return a, cid, name, begun
}

// An agent loses a conversation and gets it back while the session still reads its earlier events from the log.
func TestWorkThatReturnsDuringACatchUpStaysInOrder(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		a, cid, name, begun := r.catchingUp()
		taken := r.assign(cid, gatewaytest.Bo)
		time.Sleep(time.Second)
		r.assign(cid, gatewaytest.Ana)
		synctest.Wait()
		r.backend.Write(cid, "mine again")
		synctest.Wait()
		told := a.framesAbout(name)
		gapless(t, seqs(a.events, name), begun+1, taken)
		if told[len(told)-1] != "row" {
			t.Errorf("no row follows the events: %q", told)
		}
		next := r.backend.Write(cid, "and more")
		a.until(func(g got) bool { return g.Seq == next })
	})
}

// An agent opens a lost conversation while the session still reads its earlier events from the log.
func TestOpeningLostWorkEndsItsCatchUp(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		a, cid, name, _ := r.catchingUp()
		r.assign(cid, gatewaytest.Bo)
		synctest.Wait()
		a.send(`{"id":5,"cmd":"open","body":{"conv":"` + name + `"}}`)
		synctest.Wait()
		last := r.backend.Write(cid, "for Bo")
		synctest.Wait()
		a.framesAbout(name)
		if got := seqs(a.events, name); !slices.IsSorted(got) || !slices.Contains(got, last) {
			t.Errorf("events %v, want them in order up to %d", got, last)
		}
	})
}

// The log can show that an agent has lost a conversation before the gateway's subscriptions do.
func TestALossThatIsReadFromTheLogIsNotSentAgain(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		a, cid, name, begun := r.catchingUp()
		r.assign(r.backend.Begin(id.ID{1: 8}, "Lee", "Hello"), gatewaytest.Ana) // schedules a refresh of the agent's work
		synctest.Wait()
		r.backend.HoldPublications(true)
		taken := r.assign(cid, gatewaytest.Bo)
		a.framesAbout(name)
		r.backend.HoldPublications(false)
		a.framesAbout(name)
		gapless(t, seqs(a.events, name), begun+1, taken)
	})
}
