package demo

import (
	"context"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// Colleagues are the agents who have worked in the history beside the People. Staff plays them while
// simulated customers come.
var Colleagues = []Person{
	{named("agent aylin"), "Aylin Demir", centre.Role_AGENT},
	{named("agent tomas"), "Tomas Novák", centre.Role_AGENT},
	{named("agent chloe"), "Chloe Lambert", centre.Role_AGENT},
	{named("agent kwame"), "Kwame Mensah", centre.Role_AGENT},
	{named("agent mateo"), "Mateo Ruiz", centre.Role_AGENT},
	{named("agent sanna"), "Sanna Virtanen", centre.Role_AGENT},
}

// AddColleague creates one of the Colleagues in a centre without a history.
func AddColleague(ctx context.Context, to Asker, p Person) error {
	return Configure(ctx, to, p.put(2, []id.ID{support, sales}))
}

func isColleague(agent id.ID) bool {
	return slices.ContainsFunc(Colleagues, func(p Person) bool { return p.ID == agent })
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
