//go:build linux

package chatfaults_test

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"
)

// network is an Ethernet switch that the test implements. Port 0 belongs to the clients, the others to the nodes. The path
// from one port to another can drop or delay all frames.
//
// A bridge with ip netns would leave namespaces behind after a crash, and small kernels have no
// netem to delay frames. Relays on loopback handle only TCP, and half of the gossip is UDP.
type network struct {
	ports  []*os.File
	spaces []*space // of the nodes
	mu     struct {
		sync.Mutex
		at   map[[6]byte]int // where an address was seen
		lost map[[2]int]bool // from, to
		slow map[[2]int]time.Duration
	}
	lines map[[2]int]chan delayedFrame
}

// delayedFrame is a frame with the time of its delivery.
type delayedFrame struct {
	at    time.Time
	frame []byte
}

// addressOf returns the address of a port, from a range that is reserved for tests of network devices.
func addressOf(port int) string { return fmt.Sprintf("198.18.77.%d", port+1) }

// newNetwork connects this thread's namespace, which must belong to this process, with as many new ones.
func newNetwork(t *testing.T, count int) (*network, error) {
	t.Helper()
	n := &network{lines: map[[2]int]chan delayedFrame{}}
	n.mu.at, n.mu.lost, n.mu.slow = map[[6]byte]int{}, map[[2]int]bool{}, map[[2]int]time.Duration{}
	mine, err := equip(addressOf(0))
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { _ = mine.Close() })
	n.ports = []*os.File{mine}
	for i := range count {
		s, err := newSpace(t, addressOf(i+1))
		if err != nil {
			return nil, err
		}
		n.spaces, n.ports = append(n.spaces, s), append(n.ports, s.tap)
	}
	for from := range n.ports {
		for to := range n.ports {
			if from != to {
				line := make(chan delayedFrame, 4096)
				n.lines[[2]int{from, to}] = line
				go n.deliver(n.ports[to], line)
			}
		}
	}
	for i := range n.ports {
		go n.forward(i)
	}
	return n, nil
}

// forward forwards the frames that arrive at a port until the port is closed.
func (n *network) forward(from int) {
	buf := make([]byte, 64<<10)
	for {
		length, err := n.ports[from].Read(buf)
		if err != nil {
			return
		}
		if length < 14 {
			continue
		}
		n.pass(from, append([]byte(nil), buf[:length]...))
	}
}

func (n *network) pass(from int, frame []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mu.at[[6]byte(frame[6:12])] = from
	only, known := n.mu.at[[6]byte(frame[:6])]
	for to := range n.ports {
		way := [2]int{from, to}
		if to == from || known && to != only || n.mu.lost[way] {
			continue
		}
		select {
		case n.lines[way] <- delayedFrame{time.Now().Add(n.mu.slow[way]), frame}:
		default: // a full queue drops frames, as in a real switch
		}
	}
}

func (n *network) deliver(port *os.File, line <-chan delayedFrame) {
	for l := range line {
		if d := time.Until(l.at); d > 0 {
			wait(d)
		}
		if _, err := port.Write(l.frame); errors.Is(err, os.ErrClosed) {
			return
		}
	}
}

// cut drops all frames from one port to another.
func (n *network) cut(from, to int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mu.lost[[2]int{from, to}] = true
}

// slow delays all frames from a port to all nodes, and from them to the port.
func (n *network) slow(port int, out, in time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for other := 1; other < len(n.ports); other++ {
		n.mu.slow[[2]int{port, other}], n.mu.slow[[2]int{other, port}] = out, in
	}
}

// isolate drops all frames between a node and the other nodes. Its clients can still reach it.
func (n *network) isolate(port int) {
	for other := 1; other < len(n.ports); other++ {
		if other != port {
			n.cut(port, other)
			n.cut(other, port)
		}
	}
}

// heal ends all faults.
func (n *network) heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.mu.lost)
	clear(n.mu.slow)
}
