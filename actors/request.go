package actors

import (
	"errors"
	"time"

	"parley/actors/stages"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// RequestKind is the kind of a request between nodes. The numbers are part of the protocol and must never change.
type RequestKind uint32

// Kinds of requests to other nodes. The queries of the package index have further kinds; a number is used only once in both.
const (
	Command       RequestKind = 1 // Body: a Command of the target; answered with its Reply
	View          RequestKind = 2 // view of the target; Body: none, or 1 for no ReadIndex; answered with its View
	Configuration RequestKind = 3 // configuration from the org entity; Body: wire.Part; answered with a wire.Piece
	Candidate     RequestKind = 4 // state of the target, an agent, for a distributor; answered with a wire.Candidate
	News          RequestKind = 5 // state of an agent for the distributor of the target pool; Body: wire.Candidate; no answer
	Log           RequestKind = 6 // events of the target; Body: wire.Range; answered with wire.Events
	Number        RequestKind = 7 // entity with a public number; Body: 8 bytes, big-endian; answered with a wire.Ref
	Retry         RequestKind = 8 // repeats a parked effect of the target; Body: its seq, 8 bytes; answered with 1 byte: 1 = it existed

	Status  RequestKind = 9  // status of the target; answered with an EntityStatus in JSON
	Purge   RequestKind = 38 // every node removes from its files what was deleted in the target
	Release RequestKind = 10 // releases the target from quarantine; answered with 1 byte: 1 = it was in quarantine

	// Explain asks the distributor why a conversation waits in the target, a queue. Body: que.Entry; answered with a routing.Explanation.
	// Since cluster version 4.
	Explain RequestKind = 950
)

// PeerRequests sends requests to the nodes that lead their shards. It is implemented by calls.Calls.
type PeerRequests interface {
	// Call sends a request and returns immediately. Done, if it is not nil, is called exactly once, possibly before Call returns. A
	// request that was certainly not executed is sent again to the current leader of the shard, until Within has passed (ErrNotHere).
	// A request that may have been executed is sent again only if repeating it is harmless; otherwise its result is ErrUnknown.
	Call(r Request)
	// Led reports whether the shard is known to have a leader, on this or another node.
	Led(shard uint16) bool
	// Leader returns the node that leads the shard as far as this node knows, and the term. The ID is zero if no leader is known.
	Leader(shard uint16) (id.ID, uint64)
	// Waits reports whether requests are waiting for the shard to get a leader. Later requests have to wait behind them.
	Waits(shard uint16) bool
}

// Request is a request to a shard in a form that can be sent to another node.
type Request struct {
	Kind   RequestKind
	Shard  uint16
	Target id.Ref
	Inner  bool // sent by the cluster itself; may use the last quarter of each limit
	By     event.Author
	Key    id.ID        // the client's key; zero = none
	Cause  event.Source // the effect that is sent with this request; zero = none
	Body   []byte       // depends on Kind
	Within time.Duration
	Doubt  bool          // an earlier attempt may have been executed; not sent to other nodes
	Query  bool          // Kind is that of a Query; not sent to other nodes
	From   id.ID         // the node that has sent it; set by the receiver, and zero on that node itself
	Config uint64        // version of the configuration that the sender used; a node with an older one answers ErrBehind
	Timer  *stages.Timer // measures the stages of the request; may be nil
	Done   func(Response)
}

// Repeatable reports whether executing the request twice has the same effect as executing it once.
func (r *Request) Repeatable() bool {
	return r.Reads() || r.Kind == Retry || r.Kind == Release || r.Kind == Purge || !r.Key.IsZero() || r.Cause.Seq != 0
}

// Reads reports whether the request changes nothing.
func (r *Request) Reads() bool {
	switch r.Kind {
	case View, Configuration, Candidate, Log, Number, Status, Explain:
		return true
	}
	return r.Query
}

// Response is the result of a request. Err is nil if the entity has decided, otherwise one of the errors of this package.
type Response struct {
	Code       entity.Code // code of a refusal; empty = accepted
	Detail     string
	Body       []byte
	Seq        uint64 // seq of the state that was read
	Err        error
	RetryAfter time.Duration // with ErrBusy
}

// ErrBehind is returned by a node whose configuration is older than that of the sender. The request was certainly not
// executed.
var ErrBehind = errors.New("actors: older configuration than the asker's")
