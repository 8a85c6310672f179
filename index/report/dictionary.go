package report

import (
	"encoding/binary"
	"sync/atomic"

	"parley/engine/report"
	"parley/index/store"
)

// dictionary has the codes of all shards. Only the feed's goroutine changes it.
type dictionary struct {
	*report.Encoder
	stored [report.Dimensions]int // the number of values of each dimension in the store

	// published has all codes of the store. A query loads it after it has taken its view of the store.
	published atomic.Pointer[report.Dictionary]
}

var dictionaryPrefix = store.Key(keyDictionary, 0)

func (d *dictionary) read(s *store.Sharded) error {
	d.Encoder = report.NewEncoder()
	for e, err := range s.Prefix(dictionaryPrefix) {
		if err != nil {
			return err
		}
		d.Code(int(e.Key[len(dictionaryPrefix)]), e.Value)
	}
	d.published.Store(new(d.Dictionary))
	d.committed()
	return nil
}

// put adds the new values to a batch that may use their codes.
func (d *dictionary) put(b *store.Batch) {
	for dim, values := range d.Values {
		for code := d.stored[dim]; code < len(values); code++ {
			key := store.Key(keyDictionary, 0, byte(dim))
			b.Set(binary.BigEndian.AppendUint32(key, uint32(code)), []byte(values[code]))
		}
	}
	d.published.Store(new(d.Dictionary))
}

// committed notes that the store has all values.
func (d *dictionary) committed() {
	for dim, values := range d.Values {
		d.stored[dim] = len(values)
	}
}
