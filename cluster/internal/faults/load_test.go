//go:build unix

package faults_test

import (
	"math/rand/v2"
	"sync"
	"time"

	"parley/engine/id"
)

// writers is the number of clients that write at the same time: two for each conversation, and two conversations in each
// shard.
const writers = 32

// askFor is how long a client waits for an answer before it sends the same key to another node.
const askFor = 500 * time.Millisecond

// load is the clients of one round.
type load struct {
	addrs []string
	stop  chan struct{}
	done  sync.WaitGroup

	mu struct {
		sync.Mutex
		convs []conversation
		acked map[id.ID]int // key -> conversation
		tried int
		last  map[uint16]time.Time // the last acknowledgement of a shard, to measure gaps
		led   map[uint16]int       // the node that sent it
	}
}

type conversation struct {
	shard uint16
	id    id.ID
}

// startLoad starts clients that write to new conversations.
func startLoad(addrs []string, dice *rand.Rand) *load {
	l := newLoad(addrs, writers/2, dice)
	for i := range writers {
		own := rand.New(rand.NewPCG(dice.Uint64(), dice.Uint64()))
		l.done.Go(func() { l.write(i%len(l.mu.convs), own) })
	}
	return l
}

// newLoad returns a load without clients, with conversations in all shards.
func newLoad(addrs []string, convs int, dice *rand.Rand) *load {
	l := &load{addrs: addrs, stop: make(chan struct{})}
	l.mu.acked, l.mu.last, l.mu.led = map[id.ID]int{}, map[uint16]time.Time{}, map[uint16]int{}
	for i := range convs {
		l.mu.convs = append(l.mu.convs, conversation{shards[i%len(shards)], randomID(dice)})
	}
	return l
}

func randomID(dice *rand.Rand) (i id.ID) {
	for at := range i {
		i[at] = byte(dice.Uint32())
	}
	return i
}

// write sends one key after another until the load is stopped. It repeats each key at any node until it is acknowledged, so a
// key may arrive twice and must be written once.
func (l *load) write(conv int, dice *rand.Rand) {
	c := l.mu.convs[conv]
	lines := make([]*clientConn, len(l.addrs))
	for i := range lines {
		lines[i] = &clientConn{addr: l.addrs[i]}
		defer lines[i].close()
	}
	at := dice.IntN(len(lines))
	for {
		key := randomID(dice)
		l.mu.Lock()
		l.mu.tried++
		l.mu.Unlock()
		for !l.once(lines[at], at, conv, controlRequest{Op: "write", Shard: c.shard, Conv: c.id, Key: key}) {
			at = (at + 1) % len(lines)
			if l.pause(time.Duration(2+dice.IntN(10)) * time.Millisecond) {
				return
			}
		}
		select {
		case <-l.stop:
			return
		default:
		}
	}
}

// once sends a key to one node and reports whether it was acknowledged.
func (l *load) once(to *clientConn, node, conv int, a controlRequest) bool {
	r, err := to.ask(a, askFor)
	if err != nil || r.End != acknowledged {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mu.acked[a.Key] = conv
	l.mu.last[a.Shard], l.mu.led[a.Shard] = time.Now(), node
	return true
}

// pause waits. It returns true if the load was stopped.
func (l *load) pause(d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-l.stop:
		return true
	case <-t.C:
		return false
	}
}

// end stops the clients and waits for them.
func (l *load) end() {
	close(l.stop)
	l.done.Wait()
}

// shardsOf lists the shards whose last acknowledgement came from one of these nodes.
func (l *load) shardsOf(nodes ...int) (led []uint16) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for shard, node := range l.mu.led {
		for _, n := range nodes {
			if n == node {
				led = append(led, shard)
			}
		}
	}
	return led
}

// ackedSince reports whether a shard has acknowledged a write after a time.
func (l *load) ackedSince(shard uint16, at time.Time) (time.Time, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	last := l.mu.last[shard]
	return last, last.After(at)
}
