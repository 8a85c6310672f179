package report

import (
	"parley/engine/id"
	"parley/index/store"
)

// generationRows is the number of rows in each of the two generations of a rowCache.
// 5,000 agents have about 15,000 open conversations, and a row takes about 250 bytes.
const generationRows = 1 << 14

// rowKey identifies the row of a conversation or an agent.
type rowKey struct {
	kind   byte
	shard  uint16
	entity id.ID
}

func (k rowKey) bytes() []byte { return store.Key(k.kind, k.shard, k.entity[:]...) }

// rowCache has the rows that the writer has used last, because most events read the row of their entity.
// When the young generation is full, it replaces the old one. Only the feed's goroutine uses the cache.
type rowCache struct {
	young, old map[rowKey][]byte // no key is in both
}

// get returns the value of a row, or nil if it does not exist. Errors: those of the store.
func (c *rowCache) get(s *store.Sharded, key rowKey) (value []byte, err error) {
	value, found := c.young[key]
	if found {
		return value, nil
	}
	value, found = c.old[key]
	if !found {
		value, err = s.Get(key.bytes())
	}
	if err == nil {
		c.put(key, value)
	}
	return value, err
}

// set writes a row. The cache has to be cleared if the batch is not committed.
func (c *rowCache) set(b *store.Batch, key rowKey, value []byte) {
	b.Set(key.bytes(), value)
	c.put(key, value)
}

func (c *rowCache) put(key rowKey, value []byte) {
	if c.young == nil || len(c.young) >= generationRows {
		c.young, c.old = map[rowKey][]byte{}, c.young
	}
	delete(c.old, key) // the earlier value may have erased attributes
	c.young[key] = value
}

func (c *rowCache) clear() { *c = rowCache{} }
