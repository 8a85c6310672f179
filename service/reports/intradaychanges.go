package reports

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

const (
	maxDayChanges  = 100
	maxChangePages = 10 // of the audit log, most of whose entries may be about other queues
)

// routingFields are the fields that can affect waits, by the kind of object. Of a queue, all count.
var routingFields = map[string][]string{
	centre.Centre.Kind:  {"limit", "ticket_limit", "agent_grace_ms", "customer_grace_ms", "call_wrap_up_ms"},
	centre.Agents.Kind:  {"skills", "limit", "ticket_limit", "deactivated"},
	centre.Inboxes.Kind: {"style", "queue", "bot", "pull_only", "topics", "proactive", "proactive_pages", "proactive_after_ms"},
}

// addChanges adds the changes of the configuration that can affect the queues.
func (d *pastDay) addChanges(ctx context.Context) {
	q := &audit.Query{Since: d.bounds[0], Until: d.bounds[len(d.bounds)-1], Limit: audit.MaxLimit,
		Kinds: []audit.EntryKind{audit.EntryKind_SETTINGS, audit.EntryKind_RIGHTS}}
	changes, more := []protocol.IntradayChange{}, true
	for n := 0; more && n < maxChangePages; n++ {
		page, partial := index.Audit.Ask(ctx, d.Backend, q)
		d.ok.Partial = d.ok.Partial || partial
		more = len(page.Entries) > audit.MaxLimit
		for _, e := range page.Entries {
			if change, relevant := d.changeOf(e); relevant {
				changes = append(changes, change)
			}
			q.After = e.Position()
		}
	}
	slices.Reverse(changes)
	d.ok.Changes, d.ok.MoreChanges = mainChanges(changes), more || len(changes) > maxDayChanges
}

// mainChanges cuts changes, which are in the order of their times, to maxDayChanges.
// Those of agents go first, because a large centre has many of them, and each affects few chats.
func mainChanges(changes []protocol.IntradayChange) []protocol.IntradayChange {
	excess := len(changes) - maxDayChanges
	kept := []protocol.IntradayChange{}
	for _, c := range changes {
		if excess > 0 && c.Object.Kind == centre.Agents.Kind {
			excess--
		} else {
			kept = append(kept, c)
		}
	}
	return kept[max(excess, 0):]
}

// changeOf returns what a reader of reports may know of an entry, and whether it can affect the queues.
func (d *pastDay) changeOf(e *audit.Entry) (_ protocol.IntradayChange, relevant bool) {
	if !d.concerns(e) {
		return protocol.IntradayChange{}, false
	}
	entry := wire.AuditEntry(e, d.Backend.Config())
	change := protocol.IntradayChange{At: entry.At, Object: *entry.Object, New: entry.New}
	if d.Caller.Can(service.AuditRead) {
		change.By = &entry.By
	}
	before, after := e.Before.GetAgentPut().GetQueues(), e.After.GetAgentPut().GetQueues()
	change.Joined, change.Left = d.onlyIn(after, before), d.onlyIn(before, after)
	if entry.New || e.After.GetRulePut() != nil {
		return change, true
	}
	fields, filtered := routingFields[entry.Object.Kind]
	for _, c := range entry.Changes {
		if !filtered || slices.Contains(fields, c.Field) {
			change.Changes = append(change.Changes,
				protocol.AuditChange{Field: c.Field, From: numberOrFlag(c.From), To: numberOrFlag(c.To)})
		}
	}
	return change, len(change.Changes)+len(change.Joined)+len(change.Left) > 0
}

// concerns reports whether the object of an entry takes part in the routing of the queues.
func (d *pastDay) concerns(e *audit.Entry) bool {
	config := d.Backend.Config()
	switch after := e.After; {
	case after.GetQueuePut() != nil:
		return d.includes(after.GetQueuePut().Id)
	case after.GetAgentPut() != nil:
		agent := id.FromBytes(after.GetAgentPut().Id)
		members := slices.Concat(config.Agent(agent).GetQueues(),
			e.Before.GetAgentPut().GetQueues(), after.GetAgentPut().Queues)
		return config.Supervises(d.Caller.ID, agent) &&
			slices.ContainsFunc(members, func(m *centre.Member) bool { return d.includes(m.Queue) })
	case after.GetInboxPut() != nil:
		present := config.Inbox(id.FromBytes(after.GetInboxPut().Id))
		return slices.ContainsFunc([]*centre.Inbox{present, e.Before.GetInboxPut(), after.GetInboxPut()}, d.isFedBy)
	case after.GetRulePut() != nil:
		rule := id.FromBytes(after.GetRulePut().Id)
		return !rule.OfLoadTest() && !config.Rules[rule].IsPolicy()
	}
	return e.After.GetSettingsPut() != nil
}

// includes reports whether the figures of the day contain a queue.
func (d *pastDay) includes(queue []byte) bool {
	q := id.FromBytes(queue)
	return !q.IsZero() && !q.OfLoadTest() && q == cmp.Or(d.queue, q) && d.Backend.Config().Sees(d.Caller.ID, q)
}

// isFedBy reports whether an inbox, which may be nil, or one of its topics leads to one of the queues.
func (d *pastDay) isFedBy(inbox *centre.Inbox) bool {
	return d.includes(inbox.GetQueue()) ||
		slices.ContainsFunc(inbox.GetTopics(), func(t *centre.Topic) bool { return d.includes(t.Queue) })
}

// onlyIn returns those queues of the day that are among some memberships and not among the others.
func (d *pastDay) onlyIn(members, others []*centre.Member) (queues []protocol.Named) {
	for _, m := range members {
		same := func(other *centre.Member) bool { return slices.Equal(other.Queue, m.Queue) }
		if d.includes(m.Queue) && !slices.ContainsFunc(others, same) {
			q := id.FromBytes(m.Queue)
			queues = append(queues, protocol.Named{ID: id.Format(id.Queue, q), Name: d.Backend.Config().Queue(q).GetName()})
		}
	}
	return queues
}

// numberOrFlag returns nil for any other value. Texts and lists are left to the audit log.
func numberOrFlag(value any) any {
	if v := reflect.ValueOf(value); v.CanInt() || v.CanUint() || v.Kind() == reflect.Bool {
		return value
	}
	return nil
}
