package journal_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"

	"parley/cluster/internal/sim"
	"parley/cluster/journal"
	"parley/internal/testlevel"
)

// logModel is a simple log of one group: a slice.
type logModel struct {
	hard    journal.HardState
	cut     uint64
	cutTerm uint64
	entries []journal.LogEntry // entries[0].Index is cut+1
	applied uint64
	conf    string
	confAt  uint64 // index of the last applied change of members
	hash    uint64 // returned by the store when applied; the model cannot compute it, but it must come back
}

func (m *logModel) last() uint64 { return m.cut + uint64(len(m.entries)) }

func (m *logModel) clone() logModel {
	c := *m
	c.entries = slices.Clone(m.entries)
	return c
}

// storeModel has the expected data of two groups, and the states that are possible after a power loss: all since the last
// sync.
type storeModel struct {
	t       *testing.T
	fs      *vfs.MemFS
	s       *journal.Store
	groups  [2]logModel
	history [][2]logModel
	synced  int // history[synced] is certainly on disk
}

var modelShards = [2]uint16{shard7, 9}

func (m *storeModel) remember(synced bool) {
	m.history = append(m.history, [2]logModel{m.groups[0].clone(), m.groups[1].clone()})
	if synced {
		m.synced = len(m.history) - 1
	}
}

// change is a random write to one group and its result in the model.
func (m *storeModel) change(t *rapid.T, n int) journal.LogWrite {
	g := &m.groups[n]
	w := journal.LogWrite{Shard: modelShards[n]}
	if rapid.Bool().Draw(t, "append") {
		first := g.last() + 1
		if least := max(g.applied, g.cut) + 1; rapid.IntRange(0, 3).Draw(t, "overwrite") == 0 && least < first {
			first = rapid.Uint64Range(least, first-1).Draw(t, "first")
			g.hard.Term++ // only a new leader overwrites
			g.entries = slices.Clone(g.entries[:first-g.cut-1])
			g.hard.Commit = min(g.hard.Commit, g.last())
		}
		for range rapid.IntRange(1, 5).Draw(t, "count") {
			w.Entries = append(w.Entries, m.entry(t, modelShards[n], g))
			g.entries = append(g.entries, w.Entries[len(w.Entries)-1])
		}
	}
	if rapid.Bool().Draw(t, "hard") {
		g.hard.Vote = rapid.Uint64Range(0, 3).Draw(t, "vote")
		if rapid.Bool().Draw(t, "commit") {
			g.hard.Commit = rapid.Uint64Range(min(g.hard.Commit, g.last()), g.last()).Draw(t, "index")
		}
	}
	hard := g.hard
	w.Hard = &hard
	if g.applied > g.cut && rapid.IntRange(0, 4).Draw(t, "cut") == 0 {
		w.Cut = rapid.Uint64Range(g.cut+1, g.applied).Draw(t, "at")
		g.cutTerm = g.entries[w.Cut-g.cut-1].Term
		g.entries = slices.Clone(g.entries[w.Cut-g.cut:])
		g.cut = w.Cut
	}
	return w
}

func (m *storeModel) entry(t *rapid.T, shard uint16, g *logModel) journal.LogEntry {
	e := journal.LogEntry{Index: g.last() + 1, Term: g.hard.Term}
	switch rapid.IntRange(0, 9).Draw(t, "kind") {
	case 0: // a leader's first entry
	case 1:
		e.Type, e.Payload = journal.Change, fmt.Appendf(nil, "members %d", e.Index)
	default:
		size := rapid.SampledFrom([]int{1, 100, 30 << 10}).Draw(t, "size")
		b := &journal.Batch{Shard: shard, Entity: conv(1), Epoch: e.Term, Rows: []journal.Row{{Sub: journal.SubRows, Value: make([]byte, size)}}}
		payload, err := journal.EncodeBatch(b)
		if err != nil {
			t.Fatal(err)
		}
		e.Payload = payload
	}
	return e
}

func (m *storeModel) write(t *rapid.T) {
	var ws []journal.LogWrite
	for n := range modelShards {
		if rapid.Bool().Draw(t, "group") {
			ws = append(ws, m.change(t, n))
		}
	}
	sync := rapid.Bool().Draw(t, "sync")
	if err := m.s.Write(ws, sync); err != nil {
		t.Fatal(err)
	}
	if len(ws) > 0 {
		m.remember(sync)
	}
}

