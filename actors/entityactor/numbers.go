package entityactor

import (
	"encoding/binary"
	"sync"

	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/msg/conv"
)

// numbersLow is the number of remaining numbers at which the next block is reserved.
const numbersLow = 16

// numbers assigns the public numbers (k × shards + shard). The entities of a shard share it.
type numbers struct {
	shard, shards uint16
	mu            struct {
		sync.Mutex
		next, end uint64 // k
	}
}

// take returns the next number. ok is false if the block is used up, and low is true if another block should be reserved.
func (n *numbers) take() (number uint64, low, ok bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.mu.next >= n.mu.end {
		return 0, true, false
	}
	k := n.mu.next
	n.mu.next++
	return k*uint64(n.shards) + uint64(n.shard), n.mu.end-n.mu.next < numbersLow, true
}

// AddNumbers adds a block of numbers that was reserved in the log.
func (l *Lease) AddNumbers(first, end uint64) {
	n := &l.numbers
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.mu.next >= n.mu.end {
		n.mu.next = first
	}
	n.mu.end = end
}

func NumberKey(number uint64) []byte { return binary.BigEndian.AppendUint64(nil, number) }

// numbered adds the row that maps the entity's number to the entity. It is written with the entity's first batch.
func numbered(machine entity.Machine, b *journal.Batch) {
	if b.Version > 0 || len(b.Events) == 0 {
		return
	}
	if m, ok := machine.(interface{ View() *conv.View }); ok {
		b.Rows = append(b.Rows, journal.Row{Sub: journal.SubNumbers, Rest: NumberKey(m.View().Number)})
	}
}
