package report

import (
	"cmp"
	"encoding/binary"
	"maps"
	"math"
	"slices"
	"time"

	"parley/engine/report"
	"parley/index/store"
)

const (
	dayMS = int64(24 * time.Hour / time.Millisecond)
	// tailFacts is the size at which a tail is sealed. Each write replaces the tail of its day.
	tailFacts = 48
	// blockFacts is the size of a full block. Sealing replaces the last block of the day unless that is full.
	blockFacts = 2048
)

// day identifies the facts of one kind on one day in UTC. Its block number 0 is the tail, which takes new facts.
// The others are sealed, and have a key for each column. No fact is in two blocks, but their times can overlap.
type day struct {
	kind report.Kind
	n    int64 // since 1970
}

func dayOf(kind report.Kind, at int64) day { return day{kind, max(at, 0) / dayMS} }

func dayOfKey(blockKey []byte) day {
	return day{report.Kind(blockKey[kindKeyBytes-1]), int64(binary.BigEndian.Uint64(blockKey[kindKeyBytes:]))}
}

// compare orders days as their keys are ordered.
func (d day) compare(other day) int {
	return cmp.Or(cmp.Compare(d.kind, other.kind), cmp.Compare(d.n, other.n))
}

// key returns the prefix of the day's blocks.
func (d day) key(shard uint16) []byte {
	return binary.BigEndian.AppendUint64(store.Key(keyBlock, shard, byte(d.kind)), uint64(d.n))
}

func (d day) blockKey(shard uint16, n int) []byte {
	return binary.BigEndian.AppendUint32(d.key(shard), uint32(n))
}

// columnKey returns the key of a column of a sealed block. That column of the next block follows it in the store.
func columnKey(blockKey []byte, col int) []byte {
	key := append(make([]byte, 0, len(blockKey)+1), keyColumn)
	key = append(key, blockKey[1:kindKeyBytes]...)
	return append(append(key, byte(col)), blockKey[kindKeyBytes:]...)
}

// kindKeyBytes is the length of a block's key up to its kind.
const kindKeyBytes = 1 + 2 + 1

func isTail(blockKey []byte) bool { return binary.BigEndian.Uint32(blockKey[len(blockKey)-4:]) == 0 }

// A tail begins with the time of the newest sealed fact of its day. A later fact replaces no sealed one.
const tailHeaderBytes = 8

func encodeTail(sealedUntil int64, facts []report.Fact) []byte {
	header := binary.BigEndian.AppendUint64(make([]byte, 0, 64+20*len(facts)), uint64(sealedUntil))
	return report.AppendBlock(header, facts)
}

// decodeTail makes b a view of a stored tail. Errors: report.ErrBlock.
func decodeTail(b *report.Block, data []byte) (sealedUntil int64, err error) {
	if len(data) < tailHeaderBytes {
		return 0, report.ErrBlock
	}
	return int64(binary.BigEndian.Uint64(data)), b.Read(data[tailHeaderBytes:])
}

// putSealed writes a block. A column that it does not need any more stays, and is never read.
func putSealed(b *store.Batch, key []byte, facts []report.Fact) *sealedBlock {
	head, columns := report.EncodeBlock(facts)
	b.Set(key, head)
	for col, data := range columns {
		if data != nil {
			b.Set(columnKey(key, col), data)
		}
	}
	return &sealedBlock{key: key, head: head}
}

// dayWriter adds facts to the blocks of a day.
type dayWriter struct {
	day
	store  *store.Sharded
	shard  uint16
	stored dayBlocks // as they are before put, and after it

	tail        []report.Fact
	sealedUntil int64
	sealed      []*report.Block       // read when they are needed
	changed     map[int][]report.Fact // by the index in sealed
}

// read finds the stored blocks, in the cache if that covers the day. Errors: those of the store.
func (w *dayWriter) read(recent *recentBlocks) (err error) {
	end := day{w.kind, w.n + 1}
	days := recent.between(w.day, end)
	if w.n < recent.firstDay {
		days, err = readDays(w.store, w.shard, w.day, end)
	}
	if len(days) > 0 {
		w.stored = *days[0].dayBlocks
	}
	return err
}

