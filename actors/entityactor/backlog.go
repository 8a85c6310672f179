package entityactor

import (
	"slices"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/id"
)

const (
	backlogStands = time.Second      // a backlog that ends sooner was a burst or an election
	longestShed   = 15 * time.Second // refused callers wait for the age of the backlog up to this, and for up to as long again
)

// shed answers busy in place of an outcome that would begin a conversation while the shard has a standing backlog of effects, and
// reports whether it did. Agents are not refused, and neither is the repetition of a start that was accepted.
func (e *entityActor) shed(c *Call, out *entity.Outcome) bool {
	since, h := e.lease.BacklogSince.Load(), e.lease.host
	if since == 0 || c.Class != ClientCall || c.Input.Receipt != nil || c.Input.By.IsAgent() {
		return false
	}
	age := h.Now().Sub(time.UnixMilli(since)).Abs()
	begins := func(s entity.Send) bool {
		return s.Target.Kind == id.Conversation && h.Types[id.Conversation].Creates(s.Body)
	}
	if age < backlogStands || !slices.ContainsFunc(out.Effects, begins) {
		return false
	}
	h.Metrics.shed.Inc()
	wait, spread := min(age, longestShed), time.Duration(e.ref.ID[len(e.ref.ID)-1]) // the last byte of an id is random
	c.Finish(actors.Answer{Err: actors.ErrBusy, RetryAfter: wait + wait*spread/256})
	return true
}
