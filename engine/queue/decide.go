package queue

import (
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

// Decide handles one input. Errors: ErrGone and the refusals that all entities share.
func (m *Machine) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.Answered != nil:
		return entity.Outcome{}, nil
	case in.Wake:
		return entity.Outcome{Effects: m.reroute(env, m.unstaffed(), 0, rerouteBatch)}, nil
	}
	cmd, ok := in.Body.(*que.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	if in.By.IsCustomer() || in.By.IsStaff() {
		return entity.Outcome{}, entity.ErrForbidden
	}
	switch c := cmd.Body.(type) {
	case *que.Command_Enqueue:
		return m.enqueue(c.Enqueue, env)
	case *que.Command_Remove:
		return m.remove(c.Remove, env)
	case *que.Command_Offered:
		return m.offered(c.Offered)
	case *que.Command_Staffing:
		return m.staffing(c.Staffing, env)
	case *que.Command_Check:
		return entity.Outcome{Reply: &que.Reply{Condition: m.condition(m.live(), env)}}, nil
	case *que.Command_Abandon:
		return entity.Outcome{Reply: &que.Reply{Keep: m.keeps(c.Abandon.SinceMs, env)}}, nil
	default:
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
}

// enqueue adds an attempt of a conversation and replaces an earlier one. An attempt that is already known or has left has no
// effect. The reply contains the current position.
func (m *Machine) enqueue(c *que.Enqueue, env *entity.Env) (entity.Outcome, error) {
	conversation := id.FromBytes(c.Conversation)
	if conversation.IsZero() || c.N == 0 || c.Rank == nil || c.ExcludeMs < 0 {
		return entity.Outcome{}, entity.ErrInvalid
	}
	old := m.waiting[conversation]
	if c.N <= m.left[conversation] || old != nil && c.N <= old.N {
		position := m.Position(conversation)
		return entity.Outcome{Reply: m.enqueued(c, position, position-1, env)}, nil
	}
	if env.Config.Queue(env.Self.ID) == nil {
		return entity.Outcome{}, ErrGone
	}
	w := routing.NewWaiting(env.Self.ID, &que.Entry{Conversation: c.Conversation, Rank: c.Rank})
	position := 0
	if !w.Unattended() {
		position = m.waitingInOrder.Index(&w) + 1
		if old != nil && !old.Unattended() && old.Compare(&w) < 0 {
			position--
		}
	}
	ahead := position - 1
	if old == nil {
		ahead = m.live() // a full queue takes no new conversation, whatever its rank is
	}
	var effects []entity.Send
	if !env.Config.Served(env.Self.ID) {
		effects = []entity.Send{reroute(conversation)} // the sender may have used an older configuration
	}
	waiting := &que.Waiting{Conversation: c.Conversation, N: c.N, Rank: c.Rank, Exclude: m.exclude(old, c, env), Prefer: prefer(old, c),
		First: m.live() == 0 && !w.Aside()}
	if old == nil && !w.Aside() && !c.Rank.Away {
		m.addEstimate(waiting, position, env)
	}
	return entity.Outcome{
		Effects: effects,
		Events:  []entity.New{{Body: &que.Event{Body: &que.Event_Waiting{Waiting: waiting}}}},
		Reply:   m.enqueued(c, position, ahead, env),
	}, nil
}

// enqueued returns the reply to an Enqueue. ahead is the number of conversations that decides whether the queue is full.
func (m *Machine) enqueued(c *que.Enqueue, position, ahead int, env *entity.Env) *que.Reply {
	reply := &que.Reply{Position: int32(position)}
	if c.Check != nil {
		reply.Condition = m.condition(ahead, env)
	}
	return reply
}

// prefer returns the agent who is asked before all others. The preference is kept for all attempts of one wait.
func prefer(old *routing.Waiting, c *que.Enqueue) []byte {
	if len(c.Prefer) == 0 && old != nil {
		return old.Prefer
	}
	return c.Prefer
}

// exclude returns the excluded agents: those of the earlier attempt whose exclusion has not expired, and the one that the command
// excludes.
func (m *Machine) exclude(old *routing.Waiting, c *que.Enqueue, env *entity.Env) []*que.Exclusion {
	var out []*que.Exclusion
	agent, now := id.FromBytes(c.Exclude), env.Now.UnixMilli()
	if old != nil {
		for _, e := range old.Exclude {
			if e.Until > now && id.FromBytes(e.Agent) != agent {
				out = append(out, &que.Exclusion{Agent: e.Agent, Until: e.Until})
			}
		}
	}
	if !agent.IsZero() {
		length := c.ExcludeMs
		if length == 0 {
			length = env.Config.Queue(env.Self.ID).ExcludeFor().Milliseconds()
		}
		out = append(out, &que.Exclusion{Agent: c.Exclude, Until: now + length})
	}
	return out[max(0, len(out)-maxExclusions):]
}

// remove ends an attempt and all earlier ones. An attempt that is not in the queue is remembered, because its Enqueue may arrive
// later.
func (m *Machine) remove(c *que.Remove, env *entity.Env) (entity.Outcome, error) {
	conversation := id.FromBytes(c.Conversation)
	if conversation.IsZero() || c.N == 0 {
		return entity.Outcome{}, entity.ErrInvalid
	}
	w := m.waiting[conversation]
	if c.N <= m.left[conversation] || w != nil && w.N > c.N {
		return entity.Outcome{}, nil
	}
	counts := env.ClusterVersion >= 3 // nodes of older versions would count differently
	left := &que.Left{Conversation: c.Conversation, N: c.N, Why: c.Why, Again: counts && c.Again}
	counted := w != nil && !w.Aside()
	if counted && !left.Again && (assigns(c.Why) || c.Why == que.LeftWhy_ENDED) && counts {
		left.Late = c.Late
	}
	if since := m.unservedSince(); counted && assigns(c.Why) && since > 0 {
		left.Took = max(1, env.Now.UnixMilli()-since)
	}
	return entity.Outcome{
		Events:  []entity.New{{Body: &que.Event{Body: &que.Event_Left{Left: left}}}},
		Effects: m.reroute(env, m.unstaffed(), rerouteBatch, 1),
	}, nil
}

func assigns(why que.LeftWhy) bool { return why == que.LeftWhy_ASSIGNED || why == que.LeftWhy_MOVED }

// offered records that there is an open offer of the conversation. A command for an attempt other than the current one is late
// and has no effect.
func (m *Machine) offered(c *que.Offered) (entity.Outcome, error) {
	w := m.waiting[id.FromBytes(c.Conversation)]
	r := id.FromBytes(c.R)
	if r.IsZero() {
		return entity.Outcome{}, entity.ErrInvalid
	}
	if w == nil || w.N != c.N || id.FromBytes(w.R) == r {
		return entity.Outcome{}, nil
	}
	return entity.Outcome{Events: []entity.New{{Body: &que.Event{Body: &que.Event_OfferOut{OfferOut: &que.OfferOut{
		Conversation: c.Conversation, N: c.N, R: c.R, Agent: c.Agent}}}}}}, nil
}
