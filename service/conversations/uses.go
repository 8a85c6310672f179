package conversations

import (
	"sync"
	"time"

	"parley/actors"
	"parley/engine/answers"
	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/engine/msg/art"
	"parley/service"
	"parley/service/backend"
)

// usesEvery is how long uses are gathered before they are written.
const usesEvery = 30 * time.Second

// uses counts messages that came from canned responses, and suggested articles. A message costs an addition in memory; see engine/DESIGN.md.
type uses struct {
	Backend backend.Backend

	mu struct {
		sync.Mutex
		counts map[id.Ref]map[id.ID]uint64 // by the entity that has the response
		timer  *time.Timer                 // nil: nothing has been counted since the last time
	}
}

func (u *uses) add(home id.Ref, answer id.ID) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.mu.timer == nil {
		u.mu.counts, u.mu.timer = map[id.Ref]map[id.ID]uint64{}, time.AfterFunc(usesEvery, u.Flush)
	}
	if u.mu.counts[home] == nil {
		u.mu.counts[home] = map[id.ID]uint64{}
	}
	u.mu.counts[home][answer]++
}

// Flush writes what was counted. Nobody waits for it, and what cannot be written is lost.
func (u *uses) Flush() {
	u.mu.Lock()
	counts := u.mu.counts
	if u.mu.timer != nil {
		u.mu.timer.Stop()
	}
	u.mu.counts, u.mu.timer = nil, nil
	u.mu.Unlock()
	for home, of := range counts {
		u.Backend.Ask(actors.Ask{Target: home, By: event.System, Done: func(actors.Answer) {}, Body: counting(home, of)})
	}
}

// counting returns the command that adds counts to an entity: the uses of canned responses, or the customers to whom articles were suggested.
func counting(home id.Ref, of map[id.ID]uint64) event.Message {
	use, count := &ans.Use{}, &art.Count{}
	for i, n := range of {
		use.Uses = append(use.Uses, &ans.Uses{Id: i.Bytes(), Count: n})
		count.Counts = append(count.Counts, &art.Counts{Id: i.Bytes(), Suggested: n})
	}
	if home == articles.Base {
		return &art.Command{Body: &art.Command_Count{Count: count}}
	}
	return &ans.Command{Body: &ans.Command_Use{Use: use}}
}

// countUse has a message that came from a canned response counted once it is accepted.
func (svc *Service) countUse(x *service.Exec, answer id.ID, ok func(event.Message) any) func(event.Message) any {
	if answer.IsZero() {
		return ok
	}
	return func(reply event.Message) any {
		svc.uses.add(answers.Home(answer, x.Caller.ID), answer)
		return ok(reply)
	}
}
