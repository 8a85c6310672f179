package hub

import (
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// If a view is newer than the received events, positions in the gap cannot be translated.
func TestPairsEndWhereAViewIsAhead(t *testing.T) {
	h := New(Options{Now: time.Now, Workers: 1})
	defer h.Close()
	p := &topic{}
	p.feed = &feed{hub: h, ref: id.Ref{Kind: id.Conversation, ID: id.ID{1: 1}}, to: p}
	p.mu.view = &conv.View{Seq: 5, Pub: 2}
	p.mu.pairs.add(5, 2)
	p.opened(&conv.View{Seq: 9, Pub: 4})
	if got, ok := p.mu.pairs.pubAt(8); ok {
		t.Errorf("the public number at 8 is said to be %d", got)
	}
}

// A client may know of an event before this node does: by the answer to its command, or from another gateway. The mark for it must
// not become one for the event before.
func TestPositionsBehindTheLastEventAreUnknown(t *testing.T) {
	p := &topic{}
	p.mu.view = &conv.View{Seq: 5, Pub: 2}
	p.mu.pairs.add(5, 2)
	if seq, ok := p.seqOf(2); seq != 5 || !ok {
		t.Errorf("seq of 2 is %d, %t", seq, ok)
	}
	if seq, ok := p.seqOf(3); ok {
		t.Errorf("seq of 3 is said to be %d", seq)
	}
	if pub, ok := p.pubOf(5); pub != 2 || !ok {
		t.Errorf("public number at 5 is %d, %t", pub, ok)
	}
	if pub, ok := p.pubOf(6); ok {
		t.Errorf("the public number at 6 is said to be %d", pub)
	}
}

// Marks that were told while the subscription was interrupted are in no push. Pages get the whole object, which has them.
func TestMarksThatWereMissedAreSent(t *testing.T) {
	h := New(Options{Now: time.Now, Workers: 1})
	defer h.Close()
	agent := id.ID{1: 4}
	view := func(seen uint64) *conv.View {
		return &conv.View{Seq: 5, Pub: 2, Marks: &conv.Marks{Of: map[string]*conv.Mark{agent.String(): {Delivered: 5, Seen: seen}}}}
	}
	for name, test := range map[string]struct {
		told, now uint64
		missed    bool
	}{"nothing new": {4, 4, false}, "read meanwhile": {4, 5, true}} {
		t.Run(name, func(t *testing.T) {
			e := &recorder{behind: make(chan *Follow, 1)}
			p := &topic{}
			p.feed = &feed{hub: h, ref: id.Ref{Kind: id.Conversation, ID: id.ID{1: 1}}, to: p}
			p.mu.view = view(3)
			p.mu.marks = map[string]marks{id.Format(id.Agent, agent): {agents: protocol.MarksPush{Delivered: 5, Seen: test.told}}}
			f := &Follow{topic: p, sub: e, Last: 2, Live: true}
			p.mu.follows = []*Follow{f}
			p.opened(view(test.now))
			if f.Stale != test.missed || len(e.behind) == 1 != test.missed {
				t.Errorf("stale %t and %d told to catch up, want %t", f.Stale, len(e.behind), test.missed)
			}
		})
	}
}
