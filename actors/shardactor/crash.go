package shardactor

import (
	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/id"
)

// Crash makes the actor of an entity panic. Later calls wait until the supervisor has stopped it, and then start a
// new one. Errors: ErrNotHere, and ErrBusy if the entity is not in memory or is leaving it.
func (l *Shard) Crash(r id.Ref, done func(error)) {
	l.ask(func(s *shardActor) {
		k, live := s.children[r]
		if _, closing := s.closing[r]; closing || !live {
			done(actors.ErrBusy)
			return
		}
		s.closing[r] = nil
		s.ctx.Send(k.pid, entityactor.Crash())
		done(nil)
	}, done)
}
