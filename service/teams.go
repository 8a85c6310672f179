package service

import (
	"context"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

func putTeam(_ context.Context, x *Exec, b *protocol.PutTeam) (plan, *protocol.Error) {
	o := &centre.Team{}
	return x.put(&centre.Teams, &b.ID, &b.TeamConfig, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: o}})
}

// TeamID reads the optional field team of a request. Errors: invalid.
func TeamID(s string, c *centre.Config) (id.ID, *protocol.Error) {
	var r reader
	team := r.team(s, c)
	return id.FromBytes(team.GetId()), r.err
}

// team reads the optional field team, and returns nil without it. The team may be archived.
func (r *reader) team(s string, c *centre.Config) *centre.Team {
	if s == "" {
		return nil
	}
	t := c.Teams[r.id(id.Team, "team", s)]
	if t == nil {
		r.fail("team")
	}
	return t
}
