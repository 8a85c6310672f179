package reports

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
	"parley/service/wire"
)

const maxStateMS = int64(31*24*time.Hour/time.Millisecond) + int64(time.Hour/time.Millisecond) // a month in which the clocks go back

// states returns what the agents did whom the caller supervises.
func states(ctx context.Context, x *service.Exec, b *protocol.States) (*protocol.StatesOK, *protocol.Error) {
	config := x.Backend.Config()
	r := service.Reader{}
	one, queue := id.FromBytes(r.OptionalID(id.Agent, "agent", b.Agent)), id.FromBytes(r.OptionalID(id.Queue, "queue", b.Queue))
	team := r.Team(b.Team, config)
	switch {
	case r.Err != nil:
		return nil, r.Explained()
	case b.Since < 0:
		return nil, service.Invalid("since").Say("The value of since is not allowed.")
	case b.Until <= b.Since:
		return nil, service.Invalid("until").Say("The time of a report has to end after it begins.")
	case b.Until-b.Since > maxStateMS:
		return nil, service.Invalid("since").Say("The states of agents are shown for at most 31 days.")
	}
	q := &audit.StatesQuery{Since: b.Since, Until: b.Until}
	agents := maps.Keys(config.Agents)
	if team != nil {
		agents = slices.Values(id.ListFromBytes(team.Members))
	}
	for agent := range agents {
		if agent.OfLoadTest() {
			continue
		}
		_, serves := config.Serves(agent, queue)
		if (one.IsZero() || one == agent) && (queue.IsZero() || serves) && config.Supervises(x.Caller.ID, agent) {
			q.Agents = append(q.Agents, agent.Bytes())
		}
	}
	found, partial := index.States.Ask(ctx, x.Backend, q)
	all := map[id.ID][]*audit.State{}
	for _, a := range found.Agents {
		all[id.FromBytes(a.Agent)] = a.Within(b.Since)
	}
	ok := States(all, config, min(b.Until, x.Now().UnixMilli()))
	ok.Partial = partial
	n := 0
	for _, a := range ok.Agents {
		n += len(a.States)
	}
	if n > audit.MaxStates {
		return nil, tooManyRows(n).With("most", audit.MaxStates).Say("The agents had more than %d states in this time. Choose a shorter time, one queue or one agent.", audit.MaxStates)
	}
	return ok, nil
}

// States returns the states of agents in the format of the protocol, sorted by the agents' names.
func States(all map[id.ID][]*audit.State, config *centre.Config, until int64) *protocol.StatesOK {
	ok := &protocol.StatesOK{Zone: zone.OrUTC(config.Settings.GetZone()).String(), Until: until, Agents: []protocol.AgentStates{}}
	for agent, states := range all {
		if len(states) == 0 || agent.OfLoadTest() {
			continue
		}
		a := protocol.AgentStates{ID: id.Format(id.Agent, agent), Name: config.Agent(agent).GetName()}
		for _, s := range states {
			a.States = append(a.States, wire.AgentState(s))
		}
		ok.Agents = append(ok.Agents, a)
	}
	slices.SortFunc(ok.Agents, func(a, b protocol.AgentStates) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return ok
}
