package journal

import (
	"encoding/binary"

	"parley/engine/id"
)

// Ranges of the database, identified by the first byte of a key. They are part of the disk format; keys_test.go contains the
// expected keys.
const (
	rangeHard  = 'H' // term, vote, commit of a shard's group
	rangeLog   = 'L' // shard, index -> entry
	rangeNode  = 'N' // name -> value: node id, cluster id, format
	rangeRepl  = 'R' // state and replica id of this node's replica of a shard
	rangeState = 'S' // shard, sub-range, …: one span per shard, which is replaced by a snapshot
	rangeTrunc = 'T' // position up to which a shard's log was truncated
)

// Sub-ranges of the range S that only the journal uses. Those of entities are defined with Sub.
const (
	subApplied  Sub = 0x00 // applied index, its term, rolling hash; the key has no further part
	subMeta     Sub = 0x01 // kind, id -> version, highest effect seq, wake-up
	subEvents   Sub = 0x02 // kind, id, seq
	subEffects  Sub = 0x03 // kind, id, seq
	subWakes    Sub = 0x04 // due time first, then kind, id, so that reads start with the oldest
	subKeys     Sub = 0x05 // kind, id, sender, key
	subReceived Sub = 0x06 // kind, id, kind and id of the source, seq
	subPubs     Sub = 0x07 // kind, id, pub -> seq; only where the difference between the two changes
	subConf     Sub = 0x08 // the group's members; the key has no further part; missing while replica 1 is alone
	subFiles    Sub = 0x09 // kind, id, hash: attachments that events reference; no value
	subFeed     Sub = 0x0a // without further part -> floor of the feed; index -> entity, seqs of the events that the entry has written or erased
	subObjects  Sub = 0x0b // kind, id, hash -> the object that has the content of the attachment
	subLoose    Sub = 0x0c // kind, id, hash, name -> state and description of an object that no event references
	subCluster  Sub = 0x0e // name -> value, in shard 0 only: the cluster's key
)

const (
	shardPrefix = 3              // range, shard
	prefixLen   = 4              // range, shard, sub-range
	refLen      = 1 + 16         // kind, id
	entityLen   = prefixLen + 17 // up to and including the entity
)

func shardKey(r byte, shard uint16) []byte {
	return []byte{r, byte(shard >> 8), byte(shard)}
}

func logKey(shard uint16, index uint64) []byte {
	return binary.BigEndian.AppendUint64(shardKey(rangeLog, shard), index)
}

func nodeKey(name string) []byte { return append([]byte{rangeNode}, name...) }

func subKey(shard uint16, sub Sub) []byte { return appendSub(make([]byte, 0, 64), shard, sub) }

func appendSub(b []byte, shard uint16, sub Sub) []byte {
	return append(b, rangeState, byte(shard>>8), byte(shard), byte(sub))
}

func appendRef(b []byte, e id.Ref) []byte {
	b = append(b, byte(e.Kind))
	return append(b, e.ID[:]...)
}

func refOf(b []byte) id.Ref {
	return id.Ref{Kind: id.Kind(b[0]), ID: id.FromBytes(b[1:refLen])}
}

func entityKey(shard uint16, sub Sub, e id.Ref) []byte {
	return appendRef(subKey(shard, sub), e)
}

// entityKeys returns the entity's key in each of the sub-ranges.
func entityKeys(shard uint16, e id.Ref, subs ...Sub) [][]byte {
	keys := make([][]byte, len(subs))
	buf := make([]byte, len(subs)*entityLen)
	for n, sub := range subs {
		room := buf[n*entityLen:][:0:entityLen]
		keys[n] = appendRef(appendSub(room, shard, sub), e)
	}
	return keys
}

func seqKey(shard uint16, sub Sub, e id.Ref, seq uint64) []byte {
	return appendSeqKey(make([]byte, 0, entityLen+8), shard, sub, e, seq)
}

func appendSeqKey(b []byte, shard uint16, sub Sub, e id.Ref, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(appendRef(appendSub(b, shard, sub), e), seq)
}

func rowKey(shard uint16, e id.Ref, sub Sub, rest []byte) []byte {
	return appendRowKey(make([]byte, 0, entityLen+len(rest)), shard, e, sub, rest)
}

// appendRowKey appends the key of a row. Rows of numbers are searched without knowing the entity, so the entity is in their value.
func appendRowKey(b []byte, shard uint16, e id.Ref, sub Sub, rest []byte) []byte {
	if b = appendSub(b, shard, sub); sub != SubNumbers {
		b = appendRef(b, e)
	}
	return append(b, rest...)
}

func appendWakeKey(b []byte, shard uint16, dueMillis int64, e id.Ref) []byte {
	return appendRef(binary.BigEndian.AppendUint64(appendSub(b, shard, subWakes), uint64(dueMillis)), e)
}

// appendKeysKey appends the key of a ClientKey.
func appendKeysKey(b []byte, shard uint16, e id.Ref, sender, key id.ID) []byte {
	return append(append(appendRef(appendSub(b, shard, subKeys), e), sender[:]...), key[:]...)
}

func appendReceivedKey(b []byte, shard uint16, e, source id.Ref, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(appendRef(appendRef(appendSub(b, shard, subReceived), e), source), seq)
}

// after returns the first key after all keys with the prefix.
func after(prefix []byte) []byte {
	end := append([]byte(nil), prefix...)
	for i := len(end) - 1; i >= 0; i-- {
		end[i]++
		if end[i] != 0 {
			return end[:i+1]
		}
	}
	return nil
}
