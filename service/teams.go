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
