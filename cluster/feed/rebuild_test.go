package feed

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// A rebuild of the history takes historySize times perEntity, which is ten seconds.
const (
	historySize = 1000
	perEntity   = 10 * time.Millisecond
)

func numbered(n int) id.Ref {
	return id.Ref{Kind: id.Conversation, ID: id.ID{14: byte(n >> 8), 15: byte(n)}}
}

// pacedIndex has the texts of each conversation, and needs perEntity for each one in a rebuild.
type pacedIndex struct {
	*textIndex
	texts map[id.Ref][]string
}

func newPaced(t *testing.T) *pacedIndex { return &pacedIndex{newWords(t), map[id.Ref][]string{}} }

func (p *pacedIndex) add(e id.Ref, events []journal.Event) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, ev := range events {
		p.texts[e] = append(p.texts[e], text(p.t, ev))
	}
}

func (p *pacedIndex) setCursor(shard uint16, at uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.at[shard] = at
}

func (p *pacedIndex) Reset(shard uint16, at Pinned) error {
	p.setCursor(shard, Partial)
	for e, err := range at.Entities(id.Conversation) {
		if err != nil {
			return err
		}
		events, err := at.Events(e, 1, 0)
		if err != nil {
			return err
		}
		p.add(e, events)
		time.Sleep(perEntity)
	}
	p.setCursor(shard, at.Index())
	return nil
}

func (p *pacedIndex) Apply(_ uint16, _ uint64, changes []Change) error {
	for _, c := range changes {
		p.add(c.Entity, c.Events)
	}
	return nil
}

func (p *pacedIndex) all() map[id.Ref][]string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.texts)
}

// liveIndex wants the conversations first that end with the text "open".
type liveIndex struct{ *pacedIndex }

func (l liveIndex) First(events []journal.Event) bool {
	return text(l.t, events[len(events)-1]) == "open"
}

// withRebuild runs a test while an index rebuilds shard 7. The last conversation is open.
func withRebuild(t *testing.T, i Index, test func(*rig)) {
	bubble(t, func(*rig) {}, func(r *rig) {
		for n := 1; n < historySize; n++ {
			r.write(shard7, numbered(n), "old")
		}
		r.write(shard7, numbered(historySize), "open")
		r.close()
		r.open(with(i))
		test(r)
	})
}

func TestOtherShardsAreFollowedDuringARebuild(t *testing.T) {
	p := newPaced(t)
	withRebuild(t, p, func(r *rig) {
		r.write(3, numbered(5000), "elsewhere")
		r.write(shard7, numbered(1), "later")
		time.Sleep(4 * time.Second)
		r.want("another shard", p.all()[numbered(5000)], "elsewhere")
		if !r.f.Indexed(3) || r.f.Indexed(shard7) {
			t.Errorf("indexed: shard 3 %v, shard 7 %v", r.f.Indexed(3), r.f.Indexed(shard7))
		}
		if behind := r.f.CatchUp(r.t.Context(), p.Name()); len(behind) > 0 {
			t.Errorf("behind in %v: the rebuild of a shard that is led here was not awaited", behind)
		}
		r.want("a change during the rebuild", p.all()[numbered(1)], "old", "later")
		if got := r.f.Status()[0]; !r.f.Indexed(shard7) || got.Rebuild != nil {
			t.Errorf("afterwards: %+v", got)
		}
	})
}

func TestALiveIndexGetsOpenConversationsFirstAndEachEventOnce(t *testing.T) {
	p := newPaced(t)
	withRebuild(t, liveIndex{p}, func(r *rig) {
		r.want("the open conversation", p.all()[numbered(historySize)], "open")
		changed := []int{1, 900, historySize, historySize + 1} // read already, not read yet, read early, new
		for _, n := range changed {
			r.write(shard7, numbered(n), "a")
			r.write(shard7, numbered(n), "b")
		}
		ctx, cancel := context.WithTimeout(r.t.Context(), 3*time.Second)
		defer cancel()
		if behind := r.f.CatchUp(ctx, p.Name()); !slices.Contains(behind, shard7) {
			t.Errorf("behind in %v during the rebuild", behind)
		}
		check := func() {
			for i, first := range [][]string{{"old"}, {"old"}, {"open"}, nil} {
				r.want(fmt.Sprint("conversation ", changed[i]), p.all()[numbered(changed[i])], append(first, "a", "b")...)
			}
		}
		check()
		r.want("the history that is still to come", p.all()[numbered(901)])
		r.f.CatchUp(r.t.Context(), p.Name())
		check()
		if got := len(p.all()); got != historySize+1 || !r.f.Indexed(shard7) {
			t.Errorf("%d conversations, indexed: %v", got, r.f.Indexed(shard7))
		}
	})
}

func TestAnUnfinishedRebuildIsDroppedWithItsShard(t *testing.T) {
	for _, restart := range []bool{false, true} {
		t.Run(fmt.Sprint("restart ", restart), func(t *testing.T) {
			p := newPaced(t)
			withRebuild(t, p, func(r *rig) {
				if restart {
					r.f.Close()
				}
				if err := r.h.Leave(shard7); err != nil {
					t.Fatal(err)
				}
				if restart {
					r.f, _ = New(r.f.opts)
					with(p)(r)
					r.f.Start()
				}
				time.Sleep(time.Minute)
				r.want("calls", p.done(), "drop")
				if got := len(p.all()); got == historySize || r.f.Status()[0].Rebuild != nil {
					t.Errorf("the rebuild has continued to %d conversations", got)
				}
			})
		})
	}
}

// deferredIndex works its backlog off when the test says so.
type deferredIndex struct {
	*textIndex
	backlog *atomic.Int64
}

func (deferredIndex) Invalidate(uint16) {}

func (d deferredIndex) Backlog(shard uint16) int {
	if shard != shard7 {
		return 0
	}
	return int(d.backlog.Load())
}

func TestProgressOfARebuild(t *testing.T) {
	d := deferredIndex{newWords(t), new(atomic.Int64)}
	withRebuild(t, d, func(r *rig) {
		d.mu.Lock()
		d.at[shard7] = 0
		d.mu.Unlock()
		d.backlog.Store(historySize)
		r.f.Restart(d.Name())
		time.Sleep(gatherFor + 10*time.Second)
		d.backlog.Store(historySize * 3 / 4)
		want := Rebuild{Shards: 1, Done: 0.25, SecondsLeft: 30}
		if got := r.f.Status()[0].Rebuild; got == nil || *got != want || r.f.Indexed(shard7) {
			t.Errorf("progress %v, want %v", got, want)
		}
		d.backlog.Store(0)
		if got := r.f.Status()[0].Rebuild; got != nil || !r.f.Indexed(shard7) {
			t.Errorf("at the end: %v", got)
		}
	})
}