func (m *storeModel) apply(t *rapid.T) {
	n := rapid.IntRange(0, 1).Draw(t, "group")
	g := &m.groups[n]
	if g.applied == g.last() {
		return
	}
	from := g.applied + 1 - rapid.Uint64Range(0, min(2, g.applied-g.cut)).Draw(t, "again")
	to := rapid.Uint64Range(g.applied+1, g.last()).Draw(t, "to")
	var items []journal.Committed
	for _, e := range g.entries[from-g.cut-1 : to-g.cut] {
		c := journal.Committed{Shard: modelShards[n], Entry: e}
		if e.Type == journal.Change {
			c.Conf = e.Payload
			if e.Index > g.applied {
				g.conf, g.confAt = string(e.Payload), e.Index
			}
		}
		items = append(items, c)
	}
	outcomes, err := m.s.Apply(items)
	if err != nil {
		t.Fatal(err)
	}
	for i, out := range outcomes {
		if skipped := items[i].Entry.Index <= g.applied; skipped != (out == 0) {
			t.Fatalf("entry %d with %d applied ended as %d", items[i].Entry.Index, g.applied, out)
		}
	}
	g.applied = to
	g.hash = m.s.Group(modelShards[n]).Hash
	m.remember(false)
}

// reads compares all readable data of the log with one state of the model and returns the difference, "" if there is none.
// commit is the expected commit index.
func reads(s *journal.Store, shard uint16, g *logModel, commit uint64) string {
	got := s.Group(shard)
	want := journal.Group{State: journal.Held, Replica: 1, Hard: g.hard, First: g.cut + 1, Last: g.last(),
		Applied: g.applied, AppliedTerm: got.AppliedTerm, Hash: g.hash, LogBytes: got.LogBytes}
	want.Hard.Commit = commit
	if g.conf != "" {
		want.Conf = []byte(g.conf)
	}
	if !reflect.DeepEqual(got, want) {
		return fmt.Sprintf("group %+v, want %+v", got, want)
	}
	all, err := s.Entries(shard, g.cut+1, g.last()+1, 0)
	if err != nil || len(all) != len(g.entries) {
		return fmt.Sprintf("%d entries, want %d: %v", len(all), len(g.entries), err)
	}
	for i, e := range all {
		w := g.entries[i]
		if e.Index != w.Index || e.Term != w.Term || e.Type != w.Type || string(e.Payload) != string(w.Payload) {
			return fmt.Sprintf("entry %d of term %d, want %d of %d", e.Index, e.Term, w.Index, w.Term)
		}
		if term, err := s.Term(shard, w.Index); err != nil || term != w.Term {
			return fmt.Sprintf("term of %d is %d, want %d: %v", w.Index, term, w.Term, err)
		}
	}
	return edges(s, shard, g)
}

// edges reads indexes that do not exist.
func edges(s *journal.Store, shard uint16, g *logModel) string {
	if term, err := s.Term(shard, g.cut); err != nil || term != g.cutTerm {
		return fmt.Sprintf("term of the cut %d is %d, want %d: %v", g.cut, term, g.cutTerm, err)
	}
	if _, err := s.Term(shard, g.cut-1); !errors.Is(err, journal.ErrCompacted) {
		return fmt.Sprintf("term before the cut: %v", err)
	}
	if _, err := s.Term(shard, g.last()+1); !errors.Is(err, journal.ErrUnavailable) {
		return fmt.Sprintf("term behind the end: %v", err)
	}
	if _, err := s.Entries(shard, g.cut, g.last()+1, 0); !errors.Is(err, journal.ErrCompacted) {
		return fmt.Sprintf("entries from the cut: %v", err)
	}
	if _, err := s.Entries(shard, g.last()+1, g.last()+2, 0); !errors.Is(err, journal.ErrUnavailable) {
		return fmt.Sprintf("entries behind the end: %v", err)
	}
	if few, err := s.Entries(shard, g.cut+1, g.last()+1, 1); err != nil || len(g.entries) > 0 && len(few) < 1 {
		return fmt.Sprintf("entries of at most one byte: %d, %v", len(few), err)
	}
	return ""
}

func (m *storeModel) compare(t *rapid.T) {
	for n, shard := range modelShards {
		if diff := reads(m.s, shard, &m.groups[n], m.groups[n].hard.Commit); diff != "" {
			t.Fatalf("shard %d: %s", shard, diff)
		}
	}
}

