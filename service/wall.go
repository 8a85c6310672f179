package service

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// CheckWall checks the field wall of a watch. Only supervisors may use it, because its order and its alerts tell the reasons for breaks.
//
// Errors: forbidden, invalid.
func CheckWall(q *protocol.WallQuery, caller id.ID, c *centre.Config) *protocol.Error {
	if !c.Principal(caller).Leads() {
		return protocol.NewError(protocol.Forbidden)
	}
	var r reader
	r.team(q.Team, c)
	r.limitText("text", q.Text, maxNameSearched)
	for _, queue := range q.Queues {
		r.id(id.Queue, "queues", queue)
	}
	switch {
	case q.Team != "" && len(q.Queues) > 0:
		r.fail("queues")
	case q.Offset < 0:
		r.fail("offset")
	case !slices.Contains([]string{"", "accepting", "not_accepting", "break", "call", "offline"}, q.Presence):
		r.fail("presence")
	}
	return r.err
}
