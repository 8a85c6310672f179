package entityactor

import (
	"encoding/binary"
	"sync"

	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/msg/conv"
)

// numbersLow is the number of remaining numbers at which the next block is reserved.
const numbersLow = 32

// maxRisingShards is the largest number of shards with which numbers rise with time. Each conversation makes every shard skip half
// a number on average, so with more shards most conversations would need a block of their own.
const maxRisingShards = 20

// numbers assigns the public numbers (k × shards + shard). The entities of a shard share it.
type numbers struct {
	shard, shards uint64
	mu            struct {
		sync.Mutex
		next, end uint64 // k
	}
}

// rising returns the first k whose number is above the highest one, or 0 if numbers do not rise with time.
func (n *numbers) rising(highest *journal.HighestNumber) uint64 {
	if n.shards > maxRisingShards {
		return 0
	}
	return (highest.Load() + n.shards - n.shard) / n.shards
}

// take returns the next number. ok is false if the caller has to wait for another block, and low is true if one should be reserved.
// A caller that has waited before accepts a number that does not rise, because faster shards could overtake every new block.
func (n *numbers) take(highest *journal.HighestNumber, waited bool) (number uint64, low, ok bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	wanted := max(n.mu.next, n.rising(highest))
	k := wanted
	if k >= n.mu.end && waited {
		k = n.mu.next
	}
	if k >= n.mu.end {
		return 0, true, false
	}
	n.mu.next = k + 1
	number = k*n.shards + n.shard
	highest.Raise(number)
	return number, wanted+numbersLow >= n.mu.end, true
}

// NextNumbers returns the k at which the next block of numbers starts, given the first one that is not reserved.
func (l *Lease) NextNumbers(free uint64) uint64 {
	return max(free, l.numbers.rising(l.host.Journal.HighestNumber()))
}

// NumbersUsed records that an earlier leader of the shard may have used every k below end.
func (l *Lease) NumbersUsed(end uint64) {
	n := &l.numbers
	l.host.Journal.HighestNumber().Raise((end-1)*n.shards + n.shard)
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
