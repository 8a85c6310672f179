package member

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"parley/cluster/link"
	"parley/engine/id"
)

// Kinds of the two streams of a request. A stream has only one direction, so the answer is sent on a second one.
const (
	askKind  = "member.ask"
	tellKind = "member.tell"
)

// maxBody is the maximum size of a request and of an answer, in bytes.
const maxBody = 4 << 20

// ErrQuestion is the answer to an unknown request. Nodes of the previous release may send it.
var ErrQuestion = errors.New("member: unknown request")

// Links sends the requests. It is implemented by cluster/link and by memnet.
type Links interface {
	Open(ctx context.Context, to id.ID, kind string, header []byte) (io.WriteCloser, error)
}

// Answer is a function that returns the answer to a request of another node.
type Answer func(from id.ID, body []byte) ([]byte, error)

// PeerRequests sends infrequent requests between nodes, for example for the cluster's key or for a part of a status. It is not
// used for commands to entities. Its methods are safe for concurrent use.
type PeerRequests struct {
	log      *slog.Logger
	disputed atomic.Bool // a node with another time has asked for this one's, since WatchClock last looked
	mu       struct {
		sync.Mutex
		links   Links
		answers map[string]Answer
		waiting map[waiter]chan []byte
		last    uint64
	}
}

type waiter struct {
	node id.ID
	n    uint64
}

// NewPeerRequests returns a PeerRequests without links. Until Use is called, all other nodes are unreachable.
func NewPeerRequests(log *slog.Logger) *PeerRequests {
	a := &PeerRequests{log: log}
	a.mu.answers, a.mu.waiting = map[string]Answer{}, map[waiter]chan []byte{}
	return a
}

// Use sets the links. Their handlers must call Stream.
func (a *PeerRequests) Use(l Links) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.mu.links = l
}

// Answer sets the function that answers a kind of request. Each request is answered on its own goroutine.
func (a *PeerRequests) Answer(question string, f Answer) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.mu.answers[question] = f
}

// Ask sends a request to a node and waits for the answer. Errors: those of the links, the text of ErrQuestion in link.ErrRemote,
// and those of ctx.
func (a *PeerRequests) Ask(ctx context.Context, to id.ID, question string, body []byte) ([]byte, error) {
	a.mu.Lock()
	links := a.mu.links
	a.mu.last++
	w := waiter{to, a.mu.last}
	got := make(chan []byte, 1)
	a.mu.waiting[w] = got
	a.mu.Unlock()
	defer func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.mu.waiting, w)
	}()
	if links == nil {
		return nil, fmt.Errorf("ask %s: %w", question, link.ErrDown)
	}
	if err := write(ctx, links, to, askKind, append(binary.BigEndian.AppendUint64(nil, w.n), question...), body); err != nil {
		return nil, fmt.Errorf("ask %s: %w", question, err)
	}
	select {
	case b := <-got: // the answer has arrived before the stream of the request ended
		return b, nil
	default:
		return nil, fmt.Errorf("ask %s: no answer: %w", question, link.ErrDown)
	}
}

// write sends one body as a stream, and returns the receiver's error.
func write(ctx context.Context, l Links, to id.ID, kind string, header, body []byte) error {
	s, err := l.Open(ctx, to, kind, header)
	if err != nil {
		return err
	}
	_, err = s.Write(body)
	return errors.Join(err, s.Close())
}

// guarded calls the function that answers a request. A panic in that function does not end the process: it is logged, and sent to
// the other node as an error.
func (a *PeerRequests) guarded(answer Answer, from id.ID, body []byte) (b []byte, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("member: panic while answering: %v", r)
			a.log.Error("a request of another node cannot be answered", "node", from.String(), "err", err, "stack", string(debug.Stack()))
		}
	}()
	return answer(from, body)
}

// Stream handles the streams of requests and answers. For other kinds it returns link.ErrUnknownKind.
func (a *PeerRequests) Stream(from id.ID, kind string, header []byte, r io.Reader) error {
	if kind != askKind && kind != tellKind {
		return fmt.Errorf("%w: %s", link.ErrUnknownKind, kind)
	}
	body, err := io.ReadAll(io.LimitReader(r, maxBody+1))
	if err != nil {
		return err
	}
	if len(body) > maxBody || len(header) < 8 {
		return fmt.Errorf("%s of %d bytes: %w", kind, len(body), link.ErrTooLarge)
	}
	n, rest := binary.BigEndian.Uint64(header), header[8:]
	a.mu.Lock()
	links, answer, got := a.mu.links, a.mu.answers[string(rest)], a.mu.waiting[waiter{from, n}]
	a.mu.Unlock()
	if kind == tellKind {
		if got != nil {
			got <- body
		}
		return nil
	}
	if answer == nil || links == nil {
		return fmt.Errorf("%w: %s", ErrQuestion, rest)
	}
	if body, err = a.guarded(answer, from, body); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), leaveWithin)
	defer cancel()
	return write(ctx, links, from, tellKind, header[:8:8], body)
}
