package history

import (
	"cmp"
	"iter"
	"slices"
	"time"

	agents "parley/engine/agent"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// The members of each queue work in three shifts, every day.
const (
	shiftLength = 8 * time.Hour
	dailyShifts = 3
)

// shiftOf returns the number of the shift at a time, counted from 1970.
func shiftOf(t time.Time) int64 { return t.UnixMilli() / shiftLength.Milliseconds() }

// assignment is a time in which an agent had a conversation, in Unix milliseconds.
type assignment struct {
	conversation id.ID
	ticket       bool
	shift        int64 // in which the conversation began
	from, until  int64
}

// onShift returns one of the members of a queue who work at a time.
func (p *Past) onShift(queue id.ID, at time.Time) id.ID {
	members := p.Config.Members(queue)
	if len(members) < dailyShifts {
		return members[p.dice.IntN(len(members))]
	}
	shift := int(shiftOf(at) % dailyShifts)
	return members[p.dice.IntN(len(members)/dailyShifts)*dailyShifts+shift]
}

// AgentLog has the events of an agent who had no others.
type AgentLog struct {
	Agent  id.ID
	Events []event.Event
}

// Agents returns the logs of the agents of a LargeCentre who have worked in the finished conversations so far. All are
// offline at the end. An error means that the rules refused a step.
func (p *Past) Agents() iter.Seq2[AgentLog, error] {
	return func(yield func(AgentLog, error) bool) {
		for _, who := range sortedIDs(p.work) {
			e := p.newEntity(agents.New(), time.Time{})
			e.env.Self = id.Ref{Kind: id.Agent, ID: who}
			for rest := p.work[who]; len(rest) > 0; {
				n := 1
				for n < len(rest) && rest[n].shift == rest[0].shift {
					n++
				}
				e.workShift(rest[:n])
				rest = rest[n:]
			}
			if !yield(AgentLog{who, e.events}, e.err) {
				return
			}
		}
	}
}

// agentStep is a command to an agent, at a time in Unix milliseconds.
type agentStep struct {
	at      int64
	by      event.Author
	command *agt.Command
}

// workShift lets an agent sign in, have the conversations of one shift, and sign out after the last.
func (e *pastEntity) workShift(work []assignment) {
	p, self := e.past, event.Agent(e.env.Self.ID)
	begin := work[0].shift * shiftLength.Milliseconds()
	end := min(begin+shiftLength.Milliseconds(), p.Until.UnixMilli())
	begin = max(begin, p.Until.Add(-p.Span).UnixMilli())
	e.env.Now = time.UnixMilli(begin).UTC()
	connected := &agt.Connected{Session: e.newID().Bytes()}
	accepting := &agt.SetPresence{Presence: agt.Presence_ACCEPTING}
	steps := []agentStep{
		{begin, self, &agt.Command{Body: &agt.Command_Connected{Connected: connected}}},
		{begin, self, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: accepting}}},
	}
	queue := p.Config.Agent(self.ID).Queues[0].Queue
	for _, a := range work {
		r, by := e.newID().Bytes(), event.Entity(id.Ref{Kind: id.Conversation, ID: a.conversation})
		reserve := &agt.Reserve{
			R: r, Conversation: a.conversation.Bytes(), N: 1, Queue: queue, Ticket: a.ticket, Forced: true,
		}
		release := &agt.Release{R: r, Why: agt.ReleaseWhy_ENDED}
		steps = append(steps,
			agentStep{a.from, by, &agt.Command{Body: &agt.Command_Reserve{Reserve: reserve}}},
			agentStep{a.from, by, &agt.Command{Body: &agt.Command_Confirm{Confirm: &agt.Confirm{R: r}}}},
			agentStep{a.until, by, &agt.Command{Body: &agt.Command_Release{Release: release}}})
		end = max(end, a.until)
	}
	steps = append(steps, agentStep{end, self, &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{}}}})
	slices.SortStableFunc(steps, func(a, b agentStep) int { return cmp.Compare(a.at, b.at) })
	for _, s := range steps {
		e.env.Now = time.UnixMilli(s.at).UTC()
		e.do(s.by, s.command)
	}
}
