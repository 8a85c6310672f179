package reports

import (
	"context"
	"encoding/base64"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

// historySince is the cluster version from which all nodes know Query.History. An older node would answer with the whole log.
const historySince = 5

// auditLog returns a page of the audit log.
func auditLog(ctx context.Context, x *service.Exec, b *protocol.Audit) (*protocol.AuditOK, *protocol.Error) {
	q, bad := auditQuery(b)
	if bad != nil {
		return nil, bad
	}
	if len(q.History) > 0 && x.Backend.ClusterVersion() < historySince {
		return nil, service.Fault(entity.ErrClusterVersion)
	}
	page, partial := index.Audit.Ask(ctx, x.Backend, q)
	return auditPage(x, page.Entries, int(q.Limit), partial, wire.AuditEntry), nil
}

// entryFormat converts an entry for the protocol.
type entryFormat func(*audit.Entry, *centre.Config) protocol.AuditEntry

// auditPage returns as many of the entries as the limit and the size of an answer allow.
func auditPage(x *service.Exec, entries []*audit.Entry, limit int, partial bool, format entryFormat) *protocol.AuditOK {
	all := []protocol.AuditEntry{}
	for _, e := range entries[:min(limit, len(entries))] {
		entry := format(e, x.Backend.Config())
		entry.Cursor = base64.RawURLEncoding.EncodeToString(e.Position())
		all = append(all, entry)
	}
	fit, _ := service.Fitting(all, false)
	return &protocol.AuditOK{Entries: fit, More: len(fit) < len(entries), Partial: partial}
}

func auditQuery(b *protocol.Audit) (*audit.Query, *protocol.Error) {
	r := service.Reader{}
	q := &audit.Query{Who: r.Principal("who", b.Who), Since: b.Since, Until: b.Until, Limit: uint32(r.PageLimit(b.Limit)), Kinds: audit.Kinds()}
	if b.Kind != "" {
		q.Kinds = []audit.EntryKind{service.Parsed(&r, "kind", b.Kind, wire.EntryKindOf)}
	}
	if b.History != "" {
		q.History = service.Parsed(&r, "history", b.History, historyOf)
	}
	q.After = r.Cursor(b.After, audit.PositionSize)
	switch {
	case b.History != "" && b.Kind != "":
		return nil, service.Invalid("kind").Say("A history cannot be filtered by kind.")
	case b.Since < 0:
		r.Fail("since")
	case b.Until < 0:
		r.Fail("until")
	case b.Until > 0 && b.Until <= b.Since:
		return nil, service.Invalid("until").Say("The time has to end after it begins.")
	}
	if r.Err != nil {
		return nil, r.Explained()
	}
	return q, nil
}

// kindsWithHistory are the kinds of ids that the objects of entries have.
var kindsWithHistory = []id.Kind{id.Pool, id.Queue, id.Inbox, id.Agent, id.Team, id.Role, id.Label, id.Attribute, id.Rule, id.Policy,
	id.APIKey, id.Webhook, id.Bot, id.Channel, id.Panel, id.Articles, id.Category, id.View, id.Answers}

// historyOf parses the name of a history.
func historyOf(name string) ([]byte, bool) {
	if name == audit.CentreHistory || name == audit.SignInHistory || name == audit.DeletedRules || name == audit.DeletedPolicies {
		return []byte(name), true
	}
	for _, kind := range kindsWithHistory {
		if object, err := id.Parse(kind, name); err == nil && !object.IsZero() {
			return object.Bytes(), true
		}
	}
	return nil, false
}
