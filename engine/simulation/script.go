package simulation

import (
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/routing"
)

// Script is a simulation in which the caller plays the people, and receives every event. Nothing is measured.
type Script struct {
	s       *simulation
	types   map[id.Kind]*entity.Type
	observe func(id.Ref, event.Event)
}

// NewScript returns a simulation that begins at env.Now, with all agents offline. env has the configuration and the functions that decisions
// use. Effects for entities whose kind is not in types are dropped. observe is called after each event of an entity that is not a queue.
func NewScript(env entity.Env, types []entity.Type, observe func(id.Ref, event.Event)) *Script {
	s := &simulation{Config: env.Config, Begin: env.Now, env: env,
		hosts: map[id.Ref]*host{}, agents: map[id.ID]*member{}, pool: routing.NewPool(), timers: newTimers()}
	c := &Script{s: s, types: map[id.Kind]*entity.Type{}, observe: observe}
	for i := range types {
		c.types[types[i].Kind] = &types[i]
	}
	s.create = c.create
	for _, q := range sortedIDs(s.Config.Queues) {
		s.queues = append(s.queues, s.newQueue(q))
	}
	return c
}

// create returns the host of a new entity, or nil if its kind is not simulated.
func (c *Script) create(ref id.Ref) *host {
	s, t := c.s, c.types[ref.Kind]
	if t == nil {
		return nil
	}
	h := s.newHost(t, ref.ID, t.New(), func(event.Message) {
		if m := s.agents[ref.ID]; m != nil && !m.changed {
			m.changed, s.changed = true, append(s.changed, m)
		}
		c.observe(ref, s.event)
	})
	if ref.Kind == id.Agent {
		s.agents[ref.ID] = &member{host: h}
	}
	return h
}

// Now returns the virtual time.
func (c *Script) Now() time.Time { return c.s.env.Now }

// At calls step at a virtual time.
func (c *Script) At(t time.Time, step func()) { c.s.timers.set(&timer{fire: step}, c.s.sinceBegin(t)) }

// Send delivers a command when the present step has returned. The entity must be of a simulated kind.
func (c *Script) Send(to id.Ref, by event.Author, command event.Message) {
	c.s.send(c.s.host(to), by, command)
}

// Configure replaces the configuration by one that has the same queues.
func (c *Script) Configure(config *centre.Config) {
	s := c.s
	s.Config, s.env.Config = config, config
	for _, a := range sortedIDs(s.agents) {
		if m := s.agents[a]; !m.changed {
			m.changed = true
			s.changed = append(s.changed, m)
		}
	}
}

// Run runs all steps and deadlines up to and including a time. An error means that a command was refused.
func (c *Script) Run(until time.Time) error { return c.s.advance(c.s.sinceBegin(until)) }

// host returns the host of an entity, or nil if it is not simulated.
func (s *simulation) host(ref id.Ref) *host {
	if h := s.hosts[ref]; h != nil || s.create == nil {
		return h
	}
	return s.create(ref)
}
