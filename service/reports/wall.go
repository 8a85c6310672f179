package reports

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// CheckWall checks the field wall of a watch. Only supervisors may use it, because its order and its alerts tell the reasons for breaks.
//
// Errors: forbidden, invalid.
func CheckWall(q *protocol.WallQuery, caller id.ID, c *centre.Config) *protocol.Error {
	if !c.Principal(caller).Leads() {
		return protocol.NewError(protocol.Forbidden)
	}
	var r service.Reader
	r.Team(q.Team, c)
	r.LimitText("text", q.Text, service.MaxNameSearched)
	r.IDs(id.Queue, "queues", q.Queues)
	switch {
	case q.Team != "" && len(q.Queues) > 0:
		r.Fail("queues")
	case q.Offset < 0:
		r.Fail("offset")
	case !slices.Contains([]string{"", "accepting", "not_accepting", "break", "call", "offline"}, q.Presence):
		r.Fail("presence")
	}
	return r.Err
}
