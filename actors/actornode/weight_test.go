package actornode_test

import (
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"
	"weak"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/journal/journaltest"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/internal/randtest"
	"parley/internal/testlevel"
)

// heap returns the memory in use after two garbage collections; the first one leaves objects with finalizers.
func heap() uint64 {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

// idleMost is what an idle entity may weigh beside its own state, bytes.
const idleMost = 1024

// 20,000 entities have handled one command each and are idle.
func TestIdleEntityIsLight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if got := idle(t, testlevel.RaceSize(500, 20_000)); got > idleMost && !testlevel.Race {
			t.Errorf("%.0f bytes per idle entity, at most %d", got, idleMost)
		} else {
			t.Logf("%.0f bytes per idle entity", got)
		}
	})
}

func idle(t *testing.T, entities int) float64 {
	n, err := actornode.New(actornode.Options{Types: []entity.Type{fakeType(id.Identity, 1<<30), fakeType(id.Org, 1)}, Now: time.Now, Rand: randtest.New(7)})
	if err != nil {
		t.Fatal(err)
	}
	h, err := journaltest.NewHost(journaltest.Options(newFS()), n.Watcher())
	if err != nil {
		t.Fatal(err)
	}
	n.Start(h)
	if err := h.Start(); err != nil {
		t.Fatal(err)
	}
	defer h.Close()
	defer n.Stop()
	if err := n.Ready(t.Context()); err != nil {
		t.Fatal(err)
	}
	before := heap()
	var all sync.WaitGroup
	for i := range entities {
		all.Add(1)
		n.Ask(actors.Ask{Target: fakeRef(i), By: sender, Deadline: time.Second, Body: newText("none"), Done: func(actors.Answer) { all.Done() }})
		if i%20 == 0 {
			all.Wait() // the runtime keeps a record for each goroutine of its busiest moment, which would be counted
		}
		if i%500 == 0 {
			time.Sleep(2 * time.Second) // their deadlines have passed
		}
	}
	all.Wait()
	time.Sleep(2 * time.Second)
	if got := n.Entities()[id.Identity]; got != entities {
		t.Fatalf("%d entities in memory", got)
	}
	own := float64(unsafe.Sizeof(fakeMachine{}))
	return (float64(heap())-float64(before))/float64(entities) - own
}

// Neither an entity nor its shard keeps the commands that are answered, although their deadlines have not passed.
func TestAnsweredCommandsAreGarbage(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		ask := func(verb string) weak.Pointer[textMessage] {
			body, answered := newText("%s one", verb), make(chan struct{})
			r.node.Ask(actors.Ask{Target: fakeRef(1), By: sender, Body: body, Done: func(actors.Answer) { close(answered) }})
			<-answered
			return weak.Make(body)
		}
		written := ask("add")
		for range 10 {
			ask("none")
		}
		synctest.Wait()
		runtime.GC()
		want(t, "the command of the last batch", written.Value(), nil)
	})
}
