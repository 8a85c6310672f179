package journal

import (
	"errors"
	"time"

	"parley/engine/event"
	"parley/engine/id"
)

// Sub is a sub-range of a shard's state, one byte in the key.
type Sub uint8

// Sub-ranges in which entities may store rows. The numbers are part of the disk format.
const (
	SubRows     Sub = 0x10 // rows of entities: a head row (empty rest), and one row per waiting conversation, reservation or object
	SubSessions Sub = 0x11 // rows that are read when a shard opens: connected sessions, agents' push subscriptions
	SubNumbers  Sub = 0x12 // number -> conversation, for the whole shard (kind byte and id are the conversation's)
)

// Row is a row to write or delete. Its key consists of sub, the kind and id of the entity, and Rest.
type Row struct {
	Sub    Sub
	Rest   []byte
	Value  []byte
	Delete bool
}

// Event is an encoded event as it is stored.
type Event struct {
	Seq  uint64 // Version+1, Version+2, …
	Pub  uint64 // public number; 0 = not public; increases with seq and is never higher
	Data []byte
}

// Effect is a message to another entity. It is stored until the other entity has answered. Seq counts per source entity and
// is never reused.
type Effect struct {
	Seq  uint64
	Data []byte
}

// EffectRef identifies an effect of an entity in the same shard.
type EffectRef struct {
	Entity id.Ref
	Seq    uint64
}

// ClientKey stores the answer to a client's command for 24 hours. A repeated command with the same key receives the same answer.
// The same key with another hash is an error of the client.
type ClientKey struct {
	Sender id.ID // sender of the command; keys of different senders are independent
	Key    id.ID
	Hash   uint64 // hash of the command's body
	Answer []byte
	At     time.Time
}

// Received stores the answer to an effect of another entity for 24 hours, so that a repeated effect gets the same answer.
type Received struct {
	Source id.Ref
	Seq    uint64
	Answer []byte
	At     time.Time
}

// Batch is one entry of the log: a decision of one entity, or of the shard itself (id.Shard). It is applied completely or not at
// all. It has at most 256 KB, 256 events and 256 effects.
type Batch struct {
	// Essential lets the batch use the disk reserve: see Store.HasRoom. It is not in the log.
	Essential bool

	Shard    uint16
	Entity   id.Ref
	Epoch    uint64 // the term in which it was decided; in another term it is refused
	Version  uint64 // the entity's last seq when it was decided; with another version it is refused. Not checked for batches of the shard itself
	Events   []Event
	Rows     []Row
	Effects  []Effect
	Finished []EffectRef // effects that were answered, which are deleted
	Keys     []ClientKey
	Received []Received
	Expire   []ExpiredKey // keys and received effects to delete (only in batches of the shard itself)
	Wake     Wake
	Erased   []Event // events whose text is erased: seq and pub as stored, Data is a tombstone that replaces the content
	Files    []FileMark

	// FeedFloor deletes the changes up to this index from the shard's feed (only in batches of the shard itself). The first batch
	// with a floor starts the feed, whatever the value: after it, each entry with events has a key in the feed. 0: no change.
	FeedFloor uint64

	Object *ObjectChange // only in batches of the shard itself; nil: none

	// Decoded has Events as they were before their encoding, or is nil. It is not in the log, so only the node that proposes has it.
	Decoded []event.Event
}

// FileMark records that events of the entity have started or stopped referencing an attachment. A referenced attachment is copied
// to each replica and is not removed by SweepFiles.
type FileMark struct {
	Hash [32]byte
	Gone bool
}

// UploadsGone, in a batch that erases text, also erases the entity's attachments that no event
// references. It names no hash, because each replica may have other uploads. Older releases
// ignore it.
var UploadsGone = FileMark{Gone: true}

// ExpiredKey identifies a ClientKey or Received row to delete.
type ExpiredKey struct {
	Entity   id.Ref
	Received bool
	Sender   id.ID  // of a ClientKey
	Key      id.ID  // of a ClientKey
	Source   id.Ref // of a Received
	Seq      uint64 // of a Received
}

// Wake changes the wake-up of the entity. An entity has at most one.
type Wake struct {
	Set bool      // false: no change
	Due time.Time // zero: none; in milliseconds
}

// Outcome is the result of a proposal.
type Outcome uint8

// Applied and Refused are reported in log order. Dropped and Unknown are reported after them, when the term ends. Nothing is
// reported after Unknown.
const (
	Applied Outcome = iota + 1 // committed and applied
	Refused                    // refused when it was applied, because the epoch or the version did not match; has to be decided again
	Dropped                    // certainly not in the log; has to be decided again
	Unknown                    // may or may not be in the log
)

// Result is passed to Proposal.Done exactly once.
type Result struct {
	Outcome Outcome
	Term    uint64
	Index   uint64
}

// Proposal passes a batch to the shard's group. Done is called in log order by the applier of the shard, so it must not block. The
// batch must not be changed after Propose.
type Proposal struct {
	Batch *Batch
	Done  func(Result)
}

// Entry is an applied batch, which may have been proposed by any node.
type Entry struct {
	Term, Index uint64
	Batch       *Batch
}

// Leadership reports that this node has opened a shard in a term, which means that it has applied an entry of that term, or that
// it has stopped leading the shard.
type Leadership struct {
	Shard uint16
	Term  uint64
	Open  bool
}

// Watcher is informed about the shards that this node leads. Both functions are called in log order by the applier of the shard, so
// they must not block.
type Watcher struct {
	Lead    func(Leadership)
	Applied func(shard uint16, e Entry)
}

// Errors of Propose and of opening the store. Where an error is shown to an operator, its text contains the remedy.
var (
	ErrNotLeader = errors.New("journal: not the leader of the shard")
	ErrBusy      = errors.New("journal: too much in flight")
	ErrStopped   = errors.New("journal: stopped")
	ErrDiskFull  = errors.New("journal: disk reserve reached")
	ErrTooLarge  = errors.New("journal: batch over 256 KB, 256 events or 256 effects")
	ErrNewer     = errors.New("journal: data folder of a newer format")
	ErrLocked    = errors.New("journal: data folder in use by another process")
	ErrForeign   = errors.New("journal: wrong data folder")
	ErrCorrupt   = errors.New("journal: checksum does not match")
)

// Loaded is the stored state from which an entity's actor starts. The caller may keep the slices.
type Loaded struct {
	Version   uint64   // last seq; 0 = the entity does not exist
	EffectSeq uint64   // highest effect seq that was ever used
	Rows      []Row    // SubRows and SubSessions of the entity, in key order
	Events    []Event  // events after the requested seq
	Effects   []Effect // effects that are not finished
	Keys      []ClientKey
	Received  []Received // nil if the kind ReceivesMany
	Wake      time.Time  // zero: none

	NewestSource id.ID // if the kind ReceivesMany: the highest id of a conversation from which a Received is stored
}

// DueWake is an entity with a wake-up that is due.
type DueWake struct {
	Entity id.Ref
	Due    time.Time
}
