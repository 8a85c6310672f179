package calls

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
)

// Options configures Calls. Node, Now and Rand have no default.
type Options struct {
	Node       id.ID // this node
	Now        func() time.Time
	Rand       io.Reader             // 16 bytes are read, for the identifier of this run and the seed of random delays
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published

	// InFlight and InFlightBytes limit the unanswered requests to one peer, and the requests of one peer that this node executes.
	// Requests of clients may use three quarters. 0: 4,096 requests and 32 MB.
	InFlight      int
	InFlightBytes int

	Faults Faults // deliberate faults for tests; the zero value has none
}

// Faults are deliberate faults that tests must detect.
type Faults struct {
	AnyRun           bool // answers to requests of earlier runs of this node are accepted
	AbsoluteDeadline bool // the deadline is sent as a time of the sender's clock
}

// EnsureDefaults sets the defaults. It is called by New.
func (o *Options) EnsureDefaults() {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Registerer == nil {
		o.Registerer = prometheus.NewRegistry()
	}
	o.InFlight = cmp.Or(o.InFlight, 4096)
	o.InFlightBytes = cmp.Or(o.InFlightBytes, 32<<20)
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	if o.Node.IsZero() {
		errs = append(errs, errors.New("calls: Node: the id of this node is needed"))
	}
	if o.Now == nil || o.Rand == nil {
		errs = append(errs, errors.New("calls: Now and Rand are needed"))
	}
	if o.InFlight < 0 || o.InFlightBytes < 0 {
		errs = append(errs, errors.New("calls: a bound is negative"))
	}
	return errors.Join(errs...)
}

// draw returns a random number that identifies this run and is never 0, and the random source for delays.
func (o *Options) draw() (run uint64, dice *rand.Rand, err error) {
	var b [16]byte
	if _, err := io.ReadFull(o.Rand, b[:]); err != nil {
		return 0, nil, fmt.Errorf("calls: no randomness: %w", err)
	}
	run = binary.LittleEndian.Uint64(b[:8]) | 1
	return run, rand.New(rand.NewPCG(run, binary.LittleEndian.Uint64(b[8:]))), nil
}
