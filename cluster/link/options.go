package link

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/link/keys"
	"parley/engine/id"
)

// DefaultQueued is the default for Options.QueueBytes: 64 MB.
const DefaultQueued = 64 << 20

// DefaultStreams is the default for Options.Streams.
const DefaultStreams = 16

// Options configures Links. Node, Keys, Now, Rand and Listener have no default.
type Options struct {
	Node     id.ID
	Keys     *keys.Identity
	Now      func() time.Time // for checking the validity of certificates
	Rand     io.Reader        // 16 bytes are read, for random delays and the id of this process
	Listener net.Listener     // closed by Close
	Handler  Handler

	Lanes      []Lane // lanes that this node sends and receives; nil: Raft
	QueueBytes int    // maximum number of queued bytes per peer and lane; 0: DefaultQueued
	Streams    int    // maximum number of streams and requests received at the same time from all peers; 0: DefaultStreams

	// Admit accepts or refuses a node of this cluster by its id and the name in its certificate. The text of the error is sent to the
	// node. nil: all nodes of the cluster are accepted.
	Admit func(node id.ID, name string) error
	// Dial opens a connection; nil: TCP.
	Dial func(ctx context.Context, addr string) (net.Conn, error)

	DialTimeout time.Duration // until a stream or the next lane is accepted, which takes up to four round trips; 0: 3 s
	BackoffMin  time.Duration // first delay after a failure; 0: 50 ms
	BackoffMax  time.Duration // longest delay; 0: 2 s. The delay doubles each time, and is reduced by up to a half at random
	// KeepAlive is how long a connection may be silent before it is tested; 0: 10 s, which is also the minimum of gRPC. The
	// connection ends if the peer does not answer, or does not acknowledge sent bytes, for 3 s.
	KeepAlive time.Duration

	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are not published
}

// EnsureDefaults sets the defaults. It is called by New.
func (o *Options) EnsureDefaults() {
	if o.Lanes == nil {
		o.Lanes = []Lane{Raft}
	}
	o.QueueBytes = cmp.Or(o.QueueBytes, DefaultQueued)
	o.Streams = cmp.Or(o.Streams, DefaultStreams)
	if o.Admit == nil {
		o.Admit = func(id.ID, string) error { return nil }
	}
	if o.Dial == nil {
		var d net.Dialer
		o.Dial = func(ctx context.Context, addr string) (net.Conn, error) { return d.DialContext(ctx, "tcp", addr) }
	}
	o.DialTimeout = cmp.Or(o.DialTimeout, 3*time.Second)
	o.BackoffMin = cmp.Or(o.BackoffMin, 50*time.Millisecond)
	o.BackoffMax = cmp.Or(o.BackoffMax, 2*time.Second)
	o.KeepAlive = cmp.Or(o.KeepAlive, 10*time.Second)
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Handler.Message == nil {
		o.Handler.Message = func(id.ID, Lane, []byte) {}
	}
	if o.Handler.Stream == nil {
		o.Handler.Stream = func(id.ID, string, []byte, io.Reader) error { return ErrUnknownKind }
	}
	if o.Handler.Up == nil {
		o.Handler.Up = func(id.ID) {}
	}
	if o.Handler.Down == nil {
		o.Handler.Down = func(id.ID) {}
	}
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	need := func(ok bool, what string) {
		if !ok {
			errs = append(errs, errors.New("link: "+what))
		}
	}
	need(!o.Node.IsZero(), "Node: the id of this node is needed")
	need(o.Keys != nil, "Keys: certificate and key are needed")
	need(o.Now != nil, "Now: a clock is needed")
	need(o.Rand != nil, "Rand: randomness is needed")
	need(o.Listener != nil, "Listener: a listener is needed")
	need(o.QueueBytes == 0 || o.QueueBytes >= MaxMessage, fmt.Sprintf("QueueBytes: at least %d, one message", MaxMessage))
	need(o.Streams >= 0, "Streams: not negative")
	need(o.BackoffMin >= 0 && (o.BackoffMax == 0 || o.BackoffMin <= o.BackoffMax), "BackoffMin: between 0 and BackoffMax")
	need(!slices.Contains(o.Lanes, 0), "Lanes: 0 is no lane")
	return errors.Join(errs...)
}