// put writes facts, of which later ones replace earlier ones. Errors: those of the store, and report.ErrBlock.
func (w *dayWriter) put(b *store.Batch, facts []report.Fact) error {
	if err := w.readTail(); err != nil {
		return err
	}
	isLate := slices.ContainsFunc(facts, func(f report.Fact) bool { return f.At() <= w.sealedUntil })
	if isLate || len(w.tail)+len(facts) >= tailFacts {
		w.readSealed()
	}
	for _, f := range facts {
		if f.At() > w.sealedUntil || !w.replaceSealed(f) {
			w.tail = append(w.tail, f)
		}
	}
	w.tail = latest(w.tail)
	if len(w.tail) >= tailFacts {
		w.seal()
	}
	for _, block := range w.sealed {
		if block.Err() != nil {
			return block.Err()
		}
	}
	w.putChanged(b)
	w.stored.tail = encodeTail(w.sealedUntil, w.tail)
	b.Set(w.blockKey(w.shard, 0), w.stored.tail)
	return nil
}

func (w *dayWriter) putChanged(b *store.Batch) {
	if len(w.changed) == 0 {
		return
	}
	sealed := slices.Clone(w.stored.sealed) // queries may be reading the original
	for _, n := range slices.Sorted(maps.Keys(w.changed)) {
		if n == len(sealed) {
			sealed = append(sealed, nil)
		}
		sealed[n] = putSealed(b, w.blockKey(w.shard, n+1), w.changed[n])
	}
	w.stored.sealed = sealed
}

func (w *dayWriter) readTail() (err error) {
	w.sealedUntil = math.MinInt64
	if w.stored.tail == nil {
		return nil
	}
	var tail report.Block
	w.sealedUntil, err = decodeTail(&tail, w.stored.tail)
	if err == nil {
		w.tail = tail.AppendFacts(w.tail)
	}
	return err
}

func (w *dayWriter) readSealed() {
	w.changed = map[int][]report.Fact{}
	for _, stored := range w.stored.sealed {
		block := &report.Block{}
		block.ReadHead(stored.head, func(col int) ([]byte, error) { return stored.column(col, w.store.Get) })
		w.sealed = append(w.sealed, block)
	}
}

// change returns the facts of a sealed block, which will be written again.
func (w *dayWriter) change(n int) []report.Fact {
	if w.changed[n] == nil {
		room := make([]report.Fact, 0, w.sealed[n].Len()+len(w.tail)) // seal appends the tail
		w.changed[n] = w.sealed[n].AppendFacts(room)
	}
	return w.changed[n]
}

// replaceSealed reports whether the fact has replaced a sealed one.
func (w *dayWriter) replaceSealed(f report.Fact) bool {
	for n, block := range w.sealed {
		row, found := block.Find(f)
		if found {
			w.change(n)[row] = f
			return true
		}
	}
	return false
}

// seal moves the tail into the last block, and into new ones when that is full.
func (w *dayWriter) seal() {
	w.sealedUntil = max(w.sealedUntil, w.tail[len(w.tail)-1].At())
	n, facts := len(w.sealed), w.tail
	if n > 0 && w.sealed[n-1].Len() < blockFacts {
		n--
		facts = append(w.change(n), facts...)
		slices.SortFunc(facts, report.CompareFacts)
	}
	for part := range slices.Chunk(facts, blockFacts) {
		w.changed[n] = part
		n++
	}
	w.tail = nil
}

// latest sorts facts, and keeps the last of those that are equal.
func latest(facts []report.Fact) []report.Fact {
	slices.SortStableFunc(facts, report.CompareFacts)
	kept := facts[:0]
	for n, f := range facts {
		if n+1 == len(facts) || report.CompareFacts(f, facts[n+1]) != 0 {
			kept = append(kept, f)
		}
	}
	return kept
}
