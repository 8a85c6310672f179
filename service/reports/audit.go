package reports

import (
	"context"
	"encoding/base64"

	"parley/engine/audit"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

// auditLog returns a page of the audit log.
func auditLog(ctx context.Context, x *service.Exec, b *protocol.Audit) (*protocol.AuditOK, *protocol.Error) {
	q, bad := auditQuery(b)
	if bad != nil {
		return nil, bad
	}
	page, partial := index.Audit.Ask(ctx, x.Backend, q)
	ok := &protocol.AuditOK{Entries: []protocol.AuditEntry{}, Partial: partial}
	for _, e := range page.Entries {
		entry := wire.AuditEntry(e, x.Backend.Config())
		if x.Caller.Masked() {
			for _, change := range entry.Changes {
				wire.MaskRuleParts(x.Backend.Config(), change.From, change.To)
			}
		}
		entry.Cursor = base64.RawURLEncoding.EncodeToString(e.Position())
		ok.Entries = append(ok.Entries, entry)
	}
	most := min(int(q.Limit), len(ok.Entries))
	fit, cut := service.Fitting(ok.Entries[:most], false)
	ok.Entries, ok.More = fit, cut || most < len(page.Entries)
	return ok, nil
}

func auditQuery(b *protocol.Audit) (*audit.Query, *protocol.Error) {
	r := service.Reader{}
	q := &audit.Query{Who: r.Principal("who", b.Who), Since: b.Since, Until: b.Until, Limit: uint32(r.PageLimit(b.Limit)), Kinds: audit.Kinds()}
	if b.Kind != "" {
		q.Kinds = []audit.EntryKind{service.Parsed(&r, "kind", b.Kind, wire.EntryKindOf)}
	}
	q.After = r.Cursor(b.After, audit.PositionSize)
	switch {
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
