package shardactor

import (
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors/mailbox"
	"parley/internal/backoff"
)

// A shard whose actor panics again pauses before it reads the log, for twice as long each time. Calls wait meanwhile.
const (
	firstPause   = 100 * time.Millisecond
	longestPause = 5 * time.Second
	calmAfter    = 30 * time.Second // without a panic; the next restart then has no pause
)

// panicHistory counts the panics of a shard's actor that have followed each other closely.
type panicHistory struct {
	count int
	last  time.Time
}

func (h *panicHistory) add(now time.Time) {
	if now.Sub(h.last) > calmAfter {
		h.count = 0
	}
	h.count++
	h.last = now
}

func (h *panicHistory) pause() time.Duration {
	if h.count < 2 {
		return 0
	}
	return backoff.Delay(firstPause, longestPause, h.count-2)
}

// restarting is the supervisor of the shards of a node. It logs the panic of a shard's actor, and restarts the actor
// unless the shard has ended. The shards share one supervisor, because protoactor never removes a guardian.
type restarting struct{ host *Host }

// HandleFailure implements actor.SupervisorStrategy. It runs on the goroutine of the actor that has panicked.
func (r restarting) HandleFailure(
	_ *actor.ActorSystem, s actor.Supervisor, child *actor.PID, _ *actor.RestartStatistics, reason, _ any,
) {
	log := r.host.Log.With(mailbox.PanicAttrs(reason)...)
	stored, running := r.host.byActor.Load(child.Id)
	if !running {
		log.Error("a shard's actor has failed while it stopped")
		return
	}
	l := stored.(*Shard)
	l.panics.add(r.host.Now())
	log.Error("a shard's actor has failed", "shard", l.Shard, "pause", l.panics.pause())
	if l.Ended.Load() {
		s.StopChildren(child)
		return
	}
	s.RestartChildren(child)
}

// started handles the first message of an actor, also after a restart.
func (s *shardActor) started() {
	l, self := s.lease, s.ctx.Self()
	l.pid.Store(self)
	if l.Ended.Load() { // in protoactor, a restart undoes a stop that has come before it
		s.stopping = true
		s.ctx.Stop(self)
		return
	}
	l.host.byActor.Store(self.Id, l)
	switch {
	case !l.begun.Load():
	case l.panics.pause() > 0:
		s.after(l.panics.pause(), (*shardActor).start)
	default:
		s.start()
	}
}
