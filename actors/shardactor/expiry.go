package shardactor

import (
	"time"

	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/id"
)

const (
	keySweep    = time.Minute
	maxExpired  = 500 // maximum number of keys in one batch
	expireAfter = 2 * time.Second
)

// expireKeys deletes client keys and received effects that are older than a day. They are deleted by a batch in the log and not
// according to each node's own clock, so that the replicas remain equal.
//
// While a search is unfinished, the pauses shrink with the number of shards, so that every cluster can delete keys at the same rate.
func (s *shardActor) expireKeys() {
	l := s.lease
	before := l.host.Now().Add(-entityactor.RememberFor)
	l.host.Loaders.Do(func() {
		old, err := l.host.ShardJournal.Expired(l.Shard, before, maxExpired)
		unfinished := l.host.ShardJournal.ExpiryUnfinished(l.Shard)
		pause := func(d time.Duration) time.Duration {
			if unfinished {
				return d * time.Duration(l.host.Shards) / id.MaxShards
			}
			return d
		}
		l.tell(func(s *shardActor) {
			if err != nil || len(old) == 0 {
				s.after(pause(keySweep), (*shardActor).expireKeys)
				return
			}
			s.proposeOwn(&journal.Batch{Expire: old}, func(s *shardActor, _ bool) {
				s.after(pause(expireAfter), (*shardActor).expireKeys)
			})
		})
	})
}

// expire schedules the deletion of a key whose sender has too many.
func (s *shardActor) expire(x journal.ExpiredKey) {
	s.excessKeys = append(s.excessKeys, x)
	if len(s.excessKeys) == 1 {
		s.after(expireAfter, (*shardActor).flushExcessKeys)
	}
}

func (s *shardActor) flushExcessKeys() {
	batch := s.excessKeys[:min(len(s.excessKeys), maxExpired)]
	s.proposeOwn(&journal.Batch{Expire: batch}, func(s *shardActor, ok bool) {
		if ok {
			s.excessKeys = s.excessKeys[len(batch):]
		}
		if len(s.excessKeys) > 0 {
			s.after(expireAfter, (*shardActor).flushExcessKeys)
		}
	})
}
