package pushes_test

import (
	"fmt"
	"sync"
	"testing"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// recorder is a subscriber that records what it receives, and errors in it.
type recorder struct {
	mu     sync.Mutex
	opened int
	seq    uint64 // last event received, or included in the first view
	told   int
	texts  []string
	views  []event.Message
	pushes []actors.Volatile
	lost   error
	wrong  []string
}

func (e *recorder) Opened(view event.Message) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.opened++
	if v, ok := view.(*conv.View); ok {
		if e.opened > 1 {
			e.wrong = append(e.wrong, fmt.Sprintf("opened again at %d behind %d", v.Seq, e.seq))
		}
		e.seq = v.Seq
	}
}

func (e *recorder) Events(list []event.Event) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for i := range list {
		if list[i].Seq != e.seq+1 {
			e.wrong = append(e.wrong, fmt.Sprintf("%d after %d", list[i].Seq, e.seq))
		}
		e.seq = list[i].Seq
		e.told++
		if b, ok := list[i].Body.(*conv.Event); ok {
			if m := b.GetPosted(); m != nil {
				e.texts = append(e.texts, m.Text)
			}
		}
	}
}

func (e *recorder) View(v event.Message) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.views = append(e.views, v)
}

func (e *recorder) Volatile(v actors.Volatile) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.pushes = append(e.pushes, v)
}

func (e *recorder) Lost(err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.lost = err
}

func (e *recorder) at() uint64 {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.seq
}

// check fails if an event was missing, repeated or out of order.
func (e *recorder) check(t *testing.T) {
	t.Helper()
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.wrong) > 0 || e.lost != nil {
		t.Errorf("wrong %q, lost %v", e.wrong, e.lost)
	}
}

// leadOn makes a node the leader of an entity.
func leadOn(c *threenodes.Cluster, r id.Ref, n *threenodes.Node) {
	shard, _ := c.Nodes[0].Actors.Config().Shard(r, c.Shards())
	c.Lead(shard, n)
}

func post(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}}
}

func want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func (e *recorder) said() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.texts
}

// metric returns the sum of a node's counter or gauge over its labels.
func metric(t *testing.T, n *threenodes.Node, name string) float64 {
	t.Helper()
	all, err := n.Reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	sum := 0.0
	for _, f := range all {
		if f.GetName() != name {
			continue
		}
		for _, m := range f.GetMetric() {
			sum += m.GetCounter().GetValue() + m.GetGauge().GetValue()
		}
	}
	return sum
}

func (e *recorder) pushed() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return len(e.pushes)
}
