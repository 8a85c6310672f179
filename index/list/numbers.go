package list

import (
	"bytes"
	"encoding/binary"
	"sync"

	"parley/engine/id"
	"parley/index/store"
)

func compareIDs(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }

// dictionary assigns numbers to queues, agents, inboxes, topics and labels, because they are much shorter than ids. 0 is the zero ID.
type dictionary struct {
	mu sync.RWMutex
	of map[id.ID]uint32
	at []id.ID

	saved uint32 // the last number that is in the store; only the feed's goroutine uses it
}

func (d *dictionary) number(i id.ID) uint32 {
	if i.IsZero() {
		return 0
	}
	if n, ok := d.known(i); ok {
		return n
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if n, ok := d.of[i]; ok {
		return n
	}
	if d.of == nil {
		d.of, d.at = map[id.ID]uint32{}, make([]id.ID, 1)
	}
	n := uint32(len(d.at))
	d.of[i], d.at = n, append(d.at, i)
	return n
}

// known returns the number of an ID that occurs in a conversation.
func (d *dictionary) known(i id.ID) (uint32, bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	n, ok := d.of[i]
	return n, ok
}

func (d *dictionary) id(n uint32) id.ID {
	d.mu.RLock()
	defer d.mu.RUnlock()
	if int(n) < len(d.at) {
		return d.at[n]
	}
	return id.ID{}
}

func (d *dictionary) numbers(all []id.ID) (numbers []uint32) {
	for _, i := range all {
		numbers = append(numbers, d.number(i))
	}
	return numbers
}

// load reads the numbers that postings use.
func (d *dictionary) load(s *store.Store) error {
	for e, err := range s.Prefix([]byte{keyNumber}) {
		if err != nil {
			return err
		}
		d.saved = d.number(id.FromBytes(e.Value))
	}
	return nil
}

// save adds the numbers after saved to a batch, and returns the last one.
func (d *dictionary) save(b *store.Batch) (last uint32) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	for last = d.saved; int(last)+1 < len(d.at); last++ {
		b.Set(binary.BigEndian.AppendUint32([]byte{keyNumber}, last+1), d.at[last+1][:])
	}
	return last
}
