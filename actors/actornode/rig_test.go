package actornode_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"

	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/randtest"
	"parley/privacy"
)

// rig is a node with its log in memory, inside a synctest bubble.
type rig struct {
	t     *testing.T
	fs    *vfs.MemFS
	host  *journaltest.Host
	node  *actornode.Node
	proxy *journalProxy
	reg   *prometheus.Registry
	opts  func(*actornode.Options)
	jopt  func(*journal.Options)
	down  bool
}

// fakeKinds host the fake entity; org is a fake entity too, so that the host is tested without the real rules.
func fakeKinds() []entity.Type {
	return []entity.Type{fakeType(id.Identity, 4), fakeType(id.Contact, 1), fakeType(id.Org, 1)}
}

func newFS() *vfs.MemFS { return vfs.NewCrashableMem() }

func newRig(t *testing.T, opts func(*actornode.Options)) *rig {
	r := &rig{t: t, fs: newFS(), opts: opts}
	r.start()
	return r
}

func (r *rig) start() {
	r.t.Helper()
	r.reg = prometheus.NewRegistry()
	o := actornode.Options{Types: fakeKinds(), Now: time.Now, Rand: randtest.New(7), Registerer: r.reg,
		Logger: slog.New(slog.NewTextHandler(testLog{r.t}, &slog.HandlerOptions{Level: slog.LevelError}))}
	if r.opts != nil {
		r.opts(&o)
	}
	eraser := privacy.New(privacy.Options{Now: o.Now})
	o.Handlers = append(eraser.Handlers(), o.Handlers...)
	n, err := actornode.New(o)
	if err != nil {
		r.t.Fatal(err)
	}
	eraser.Use(n)
	r.node = n
	jo := journaltest.Options(r.fs)
	jo.Now, jo.Rand = time.Now, randtest.New(7)
	if r.jopt != nil {
		r.jopt(&jo)
	}
	h, err := journaltest.NewHost(jo, n.Watcher())
	if err != nil {
		r.t.Fatal(err)
	}
	r.host = h
	r.proxy = &journalProxy{Host: h}
	n.Start(r.proxy)
	if err := h.Start(); err != nil {
		r.t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	if err := n.Ready(ctx); err != nil {
		r.t.Fatal("not ready: ", err)
	}
	r.down = false
}

func (r *rig) stop() {
	if r.down {
		return
	}
	r.down = true
	r.node.Stop()
	r.host.Close()
	time.Sleep(10 * time.Millisecond) // protoactor counts messages to stopped actors for a millisecond, and its goroutine must end with the bubble
}

// kill restarts the node with the data that a power cut at this moment would leave.
func (r *rig) kill() {
	fs := r.fs.CrashClone(vfs.CrashCloneCfg{})
	r.stop()
	r.fs = fs
	r.start()
}

// journalProxy is between the node and the journal. It can refuse, delay or count batches.
type journalProxy struct {
	*journaltest.Host
	mu      sync.Mutex
	propose func(p journal.Proposal, pass func(journal.Proposal) error) error
	batches []*journal.Batch
	slow    time.Duration // each load takes so long
	reads   func(done func(error))
}

func (t *journalProxy) ReadIndex(shard uint16, term uint64, done func(error)) {
	t.mu.Lock()
	f := t.reads
	t.mu.Unlock()
	if f != nil {
		f(done)
		return
	}
	t.Host.ReadIndex(shard, term, done)
}

func (t *journalProxy) Load(shard uint16, ref id.Ref, head func([]journal.Row) uint64) (journal.Loaded, error) {
	t.mu.Lock()
	slow := t.slow
	t.mu.Unlock()
	time.Sleep(slow)
	return t.Host.Load(shard, ref, head)
}

// FindReceived returns late, so that other things happen between the read and its use.
func (t *journalProxy) FindReceived(shard uint16, ref, source id.Ref, seq uint64) (*journal.Received, error) {
	defer time.Sleep(time.Millisecond)
	return t.Host.FindReceived(shard, ref, source, seq)
}

func (t *journalProxy) Propose(p journal.Proposal) error {
	t.mu.Lock()
	f := t.propose
	t.batches = append(t.batches, p.Batch)
	t.mu.Unlock()
	if f != nil {
		return f(p, t.Host.Propose)
	}
	return t.Host.Propose(p)
}

func (t *journalProxy) slower(d time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.slow = d
}

func (t *journalProxy) set(f func(p journal.Proposal, pass func(journal.Proposal) error) error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.propose = f
}

type testLog struct{ t *testing.T }

func (l testLog) Write(b []byte) (int, error) {
	line, _, _ := strings.Cut(string(b), `\n`)
	l.t.Log(strings.TrimSpace(line))
	return len(b), nil
}

func fakeRef(n int) id.Ref { return ref(id.Identity, n) }
func ref(k id.Kind, n int) id.Ref {
	var i id.ID
	copy(i[:], fmt.Sprintf("entity-%09d", n))
	return id.Ref{Kind: k, ID: i}
}

func key(n int) id.ID {
	var i id.ID
	copy(i[:], fmt.Sprintf("key----%09d", n))
	return i
}

var sender = event.Customer(id.ID{1})

// send sends a command and returns a channel for the answer.
func (r *rig) send(target id.Ref, k id.ID, text string, args ...any) chan actors.Answer {
	got := make(chan actors.Answer, 2)
	r.node.Ask(actors.Ask{Target: target, By: sender, Key: k, Body: newText(text, args...), Done: func(a actors.Answer) { got <- a }})
	return got
}

func (r *rig) ask(target id.Ref, text string, args ...any) actors.Answer {
	return <-r.send(target, id.ID{}, text, args...)
}

func (r *rig) reply(target id.Ref, text string, args ...any) string {
	r.t.Helper()
	return show(r.ask(target, text, args...))
}

// show formats an answer.
func show(a actors.Answer) string {
	s := "ok"
	switch {
	case a.Err != nil:
		s = a.Err.Error()
	case a.Refusal != nil:
		s = string(a.Refusal.Code)
	}
	if w, ok := a.Reply.(*textMessage); ok && w != nil {
		s += ": " + w.text
	}
	return s
}

func (r *rig) view(target id.Ref) string {
	r.t.Helper()
	v, err := r.node.View(context.Background(), target)
	if err != nil {
		return err.Error()
	}
	return v.(*textMessage).text
}

func (r *rig) metric(name string) float64 {
	all, err := r.reg.Gather()
	if err != nil {
		r.t.Fatal(err)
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

// bubble runs a test in a synctest bubble and stops the rig at its end.
func bubble(t *testing.T, opts func(*actornode.Options), f func(r *rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, opts)
		defer r.stop()
		f(r)
	})
}

func want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}
