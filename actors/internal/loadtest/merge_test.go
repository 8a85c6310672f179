package loadtest_test

import (
	"bytes"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
)

const (
	duplicateChats = 4
	mergers        = 3 // enough for a ring
)

// duplicate is a conversation that supervisors merge and separate while its customer writes.
type duplicate struct {
	*customer
	texts []string // acknowledged
}

// startMerging begins the duplicates, which have two records, and the people who work on them.
func (s *loadRound) startMerging(working *sync.WaitGroup) {
	lead := threenodes.Named("supervisor")
	s.Nodes[0].Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutAgent{
		PutAgent: &centre.Agent{Id: lead.Bytes(), Name: "Lead", Login: "lead", Role: centre.Role_ADMINISTRATOR},
	}})
	inbox := &centre.Inbox{
		Id: threenodes.Named("messages").Bytes(), Name: "messages", Anonymous: true,
		Style: centre.Style_MESSAGING, Queue: threenodes.Queue.ID.Bytes(),
	}
	s.Nodes[0].Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
	pass(time.Second) // every node has the configuration
	var begun [][]byte
	for i := range duplicateChats {
		c := newCustomer(s, customers+i/2)
		c.name = fmt.Sprint("twin", i)
		start := s.StartCommand(c.at, c.name+" begins")
		start.GetStart().Inbox, start.GetStart().Beside = inbox.Id, slices.Clone(begun)
		reply := s.Nodes[0].Must(threenodes.ContactRef(c.at), c.who, start).(*ctc.Reply)
		begun = append(begun, reply.Conversation)
		c.where = id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.Conversation)}
		s.duplicates = append(s.duplicates, &duplicate{customer: c})
	}
	for _, d := range s.duplicates {
		working.Go(d.write)
	}
	for i := range mergers {
		c := newClient(s, "merger", i, event.Agent(lead))
		working.Go(c.mergeAndUndo)
	}
}

// nextTurn waits for a time that all clients share, so that their commands cross. It reports
// whether the round goes on.
func (c *client) nextTurn() bool {
	const turn = 3 * time.Second
	select {
	case <-c.done:
		return false
	case <-time.After(time.Until(time.Now().Truncate(turn).Add(turn))):
		return true
	}
}

func (d *duplicate) write() {
	for d.nextTurn() {
		d.recorder.at(d.loadRound, d.where, d.dice)
		text := fmt.Sprintf("%s line %d", d.name, len(d.texts))
		if a := d.insist(d.where, post(text)); a.Refusal != nil {
			d.T.Errorf("%s refused: %v", text, a.Refusal)
		}
		d.texts = append(d.texts, text)
	}
}

// mergeAndUndo does not repeat a command whose outcome is unknown, and many are refused.
func (c *client) mergeAndUndo() {
	for c.nextTurn() {
		pair := c.dice.Perm(duplicateChats)
		source, target := c.duplicates[pair[0]].where, c.duplicates[pair[1]].where
		cmd := &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: target.ID.Bytes()}}}
		if v, _ := c.view(source).(*conv.View); len(v.GetMergedInto()) > 0 {
			cmd.Body = &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}
		}
		c.ask(source, c.key(), cmd)
	}
}

// checkMerges checks that both sides and the card agree on each merge, and that there is no cycle.
// checkDesk finds a slot that was not freed.
func (s *loadRound) checkMerges() {
	views := map[string]*conv.View{}
	for _, d := range s.duplicates {
		views[string(d.where.ID[:])] = s.Nodes[0].Conversation(d.where)
	}
	for _, d := range s.duplicates {
		v := views[string(d.where.ID[:])]
		merged := len(v.MergedInto) > 0
		if merged != (v.Status == conv.Status_CLOSED) || merged != (v.Merging != nil) {
			s.T.Errorf("%s is half merged: %v", d.name, v)
		}
		for _, other := range views {
			listed := slices.ContainsFunc(other.Merged, func(m *conv.MergeSource) bool {
				return bytes.Equal(m.Conversation, v.Id)
			})
			if listed != bytes.Equal(v.MergedInto, other.Id) {
				s.T.Errorf("%s and #%d disagree on their merge", d.name, other.Number)
			}
		}
		end := v
		for range duplicateChats {
			end = views[string(end.GetMergedInto())]
		}
		if end != nil {
			s.T.Errorf("%s is merged in a cycle", d.name)
		}
		for _, line := range d.view(threenodes.ContactRef(d.at)).(*ctc.View).Conversations {
			if bytes.Equal(line.Conversation, v.Id) && line.Ended != merged {
				s.T.Errorf("%s: the card has %v", d.name, line)
			}
		}
	}
	s.checkRelayed()
}

// checkRelayed checks that each acknowledged message has exactly one original in the duplicates (I1, I2),
// and that the other record cannot read it.
func (s *loadRound) checkRelayed() {
	times, readBy := map[string]int{}, map[string]id.ID{}
	for _, d := range s.duplicates {
		for _, e := range s.history(s.Nodes[0], d.where) {
			body := e.Body.(*conv.Event)
			if p := body.GetPosted(); p != nil {
				if !p.MergedFrom.GetKept() { // otherwise it is a copy or a reference
					times[p.Text]++
				}
				if e.Pub > 0 {
					readBy[p.Text] = d.who.ID
				}
			}
			switch {
			case body.GetMerged().GetSource() != nil:
				s.seen["merged"]++
			case body.GetUnmerged().GetSource() != nil:
				s.seen["merge undone"]++
			case body.GetMergeFailed() != nil:
				s.seen["merge refused"]++
			case len(body.GetPosted().GetMergedFrom().GetPath()) > 1:
				s.seen["relayed along a chain"]++
			}
		}
	}
	for _, d := range s.duplicates {
		for _, text := range d.texts {
			if times[text] != 1 {
				s.T.Errorf("%q is stored %d times (I1, I2)", text, times[text])
			}
			if reader, public := readBy[text]; public && reader != d.who.ID {
				s.T.Errorf("another record reads %q", text)
			}
		}
	}
}

// mergeOutcomes are what checkRelayed counts.
var mergeOutcomes = []string{"merged", "merge undone", "merge refused", "relayed along a chain"}
