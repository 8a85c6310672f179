package shardactor

import (
	"encoding/base64"
	"fmt"
	"strings"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/engine/entity"
	"parley/engine/id"
)

// child is an entity in memory.
type child struct {
	pid   *actor.PID
	box   *mailbox.Mailbox // calls are posted directly, which saves two reads of cold memory
	usage *entityactor.Usage
	used  int64 // time of the last call, Unix milliseconds
}

// entitySpawner starts the actors of entities. All entities of a shard share one set of properties, which saves 300 bytes per
// entity. The data of a single entity is passed in fields while its actor is started on the shard's goroutine.
type entitySpawner struct {
	props *actor.Props
	ref   id.Ref           // the entity whose actor is being started
	box   *mailbox.Mailbox // created together with the actor
	usage *entityactor.Usage
}

func (s *shardActor) openSpawner() {
	l, b := s.lease, &s.spawner
	b.props = actor.PropsFromProducer(func() actor.Actor {
		var e actor.Actor
		e, b.box, b.usage = entityactor.New(l.Lease, b.ref)
		return e
	},
		actor.WithMailbox(func() actor.Mailbox { return b.box }))
}

// name returns the name of an entity's actor, which is a child of the shard's actor.
func name(r id.Ref) string {
	return base64.RawURLEncoding.EncodeToString(append([]byte{byte(r.Kind)}, r.ID[:]...))
}

// refOf returns the entity to which an actor's address belongs.
func refOf(pid *actor.PID) (id.Ref, bool) {
	raw, err := base64.RawURLEncoding.DecodeString(pid.Id[strings.LastIndexByte(pid.Id, '/')+1:])
	if err != nil || len(raw) != 1+len(id.ID{}) {
		return id.Ref{}, false
	}
	return id.Ref{Kind: id.Kind(raw[0]), ID: id.FromBytes(raw[1:])}, true
}

// forward passes a call to its entity. It starts the entity's actor if necessary.
func (s *shardActor) forward(c *entityactor.Call) {
	if s.stopping {
		c.Fail(actors.ErrNotHere)
		return
	}
	k, live := s.children[c.Target]
	if !live {
		if s.lease.host.Types[c.Target.Kind] == nil {
			c.Finish(actors.Answer{Refusal: entity.ErrUnknownEntity})
			return
		}
		k = s.spawn(c.Target)
	}
	k.used = s.lease.host.Now().UnixMilli()
	s.children[c.Target] = k
	s.lease.CountCall(c, &k.usage.Activity, k.used)
	if held, closing := s.closing[c.Target]; closing {
		s.closing[c.Target] = append(held, c)
		return
	}
	k.box.PostUserMessage(c)
}

func (s *shardActor) spawn(r id.Ref) child {
	s.makeRoom()
	s.spawner.ref = r
	pid, err := s.ctx.SpawnNamed(s.spawner.props, name(r))
	if err != nil {
		panic(fmt.Sprintf("actors: %s is spawned twice: %v", r, err))
	}
	k := child{pid: pid, box: s.spawner.box, usage: s.spawner.usage}
	s.spawner.box, s.spawner.usage = nil, nil
	s.children[r] = k
	s.lease.host.count(r.Kind, 1)
	s.sweepLater()
	return k
}

// awake is called for an entity that was asked to end but could not.
func (s *shardActor) awake(r id.Ref) {
	k, live := s.children[r]
	held := s.closing[r]
	delete(s.closing, r)
	if !live {
		return
	}
	for _, c := range held {
		k.box.PostUserMessage(c)
	}
}

// ended is called when an entity's actor has stopped. Calls that have arrived in the meantime start it again.
func (s *shardActor) ended(who *actor.PID) {
	r, ok := refOf(who)
	if _, live := s.children[r]; !ok || !live {
		return // this actor has already ended
	}
	held := s.closing[r]
	delete(s.children, r)
	delete(s.closing, r)
	s.lease.host.count(r.Kind, -1)
	for _, c := range held {
		s.forward(c)
	}
}

// ending is the supervisor of entities. It stops an entity's actor that panics outside of the guarded functions. The state of the
// entity is in the log, and the next message starts the actor again.
type ending struct{ host *Host }

// HandleFailure implements actor.SupervisorStrategy.
func (e ending) HandleFailure(_ *actor.ActorSystem, s actor.Supervisor, child *actor.PID, _ *actor.RestartStatistics, reason, _ any) {
	r, _ := refOf(child)
	e.host.Metrics.restarted(r.Kind)
	e.host.Log.With(mailbox.PanicAttrs(reason)...).Error("an entity's actor has failed", "actor", child.Id)
	s.StopChildren(child)
}
