// Package floor is the least that a durable chat server must do: it writes each message to the disk and then passes it on. It understands the
// frames that the benchmark sends, and nothing else: no accounts, no rules, no replicas. The benchmark compares the engine with it.
// Without a folder it passes messages on at once, which shows what the sockets alone cost.
package floor

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"net/http"
	"runtime"
	"strconv"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/gorilla/websocket"

	"parley/gateway/protocol"
)

// relay passes messages between the customer and the agent of each conversation.
type relay struct {
	db       *pebble.DB // nil: messages are not stored
	upgrader websocket.Upgrader
	writes   chan write
	senders  []chan write // frames of one conversation are sent by one of them, in order

	mu     sync.Mutex
	agents []*peer
	talks  map[string]*talk
}

// write is a message on its way to the disk.
type write struct {
	talk *talk
	seq  uint64
	text string
	done func(seq uint64) // called once it is on the disk
}

// mostWrites is how many messages share a sync at most.
const mostWrites = 4096

// Serve runs the relay until ctx ends. Its messages are written to the folder dir, or nowhere if dir is empty.
func Serve(ctx context.Context, dir string, l net.Listener) (err error) {
	r := &relay{writes: make(chan write, mostWrites), talks: map[string]*talk{}}
	if dir != "" {
		r.db, err = pebble.Open(dir, &pebble.Options{
			MemTableSize: 64 << 20, MemTableStopWritesThreshold: 4, L0CompactionThreshold: 8, L0StopWritesThreshold: 24, Logger: silent{},
		})
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, r.db.Close()) }()
	}
	r.upgrader = websocket.Upgrader{
		ReadBufferSize: 512, WriteBufferPool: &sync.Pool{}, Subprotocols: []string{protocol.Subprotocol}, CheckOrigin: func(*http.Request) bool { return true },
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var running sync.WaitGroup
	for range 2 * runtime.GOMAXPROCS(0) {
		written := make(chan write, mostWrites)
		r.senders = append(r.senders, written)
		running.Go(func() { send(ctx, written) })
	}
	var failed error
	running.Go(func() {
		failed = r.commit(ctx)
		cancel()
	})
	server := &http.Server{Handler: r, ReadHeaderTimeout: 10 * time.Second}
	running.Go(func() {
		<-ctx.Done()
		_ = server.Close()
	})
	if err = server.Serve(l); errors.Is(err, http.ErrServerClosed) {
		err = nil
	}
	cancel()
	running.Wait()
	return errors.Join(err, failed)
}

func send(ctx context.Context, written <-chan write) {
	for {
		select {
		case w := <-written:
			w.done(w.seq)
		case <-ctx.Done():
			return
		}
	}
}

// commit writes all waiting messages with one sync, again and again.
func (r *relay) commit(ctx context.Context) error {
	var waiting []write
	for {
		select {
		case w := <-r.writes:
			waiting = append(waiting[:0], w)
		case <-ctx.Done():
			return nil
		}
		for more := true; more && len(waiting) < mostWrites; {
			select {
			case w := <-r.writes:
				waiting = append(waiting, w)
			default:
				more = false
			}
		}
		b := r.db.NewBatch()
		for i := range waiting {
			w := &waiting[i]
			w.talk.seq++
			w.seq = w.talk.seq
			key := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, w.talk.number), w.seq)
			if err := b.Set(key, []byte(w.text), nil); err != nil {
				return err
			}
		}
		if err := errors.Join(b.Commit(pebble.Sync), b.Close()); err != nil {
			return err
		}
		for _, w := range waiting {
			select {
			case r.senders[w.talk.number%uint64(len(r.senders))] <- w:
			case <-ctx.Done():
				return nil
			}
		}
	}
}

func (r *relay) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	ws, err := r.upgrader.Upgrade(w, req, nil)
	if err != nil {
		return
	}
	go (&peer{relay: r, ws: ws}).read() // the handler returns, which frees the buffers of net/http
}

// start begins a conversation of the customer with the next agent. nil: there is no agent.
func (r *relay) start(customer *peer) *talk {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.agents) == 0 {
		return nil
	}
	number := uint64(len(r.talks))
	t := &talk{number: number, id: "cnv_" + strconv.FormatUint(number, 10), customer: customer, agent: r.agents[number%uint64(len(r.agents))], seq: 1}
	r.talks[t.id] = t
	return t
}

func (r *relay) talk(id string) *talk {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.talks[id]
}

type silent struct{}

func (silent) Infof(string, ...any)  {}
func (silent) Errorf(string, ...any) {}
func (silent) Fatalf(format string, args ...any) {
	panic("pebble: " + format)
}
