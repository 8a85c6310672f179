package shardactor

import (
	"encoding/binary"

	"parley/cluster/journal"
)

// numberBlock is the size of the blocks in which numbers are reserved in the shard's log before they are used. Unused numbers of
// a block may be skipped.
const numberBlock = 64

// numberRow is the row of the shard's entity that contains the first k that is not reserved.
var numberRow = []byte("number")

// ReservedNumbers returns the row of a shard's entity that reserves every k below end. A shard reads it when it opens.
func ReservedNumbers(end uint64) journal.Row {
	return journal.Row{Sub: journal.SubRows, Rest: numberRow, Value: binary.AppendUvarint(nil, end)}
}

// loadNumbers returns the first free k from the rows of the shard's entity. The first number has k = 1.
func loadNumbers(rows []journal.Row) uint64 {
	for _, r := range rows {
		if r.Sub == journal.SubRows && string(r.Rest) == string(numberRow) {
			if k, n := binary.Uvarint(r.Value); n > 0 {
				return k
			}
		}
	}
	return 1
}

// reserveNumbers reserves the next block of numbers in the log, unless this is already in progress.
func (s *shardActor) reserveNumbers() {
	if s.reserving || !s.lease.opened.Load() {
		return
	}
	s.reserving = true
	first := s.lease.NextNumbers(s.nextK)
	end := first + numberBlock
	s.proposeOwn(&journal.Batch{Rows: []journal.Row{ReservedNumbers(end)}}, func(s *shardActor, ok bool) {
		s.reserving = false
		if !ok {
			s.after(retryOwn, (*shardActor).reserveNumbers)
			return
		}
		s.nextK = end
		s.lease.AddNumbers(first, end)
		for _, c := range s.starved {
			s.forward(c)
		}
		s.starved = nil
	})
}
