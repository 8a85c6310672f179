package demo

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// The objects that only a centre with a history has.
var (
	returns      = named("queue returns")
	ReturnsInbox = named("inbox returns")
)

// Colleagues are the agents who have worked in the history beside the People. Nobody signs in as one of them.
var Colleagues = []Person{
	{named("agent aylin"), "Aylin Demir", centre.Role_AGENT},
	{named("agent tomas"), "Tomas Novák", centre.Role_AGENT},
	{named("agent chloe"), "Chloe Lambert", centre.Role_AGENT},
	{named("agent kwame"), "Kwame Mensah", centre.Role_AGENT},
	{named("agent mateo"), "Mateo Ruiz", centre.Role_AGENT},
	{named("agent sanna"), "Sanna Virtanen", centre.Role_AGENT},
}

func historyCommands() []*cfg.Command {
	commands := []*cfg.Command{
		{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: returns.Bytes(), Name: "Returns", Pool: pool.Bytes(), Priority: 60}}},
		{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: ReturnsInbox.Bytes(), Name: "Nordlicht returns", Style: centre.Style_LIVE_RETURN, Queue: returns.Bytes(), Rating: true, Brand: "#0b6c80", RememberOnSite: true}}},
	}
	for _, p := range Colleagues {
		commands = append(commands, p.put(2, []id.ID{support, sales, returns}))
	}
	return commands
}

// teamCommands returns the commands that create the teams of a centre with a history. Ines supervises the first.
func teamCommands() []*cfg.Command {
	put := func(name string, supervisors [][]byte, members ...Person) *cfg.Command {
		t := &centre.Team{Id: named("team " + name).Bytes(), Name: name, Supervisors: supervisors}
		for _, p := range members {
			t.Members = append(t.Members, p.ID.Bytes())
		}
		return &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: t}}
	}
	return []*cfg.Command{
		put("Hamburg", [][]byte{People[2].ID.Bytes()}, People[0], People[1], Colleagues[0], Colleagues[1]),
		put("Lisbon", nil, Colleagues[2:]...),
	}
}

// HistoryConfig returns the configuration that SeedForHistory creates.
func HistoryConfig() *centre.Config {
	c := &centre.Config{Pools: map[id.ID]*centre.Pool{}, Queues: map[id.ID]*centre.Queue{}, Inboxes: map[id.ID]*centre.Inbox{}, Agents: map[id.ID]*centre.Agent{},
		Teams: map[id.ID]*centre.Team{}}
	for _, command := range seedCommands(true) {
		switch b := command.Body.(type) {
		case *cfg.Command_PutSettings:
			c.Settings = b.PutSettings
		case *cfg.Command_PutPool:
			c.Pools[id.FromBytes(b.PutPool.Id)] = b.PutPool
		case *cfg.Command_PutQueue:
			c.Queues[id.FromBytes(b.PutQueue.Id)] = b.PutQueue
		case *cfg.Command_PutInbox:
			c.Inboxes[id.FromBytes(b.PutInbox.Id)] = b.PutInbox
		case *cfg.Command_PutTeam:
			c.Teams[id.FromBytes(b.PutTeam.Id)] = b.PutTeam
		case *cfg.Command_PutAgent:
			c.Agents[id.FromBytes(b.PutAgent.Id)] = b.PutAgent
		}
	}
	return c.Index()
}

// HasHistory reports whether SeedForHistory has created the centre.
func HasHistory(c *centre.Config) bool { return c.Queue(returns) != nil }
