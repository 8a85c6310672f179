package loadtest_test

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"sync"
	"time"

	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/hub"
)

// recorder is a session that receives the events of one conversation through a gateway. When that gateway fails, it continues
// at another one from its last position.
type recorder struct {
	sync.Mutex
	who     event.Author
	numbers []uint64 // as they came
	node    int      // whose gateway
	life    *hub.Hub // of which run
	gone    bool
}

// at keeps the recorder connected to a running gateway. It is called repeatedly.
func (e *recorder) at(s *loadRound, talk id.Ref, dice *rand.Rand) {
	s.pick(dice, func(n *threenodes.Node) {
		e.Lock()
		here := e.life != nil && s.hubs[e.node] == e.life
		last := e.last()
		e.Unlock()
		if here {
			return
		}
		h := s.hubs[n.Index]
		s.recorders = append(s.recorders, e)
		e.Lock()
		e.node, e.life = n.Index, h
		e.Unlock()
		h.Follow(talk.ID, e.who.IsAgent(), hub.Cursor{Last: last}, &recorderRun{recorder: e, at: h})
	})
}

func (e *recorder) last() uint64 {
	if len(e.numbers) == 0 {
		return 0
	}
	return e.numbers[len(e.numbers)-1]
}

// recorderRun is the recorder at one run of a gateway. Late events of an earlier run are ignored.
type recorderRun struct {
	*recorder
	at      *hub.Hub
	filling bool
}

// Event implements hub.Subscriber.
func (e *recorderRun) Event(f *hub.Follow, n uint64, _ []byte) {
	e.Lock()
	defer e.Unlock()
	if f.Live && n > f.Last && e.life == e.at {
		f.Last = n
		e.numbers = append(e.numbers, n)
	}
}

// Behind implements hub.Subscriber.
func (e *recorderRun) Behind(f *hub.Follow) {
	e.Lock()
	defer e.Unlock()
	if !e.filling && e.life == e.at {
		e.filling = true
		go e.fill(f)
	}
}

// fill reads missed events until it has them all or the gateway has failed.
func (e *recorderRun) fill(f *hub.Follow) {
	for e.goesOn(f) {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		err := f.Fill(ctx, e.note)
		cancel()
		if err != nil {
			pass(100 * time.Millisecond)
		}
	}
}

func (e *recorderRun) goesOn(f *hub.Follow) bool {
	e.Lock()
	defer e.Unlock()
	e.filling = !f.Live && e.life == e.at && !e.gone
	return e.filling
}

// note records an event. Its number is read from the frame.
func (e *recorderRun) note(frame []byte) error {
	var has struct{ Seq uint64 }
	if err := json.Unmarshal(frame[headerOf(frame):], &has); err != nil {
		return err
	}
	e.Lock()
	defer e.Unlock()
	if e.life == e.at {
		e.numbers = append(e.numbers, has.Seq)
	}
	return nil
}

// headerOf returns the length of the WebSocket header, because the hub produces whole frames.
func headerOf(frame []byte) int {
	switch frame[1] {
	case 126:
		return 4
	case 127:
		return 10
	}
	return 2
}

// Push implements hub.Subscriber.
func (e *recorderRun) Push(*hub.Follow, []byte) {}

// Changed implements hub.Subscriber.
func (e *recorderRun) Changed(*hub.Follow) {}

// Gone implements hub.Subscriber.
func (e *recorderRun) Gone(*hub.Follow) {
	e.Lock()
	defer e.Unlock()
	e.gone = e.life == e.at
}

// Author implements hub.Subscriber.
func (e *recorderRun) Author() event.Author { return e.who }
