// Package actors defines the messages that the actors of a cluster exchange with the gateways and with each other: commands and
// their answers, subscriptions, and requests between nodes. The actors themselves are in its subpackages: actornode runs the
// actors of one node, shardactor contains the actor of a shard, entityactor that of an entity, and mailbox what all actors need.
package actors

import (
	"errors"
	"io"
	"time"

	"parley/actors/stages"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Ask is a command to one entity. Done is called exactly once on an actor's goroutine, so it must not block and should only
// enqueue.
type Ask struct {
	Target   id.Ref
	By       event.Author
	Key      id.ID         // the client's key; zero = none, so that a repeated command is executed again
	Body     event.Message // a Command of the target
	Deadline time.Duration // how long the caller waits, zero = 5 s; after that the answer is ErrUnknown
	Timer    *stages.Timer // measures the stages of the command; may be nil
	Done     func(Answer)
}

// Answer is the result of an Ask: the command was accepted, refused, or not decided. It is sent after everything that it depends
// on was committed.
type Answer struct {
	Reply      event.Message   // a Reply of the target, or nil if it has no content; also set for some refusals
	Refusal    *entity.Refusal // nil if the command was not refused
	Err        error           // one of the errors below if the command was not decided, otherwise nil
	RetryAfter time.Duration   // with ErrBusy
}

// Errors of commands that were neither accepted nor refused. Each has a row in the gateway's table of errors.
var (
	ErrBusy        = errors.New("actors: busy")                    // repeat with the same key after RetryAfter
	ErrNotHere     = errors.New("actors: not led here")            // certainly not executed
	ErrUnknown     = errors.New("actors: outcome unknown")         // repeat with the same key
	ErrInternal    = errors.New("actors: internal")                // a panic during the decision; nothing has changed
	ErrQuarantined = errors.New("actors: entity is in quarantine") // until an operator releases it
	ErrDiskFull    = errors.New("actors: disk full")               // nothing has changed
	ErrKeyReused   = errors.New("actors: key used with another body")
	ErrStopped     = errors.New("actors: stopping")
)

// ErrStoreUnavailable is returned by Files while the object store of attachments fails.
var ErrStoreUnavailable = journal.ErrStoreUnavailable

// Volatile is information that is not logged. It is sent to everybody who is following the conversation, and replaces earlier
// information of the same kind.
type Volatile struct {
	By   event.Author
	Kind string // typing, peek, viewing, marks, visit, stream, colleague
	On   bool
	Note bool // typing in a note; never sent to customers
	Text string
	Delivered,
	Seen uint64 // marks as seqs, for agents
	DeliveredPub,
	SeenPub uint64 // the same marks as public numbers, for customers
}

// HighestMarks returns v with those marks of another Volatile that are higher.
func (v Volatile) HighestMarks(other Volatile) Volatile {
	v.Delivered, v.Seen = max(v.Delivered, other.Delivered), max(v.Seen, other.Seen)
	v.DeliveredPub, v.SeenPub = max(v.DeliveredPub, other.DeliveredPub), max(v.SeenPub, other.SeenPub)
	return v
}

// KindMarks is the kind of Volatile that says how far a participant has received and read.
const KindMarks = "marks"

// MarksDelay is the longest time that marks wait for another batch of their conversation.
const MarksDelay = 30 * time.Second

// KindColleague is the kind of Volatile by which a gateway tells the others that an agent beside the owner follows the
// conversation. Later subscribers get it too.
const KindColleague = "colleague"

// KindStream is the kind of Volatile that has a message which is still being written. Seen is the seq of the conversation at which its
// author was allowed to write.
const KindStream = "stream"

// KindVisit is the kind of Volatile that reports a page of the customer. The last MaxVisits of a conversation are sent to later followers.
const (
	KindVisit = "visit"
	MaxVisits = 10
)

// Sink receives the changes of one entity in order on a publisher's goroutine. Its methods must not block and should only
// enqueue.
type Sink interface {
	// Opened is called first with the committed view of the entity. It is called again when a lost subscription was reopened.
	Opened(view event.Message)
	// Events delivers the events after the view, each of them once and without gaps.
	Events(events []event.Event)
	// View is called for agents and queues some time after events: at most four times a second for an agent, and at most every
	// 1.5 s for the digest of a queue.
	View(view event.Message)
	Volatile(v Volatile)
	// Lost reports that this node does not lead the entity any more, or that the entity does not exist. The caller may subscribe
	// again unless err is final.
	Lost(err error)
}

// History requests events of an entity: those before Before, or if Before is 0, those after After.
type History struct {
	Target id.Ref
	Public bool   // After and Before are public numbers, and only public events are returned
	After  uint64 // returns the events after this one, oldest first
	Before uint64 // returns the newest Limit events before this one, in ascending order
	Limit  int    // 1 to 1,000
}

// TurnedAway, in a list of sessions, tells the leaders of all shards that a gateway has sent a client away or could not let it in.
// It belongs to no kind of entity, so older releases ignore it.
var TurnedAway = SessionPair{Session: id.ID{15: 1}}

// SessionPair is a connected session of an entity. Each gateway lists its sessions every 5 s.
type SessionPair struct {
	Entity  id.Ref
	Session id.ID
}

// Files stores attachments outside the log. All methods may wait for other nodes.
// The zero id in place of a conversation is that of the knowledge base, which has pictures.
type Files interface {
	// Put stores a file, and returns when the object store has it, or without one a majority of the conversation's replicas. Errors:
	// ErrDiskFull, ErrStoreUnavailable, ErrBusy (too few replicas were reachable; the same file can be stored again), those of r, and
	// internal errors.
	Put(conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error)
	// PutLocal is Put for a small file that no message will reference. It never uses the object store.
	PutLocal(conv id.ID, content []byte) error
	// Open opens a file, even if it is on another node. Errors: journal.ErrNoFile, ErrStoreUnavailable.
	Open(conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error)
	// Nameable reports whether a message may reference the file. This is the case if the file was stored less than an hour ago or
	// another message references it.
	Nameable(conv id.ID, hash [32]byte) bool
}

// UnsentFor is how long an unreferenced file is kept while there is enough disk space.
const UnsentFor = journal.SweepAge

// ErrorName returns the name of one of the errors above for use as a metric's label.
func ErrorName(err error) string {
	switch err {
	case ErrBusy:
		return "busy"
	case ErrNotHere:
		return "not_here"
	case ErrUnknown:
		return "unknown"
	case ErrInternal:
		return "internal"
	case ErrQuarantined:
		return "quarantined"
	case ErrDiskFull:
		return "disk_full"
	case ErrKeyReused:
		return "key_reused"
	case ErrStopped:
		return "stopped"
	}
	return "other"
}
