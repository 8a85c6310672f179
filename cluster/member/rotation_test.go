package member

import (
	"bytes"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

var nextSecret = bytes.Repeat([]byte{8}, KeyLength)

// inPhase gives a node the keys of a step of a rotation: 0 before it, 1 trust, 2 use, 3 drop.
func inPhase(o Options, step int) Options {
	if step >= 2 {
		o.Key = nextSecret
	}
	if step == 1 || step == 2 {
		o.Accepted = [][]byte{secret, nextSecret}
	}
	return o
}

// Nodes of successive phases find each other. A node that is further behind gives up, but only if a majority refuses it: a few
// outdated nodes must not end those that have the right keys.
func TestRotatedGossipKey(t *testing.T) {
	for _, c := range []struct {
		name             string
		others           []int
		step             int
		down             int // further nodes that it knows
		joins, abandoned bool
	}{
		{"before and trust", []int{1, 1}, 0, 0, true, false},
		{"trust and use", []int{2, 2}, 1, 0, true, false},
		{"use and drop", []int{3, 3}, 2, 0, true, false},
		{"before and use", []int{2, 2}, 0, 0, false, true},
		{"trust and drop", []int{3, 3}, 1, 0, false, true},
		{"before and drop", []int{3, 3}, 0, 0, false, true},
		{"only an outdated node runs", []int{0}, 3, 0, false, false},
		{"only an outdated zone runs", []int{0, 0}, 3, 2, false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			inBubble(t, func(w *world) {
				for i, step := range c.others {
					w.join(inPhase(w.options(byte(i+1), byte(i+1), string(rune('a'+i))), step))
				}
				var reason atomic.Pointer[error]
				o := inPhase(w.options(3, 3, "c", seed(1), seed(1), seed(2), seed(3)), c.step)
				for i := range c.down {
					o.Seeds = append(o.Seeds, seed(byte(4+i)))
				}
				o.Must, o.Abandoned = false, func(err error) { reason.Store(&err) }
				node := w.join(o)
				synctest.Sleep(time.Second)
				if m, _ := sees(node, "a"); m.Alive != c.joins {
					w.t.Errorf("it sees a: %v", m.Alive)
				}
				err := reason.Load()
				if (err != nil) != c.abandoned || err != nil && (!errors.Is(*err, ErrOtherKey) || !strings.Contains((*err).Error(), "has missed a phase")) {
					w.t.Errorf("it gives up: %v", err != nil)
				}
			})
		})
	}
}
