package shardactor

import (
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

const (
	silence      = 10 * time.Second // a session that no gateway has listed for this time has ended
	presenceLook = time.Second      // minimum interval between checks
	presenceRest = 2 * time.Second  // maximum interval between checks while there are sessions
	presenceLate = 2 * time.Second  // a check that is later than this was delayed with the whole node; with the 5 s between lists, this is less than silence
	strangeFor   = 4 * time.Second  // a session that is listed over this time was in two lists
	maxUnknown   = 16               // unknown sessions that are reported per list, or a quarter of the list if that is more
	goneWait     = 5 * time.Second
)

// presence tracks which sessions are connected. Connecting and disconnecting are events of the entity. That a session is still
// connected is not logged: instead, each gateway lists its sessions every 5 s. A session that no gateway lists has ended at the
// time when it was last listed. After a change of the leader, sessions are unconfirmed until they are listed. If this machine was
// suspended, that time does not count as silence, and entities are informed again of sessions that were wrongly reported as
// ended.
type presence struct {
	s        *shardActor
	sessions map[session]*sessionTimes
	unknown  map[session]*unknownSession
	planned  bool      // a check is scheduled
	due      time.Time // time of that check
}

type session struct {
	entity id.Ref
	id     id.ID
}

// unknownSession is a session that a gateway lists but that is unknown to its entity.
type unknownSession struct {
	since, last time.Time
	told        bool // the entity was informed but did not accept the session, for example because its conversation is closed
}

type sessionTimes struct {
	last  time.Time
	asked bool // the entity is being informed that the session is gone
}

func (p *presence) init(s *shardActor) {
	p.s, p.sessions, p.unknown = s, map[session]*sessionTimes{}, map[session]*unknownSession{}
}

func (p *presence) open(rows []journal.SessionRow) {
	now := p.s.lease.host.Now()
	for _, r := range rows {
		if key, ok := sessionOf(r.Entity, r.Rest); ok {
			p.sessions[key] = &sessionTimes{last: now}
		}
	}
	p.plan()
}

// plan schedules the next check for the time at which the session that was listed least recently will have ended. There are
// additional checks in between, which detect that the machine was suspended. A shard without sessions needs no checks.
func (p *presence) plan() {
	if p.planned || len(p.sessions) == 0 {
		return
	}
	p.planned = true
	var first time.Time
	for _, h := range p.sessions {
		if first.IsZero() || h.last.Before(first) {
			first = h.last
		}
	}
	now := p.s.lease.host.Now()
	p.due = first.Add(silence)
	if soon, late := now.Add(presenceLook), now.Add(presenceRest); p.due.Before(soon) {
		p.due = soon
	} else if p.due.After(late) {
		p.due = late
	}
	p.s.at(p.due, func(s *shardActor) { s.presence.reportSilent() })
}

// sessionOf returns the session to which a row belongs. Its id is the last 16 bytes of the key.
func sessionOf(r id.Ref, rest []byte) (session, bool) {
	if len(rest) < 16 || isPush(r, rest) {
		return session{}, false
	}
	return session{entity: r, id: id.FromBytes(rest[len(rest)-16:])}, true
}

// follow adds the sessions that a batch has connected, and removes those that it has ended.
func (p *presence) follow(b *journal.Batch) {
	for _, r := range b.Rows {
		if r.Sub != journal.SubSessions {
			continue
		}
		key, ok := sessionOf(b.Entity, r.Rest)
		if !ok {
			continue
		}
		if r.Delete {
			delete(p.sessions, key)
			continue
		}
		delete(p.unknown, key)
		if p.sessions[key] == nil {
			p.sessions[key] = &sessionTimes{last: p.s.lease.host.Now()}
			p.tellAgain(key.entity)
			p.plan()
		}
	}
}

// tellAgain has an entity that accepts sessions informed again of those that it did not accept, for example while it was a ticket.
func (p *presence) tellAgain(entity id.Ref) {
	for key, s := range p.unknown {
		if key.entity == entity {
			s.told = false
		}
	}
}

// beat handles the list of sessions of a gateway.
func (p *presence) beat(live []actors.SessionPair) {
	now, left := p.s.lease.host.Now(), max(maxUnknown, len(live)/4)
	for _, pair := range live {
		key := session{entity: pair.Entity, id: pair.Session}
		if h := p.sessions[key]; h != nil {
			h.last = now
		} else if pair == actors.TurnedAway {
			p.s.lease.TurnedAway.Store(now.UnixMilli())
		} else if p.mustTell(key, now) && left > 0 {
			left--
			p.tell(key)
		}
	}
	for key, s := range p.unknown {
		if now.Sub(s.last) >= silence {
			delete(p.unknown, key)
		}
	}
}

// mustTell reports whether the entity has to be informed of a session that it does not know. The first list that contains the
// session does not count, because it may be older than the end or the start of the session.
func (p *presence) mustTell(key session, now time.Time) bool {
	s := p.unknown[key]
	if s == nil {
		s = &unknownSession{since: now}
		p.unknown[key] = s
	}
	s.last = now
	return !s.told && now.Sub(s.since) >= strangeFor
}

// tell informs an entity of a connected session.
func (p *presence) tell(key session) {
	s, body := p.unknown[key], p.connected(key)
	s.told = true
	if body == nil {
		return
	}
	p.s.askEntity(key.entity, body, goneWait, func(a actors.Answer) {
		if a.Err != nil {
			p.s.lease.tell(func(*shardActor) { s.told = false })
		}
	})
}

// reportSilent informs entities of sessions that were not listed for too long.
func (p *presence) reportSilent() {
	p.planned = false
	defer p.plan()
	now := p.s.lease.host.Now()
	l := p.s.lease
	if now.Sub(p.due) > presenceLate {
		l.NoteInterruption()
		for _, h := range p.sessions {
			h.last = now
		}
		return
	}
	for key, h := range p.sessions {
		gone := now.Sub(h.last)
		if h.asked || gone < silence {
			continue
		}
		body := p.disconnected(key, gone)
		if body == nil {
			continue
		}
		h.asked = true
		p.s.askEntity(key.entity, body, goneWait, func(actors.Answer) {
			l.tell(func(*shardActor) { h.asked = false })
		})
	}
}

// connected returns the command that informs an entity of a connected session, or nil for kinds without sessions.
func (p *presence) connected(key session) event.Message {
	if t := p.s.lease.host.Types[key.entity.Kind]; t != nil && t.Connected != nil {
		return t.Connected(key.id)
	}
	return nil
}

// disconnected returns the command that informs an entity of a lost session, or nil for kinds without sessions.
func (p *presence) disconnected(key session, gone time.Duration) event.Message {
	if t := p.s.lease.host.Types[key.entity.Kind]; t != nil && t.Disconnected != nil {
		return t.Disconnected(key.id, gone)
	}
	return nil
}