// reopen opens the data after a restart or a power loss, and determines which of the possible logs it has. Then it applies the entries again
// whose changes were lost.
func (m *storeModel) reopen(t *rapid.T, fs *vfs.MemFS) {
	closed := fs == m.fs
	if err := m.s.Close(); err != nil {
		t.Fatal(err)
	}
	m.fs = fs
	if rapid.Bool().Draw(t, "direct") {
		m.s = openStore(m.t, journal.WithDirectWAL(fs), nil)
	} else {
		m.s = openStore(m.t, fs, nil)
	}
	var diffs []string
	for n := len(m.history) - 1; n >= m.synced; n-- {
		state := m.history[n]
		var diff string
		for i := range state {
			least := max(state[i].cut, m.history[m.synced][i].confAt)
			if closed {
				least = state[i].applied
			}
			diff += readsAfterCrash(m.s, modelShards[i], state[i], least)
		}
		if diff == "" {
			m.groups = [2]logModel{state[0].clone(), state[1].clone()}
			m.history, m.synced = nil, 0
			for i := range m.groups {
				m.replay(t, modelShards[i], &m.groups[i])
			}
			m.remember(true)
			return
		}
		diffs = append(diffs, diff)
	}
	t.Fatalf("the store came back in no state it was in since the last sync:\n%q", diffs)
}

// readsAfterCrash is reads for a store whose state may be as old as the index least, and whose commit index may be a little older.
func readsAfterCrash(s *journal.Store, shard uint16, g logModel, least uint64) string {
	got := s.Group(shard)
	if got.Applied < least || got.Applied > g.applied {
		return fmt.Sprintf("applied %d, want %d to %d", got.Applied, least, g.applied)
	}
	if c := got.Hard.Commit; c < got.Applied || c+256 <= g.hard.Commit || c > max(g.hard.Commit, g.applied) {
		return fmt.Sprintf("commit %d with %d applied, was %d", c, got.Applied, g.hard.Commit)
	}
	g.applied, g.hash, g.conf = got.Applied, got.Hash, string(got.Conf) // compared after replay
	return reads(s, shard, &g, got.Hard.Commit)
}

func (m *storeModel) replay(t *rapid.T, shard uint16, g *logModel) {
	got := m.s.Group(shard)
	g.hard.Commit = got.Hard.Commit
	for _, e := range g.entries[got.Applied-g.cut : g.applied-g.cut] {
		c := journal.Committed{Shard: shard, Entry: e}
		if e.Type == journal.Change {
			c.Conf = e.Payload
		}
		if _, err := m.s.Apply([]journal.Committed{c}); err != nil {
			t.Fatal(err)
		}
	}
	if err := journal.Sync(m.s); err != nil {
		t.Fatal(err)
	}
}

// TestStoreAgainstModel writes, overwrites, truncates and applies two groups at random, with power losses that keep a share of
// the unsynced data. After each, the logs of both groups are in a common state that is not older than the last sync, and they contain the
// entries that lead from the stored state to the one before the power loss.
func TestStoreAgainstModel(t *testing.T) { rapid.Check(t, storeRun(t)) }

// TestSimStore does the same from as many seeds as -sim.rounds says.
func TestSimStore(t *testing.T) {
	rounds := 3
	if testlevel.Race {
		rounds = 1
	}
	sim.Each(t, sim.RoundsOr(rounds), func(t *testing.T, seed uint64) {
		steps := make([]byte, 1<<20)
		rng := sim.Rand(seed, "store")
		for i := range steps {
			steps[i] = byte(rng.Uint32())
		}
		rapid.MakeFuzz(storeRun(t))(t, steps)
	})
}

func storeRun(t *testing.T) func(*rapid.T) {
	return func(rt *rapid.T) {
		m := &storeModel{t: t, fs: vfs.NewCrashableMem()}
		m.s = openStore(t, m.fs, func(o *journal.Options) { o.MemTableBytes = 256 << 10 })
		defer func() { m.s.Close() }()
		for n := range m.groups {
			m.groups[n] = logModel{hard: journal.HardState{Term: 5, Commit: 10}, cut: 10, cutTerm: 5, applied: 10}
		}
		m.remember(true)
		rt.Repeat(map[string]func(*rapid.T){
			"write":  m.write,
			"write2": m.write,
			"apply":  m.apply,
			"restart": func(t *rapid.T) {
				m.synced = len(m.history) - 1
				m.reopen(t, m.fs)
			},
			"powerLoss": func(t *rapid.T) {
				keep := rapid.SampledFrom([]int{0, 30, 70}).Draw(t, "keep")
				rng := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
				m.reopen(t, m.fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: keep, RNG: rng}))
			},
			"": m.compare,
		})
	}
}
