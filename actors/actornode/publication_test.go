package actornode_test

import (
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors/actornode"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// mirror is a subscriber that drops a view which an event has overtaken, as a gateway does.
type mirror struct {
	viewRecorder
	guard sync.Mutex
	seq   uint64
	shown string
}

func (m *mirror) Events(list []event.Event) {
	m.guard.Lock()
	defer m.guard.Unlock()
	m.seq = list[len(list)-1].Seq
}

func (m *mirror) View(view event.Message) {
	m.guard.Lock()
	defer m.guard.Unlock()
	text := view.(*textMessage).text
	if uint64(strings.Count(text, "|")+1) >= m.seq {
		m.shown = text
	}
}

func (m *mirror) shows(line string) bool {
	m.guard.Lock()
	defer m.guard.Unlock()
	return strings.Contains(m.shown, line)
}

// withRoutineEvents makes agents whose event "routine" is followed by no view. Their views fail while broken is set.
func withRoutineEvents(broken *atomic.Bool) func(*actornode.Options) {
	agent := fakeType(id.Agent, 4)
	agent.ViewEvery = 250 * time.Millisecond
	agent.Publication = func(body event.Message, _ uint32) entity.Publication {
		if body != nil && body.(*textMessage).text == "routine" {
			return entity.AsEvent
		}
		return entity.AsEvent | entity.InNextView
	}
	agent.View = func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message {
		if broken.Load() {
			panic("fake view")
		}
		return m.(*fakeMachine).View()
	}
	return func(o *actornode.Options) { o.Types = []entity.Type{agent, fakeType(id.Org, 1)} }
}

func TestAViewThatAnEventHasOvertakenIsSentAgain(t *testing.T) {
	bubble(t, withRoutineEvents(new(atomic.Bool)), func(r *rig) {
		agent, m := ref(id.Agent, 1), &mirror{}
		r.reply(agent, "add first")
		defer r.node.Subscribe(agent, m)()
		time.Sleep(time.Second)
		r.proxy.mu.Lock()
		r.proxy.reads = func(done func(error)) { time.AfterFunc(time.Second, func() { done(nil) }) }
		r.proxy.mu.Unlock()
		r.send(agent, key(1), "none") // views wait behind the ReadIndex of its answer
		synctest.Wait()
		r.reply(agent, "add special")
		time.Sleep(100 * time.Millisecond)
		r.reply(agent, "add routine")
		time.Sleep(5 * time.Second)
		want(t, "the view has the event", m.shows("special"), true)
	})
}

func TestAnyEventRepairsAViewThatHasFailed(t *testing.T) {
	var broken atomic.Bool
	bubble(t, withRoutineEvents(&broken), func(r *rig) {
		agent, m := ref(id.Agent, 1), &mirror{}
		r.reply(agent, "add first")
		defer r.node.Subscribe(agent, m)()
		time.Sleep(time.Second)
		broken.Store(true)
		r.reply(agent, "add special")
		time.Sleep(time.Second)
		broken.Store(false)
		time.Sleep(time.Minute)
		want(t, "before the next event", m.shows("special"), false)
		r.reply(agent, "add routine")
		time.Sleep(time.Second)
		want(t, "after it", m.shows("special"), true)
	})
}
