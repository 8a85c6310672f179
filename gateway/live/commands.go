package live

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/service"
)

// policy says when the answer to a command is read again.
type policy struct {
	pause  time.Duration // between two reads, at least
	maxAge time.Duration // after which it is read although nothing has changed; 0 = it depends only on events
	// byMention is set if changed agents, queues and labels concern the answer only if it, or the request, has their id. Otherwise it is
	// read after each change of the configuration.
	byMention bool
	// ignoresMinor is set if changes such as a message do not cause a read.
	ignoresMinor bool
	// onlyRated is set if only conversations with a rating count for the answer.
	onlyRated bool
}

var (
	ofConfig = policy{pause: time.Second}
	ofEntity = policy{pause: time.Second, byMention: true}
	ofStatus = policy{pause: time.Second, maxAge: 10 * time.Second}
)

// policies has the commands that can be subscribed to. None of them changes anything or calls another system.
var policies = map[string]policy{
	"list":   {pause: 2 * time.Second, byMention: true},
	"search": {pause: 10 * time.Second, maxAge: time.Minute}, // its index may be behind
	"report": {pause: 15 * time.Second, maxAge: time.Minute},

	"views":   ofEntity,
	"view":    {pause: time.Second, byMention: true, maxAge: 15 * time.Second}, // the customer's connection is no event
	"card":    {pause: time.Second, byMention: true, ignoresMinor: true},       // it is open beside each chat
	"answers": {pause: time.Second, byMention: true, maxAge: 5 * time.Minute},  // their order depends on uses, which are no changes

	"short_config": ofConfig, "config": ofConfig, "agents": ofConfig, "api_keys": ofConfig, "panels": ofConfig,

	"why":      {pause: 2 * time.Second, maxAge: 10 * time.Second},
	"attempts": {pause: time.Second, maxAge: 5 * time.Second},
	"webhooks": ofStatus, "bots": ofStatus, "channels": ofStatus, "erasures": ofStatus, "bans": ofStatus,
	"accepted_senders": ofStatus, "assistant_usage": ofStatus, "unseen_queues": ofStatus,

	// Every wall has these.
	"mailboxes":       {pause: 2 * time.Second, byMention: true, maxAge: 15 * time.Second},
	"outgoing_delays": {pause: 2 * time.Second, byMention: true, maxAge: 15 * time.Second},
	"set_aside_mails": {pause: time.Second, byMention: true, maxAge: 10 * time.Second},
}

// policyFor adapts the policy of a command to a request.
func policyFor(r *request) policy {
	p := policies[r.command.Name]
	switch b := r.body.(type) {
	case *protocol.List:
		p.byMention = b.Sort != "due" && b.Column != "served" && b.Column != "inbox"
		p.ignoresMinor = countsOnly(r, b)
		if b.Figure == "late" || b.SLA != "" || b.Backlog { // a time can pass without an event
			p.maxAge = p.pause
		} else if r.window > 0 || b.Unsent || b.Deleted || b.Column == "duration" {
			p.maxAge = 15 * time.Second
		}
	case *protocol.Report:
		p.byMention = b.By == "queue" && b.Metric == "satisfaction"
		if strings.HasSuffix(b.Metric, "satisfaction") {
			p.pause = 5 * time.Second
			p.onlyRated = true
		}
		if r.window > 0 {
			p.maxAge = 15 * time.Second
		}
	case *protocol.ShortConfig:
		p.byMention = b.Part == "own"
	case *protocol.Agents:
		p.byMention = len(b.IDs) > 0
	}
	if r.onlyRemovals {
		return ofEntity
	}
	return p
}

// countsOnly reports whether a request asks only for the total of a list whose filters no minor change concerns.
func countsOnly(r *request, b *protocol.List) bool {
	coarse := protocol.List{
		Status: b.Status, Ended: b.Ended, Parked: b.Parked, Kind: b.Kind,
		Queue: b.Queue, Inbox: b.Inbox, Owner: b.Owner, Team: b.Team, Limit: b.Limit, CountLimit: b.CountLimit,
	}
	return slices.Equal(r.fields, []string{"total"}) && reflect.DeepEqual(b, &coarse)
}

// isShared reports whether a caller gets the same answer as all others with the same role for whom it is true.
func isShared(r *request, who *service.Caller, c *centre.Config) bool {
	seesAll := who.CustomRole == nil && c.SeesAll(c.Agent(who.ID))
	switch b := r.body.(type) {
	case *protocol.List:
		return seesAll && !namesViewer(r, b)
	case *protocol.Report:
		return seesAll
	case *protocol.ShortConfig:
		return b.Part == "shared"
	case *protocol.Agents:
		return true
	}
	return false
}

// namesViewer reports whether a list selects or counts the viewer's own conversations.
func namesViewer(r *request, b *protocol.List) bool {
	return b.Mine || len(r.fields) == 0 || slices.Contains(r.fields, "counts")
}
