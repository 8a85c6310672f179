package hub

import (
	"sort"

	"parley/engine/id"
)

// maxPairs is the number of recent public events whose seq a topic remembers, at 16 bytes each. Marks usually refer to the newest
// events.
const maxPairs = 64

// pair holds both numbers of a public event.
type pair struct{ seq, pub uint64 }

// pairs are the newest public events in ascending order without gaps.
type pairs []pair

func (p *pairs) add(seq, pub uint64) {
	if n := len(*p); n > 0 && (*p)[n-1].pub+1 != pub {
		*p = nil
	}
	if len(*p) == maxPairs {
		*p = append((*p)[:0], (*p)[maxPairs/2:]...)
	}
	*p = append(*p, pair{seq, pub})
}

func (p pairs) seq(pub uint64) (uint64, bool) {
	if len(p) == 0 || pub < p[0].pub || pub > p[len(p)-1].pub {
		return 0, false
	}
	return p[pub-p[0].pub].seq, true
}

// pubAt returns the last public number up to seq.
func (p pairs) pubAt(seq uint64) (uint64, bool) {
	if len(p) == 0 || seq < p[0].seq {
		return 0, false
	}
	i := sort.Search(len(p), func(i int) bool { return p[i].seq > seq })
	return p[i-1].pub, true
}

// RecentSeq is Follow.Seq for a conversation that any session follows.
func (h *Hub) RecentSeq(conversation id.ID, pub uint64) (seq uint64, known bool) {
	h.mu.Lock()
	t := h.mu.topics[conversation]
	h.mu.Unlock()
	if t == nil {
		return 0, false
	}
	return t.seqOf(pub)
}

// seqOf returns the seq of a public number. Neither seqOf nor pubOf knows numbers after the last event that was sent, although the
// client may have received a later number from another gateway or in the answer to a command.
func (t *topic) seqOf(pub uint64) (uint64, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if pub == 0 || t.mu.view == nil {
		return 0, pub == 0
	}
	return t.mu.pairs.seq(pub)
}

func (t *topic) pubOf(seq uint64) (uint64, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case seq == 0 || t.mu.view == nil || seq > t.mu.view.Seq:
		return 0, seq == 0
	case seq == t.mu.view.Seq:
		return t.mu.view.Pub, true
	}
	return t.mu.pairs.pubAt(seq)
}
