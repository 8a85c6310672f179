// Package export collects what is stored about one customer, and writes it as a page.
package export

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/service/archive"
	"parley/service/backend"
	"parley/service/wire"
)

// Exporter implements archive.Exporter.
type Exporter struct{ Backend backend.Backend }

// collector is one export in progress.
type collector struct {
	archive.ExportRequest
	backend backend.Backend
	config  *centre.Config
	data    *protocol.CustomerData
	records map[id.ID]bool
	begun   map[id.ID]bool // conversations that these records began or took over
	targets []id.ID        // conversations of others that have their messages, because of a merge
}

// Collect reads the data of a customer. It may block. Errors: those of Backend.View, Backend.History and ExportRequest.MayRead.
func (x Exporter) Collect(ctx context.Context, r archive.ExportRequest) (*protocol.CustomerData, error) {
	c := &collector{ExportRequest: r, backend: x.Backend, config: x.Backend.Config(), records: map[id.ID]bool{}, begun: map[id.ID]bool{}}
	c.data = &protocol.CustomerData{
		Centre: c.config.Settings.GetName(), At: r.Now.UnixMilli(), Zone: zone.OrUTC(c.config.Settings.GetZone()).String(), Notes: r.Notes,
		Records: []protocol.DataRecord{}, Bans: []protocol.DataBan{}, Conversations: []protocol.DataConversation{},
	}
	main, err := c.mainRecord(ctx)
	if err != nil {
		return nil, err
	}
	if err := c.addRecord(ctx, main, ""); err != nil {
		return nil, err
	}
	for _, record := range r.Entered {
		if err := c.addRecord(ctx, record, "entered"); err != nil {
			return nil, err
		}
	}
	c.data.Customer, c.data.Records = c.data.Records[0], c.data.Records[1:]
	for conversation := range c.begun {
		if err := c.addConversation(ctx, conversation); err != nil {
			return nil, err
		}
	}
	for _, target := range c.targets {
		if err := c.addRelayed(ctx, target); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(c.data.Conversations, func(a, b protocol.DataConversation) int {
		return cmp.Or(cmp.Compare(a.StartedAt, b.StartedAt), cmp.Compare(a.Number, b.Number))
	})
	if err := c.addSetAside(ctx); err != nil {
		return nil, err
	}
	return c.data, c.addBans(ctx)
}

func view[V event.Message](ctx context.Context, b backend.Backend, ref id.Ref) (V, error) {
	m, err := b.View(ctx, ref)
	v, ok := m.(V)
	if err == nil && !ok {
		err = fmt.Errorf("the view of %s is a %T", ref, m)
	}
	return v, err
}

// mainRecord returns the record that agents see: the one that has taken the requested record over, or into which it was merged.
func (c *collector) mainRecord(ctx context.Context) (id.ID, error) {
	at := c.Contact
	for _, next := range []func(*ctc.View) []byte{(*ctc.View).GetJoined, func(v *ctc.View) []byte { return v.GetInto().GetInto() }} {
		v, err := view[*ctc.View](ctx, c.backend, id.Ref{Kind: id.Contact, ID: at})
		if err != nil {
			return at, err
		}
		at = cmp.Or(id.FromBytes(next(v)), at)
	}
	return at, nil
}

// addRecord adds a record, and after it those that it took over and that are merged into it.
func (c *collector) addRecord(ctx context.Context, contact id.ID, relation string) error {
	if c.records[contact] {
		return nil
	}
	c.records[contact] = true
	ref := id.Ref{Kind: id.Contact, ID: contact}
	v, err := view[*ctc.View](ctx, c.backend, ref)
	if err != nil {
		return err
	}
	r := protocol.DataRecord{
		Contact: id.Format(id.Contact, contact), Relation: relation, Name: v.Name, Email: v.Email, Verified: v.Verified, SiteID: v.SiteId, Since: v.Since,
		Labels: c.labels(v.Labels), Attributes: c.values(v.Attributes),
	}
	var taken []id.ID
	err = backend.EachEventOf(ctx, c.backend, ref, func(e *event.Event) bool {
		m, _ := e.Body.(*ctc.Event)
		c.addEarlier(&r, m)
		if s := m.GetStarting(); s != nil {
			c.begun[id.FromBytes(s.Conversation)] = true
		}
		externals := []string{m.GetReceived().GetFrom().GetId(), m.GetReceived().GetFrom().GetAlias()}
		for _, a := range m.GetIdentified().GetAddresses() {
			externals = append(externals, a.Id, a.Alias)
		}
		for _, external := range externals {
			if external != "" && external != r.Email && external != r.SiteID && !slices.Contains(r.ExternalIDs, external) {
				r.ExternalIDs = append(r.ExternalIDs, external)
			}
		}
		if t := m.GetTakenOver(); t != nil {
			taken = append(taken, id.FromBytes(t.From))
		}
		return true
	})
	if err != nil {
		return err
	}
	for _, line := range v.Conversations {
		c.begun[id.FromBytes(line.Conversation)] = true
	}
	c.data.Records = append(c.data.Records, r)
	for _, other := range taken {
		if err := c.addRecord(ctx, other, "signed_in"); err != nil {
			return err
		}
	}
	if relation != "" { // records that were merged into one that was taken over have passed to the main record
		return nil
	}
	for _, m := range v.Merged {
		if err := c.addRecord(ctx, id.FromBytes(m.Contact), "merged"); err != nil {
			return err
		}
	}
	return nil
}

// addEarlier adds the values of an event that the record does not have any more.
func (c *collector) addEarlier(r *protocol.DataRecord, e *ctc.Event) {
	name := cmp.Or(e.GetStarting().GetName(), e.GetUpdated().GetName(), e.GetSignedIn().GetName())
	if name != "" && name != r.Name && !slices.Contains(r.EarlierNames, name) {
		r.EarlierNames = append(r.EarlierNames, name)
	}
	email := cmp.Or(e.GetStarting().GetEmail(), e.GetUpdated().GetEmail(), e.GetSignedIn().GetEmail())
	if email != "" && email != r.Email && !slices.Contains(r.EarlierEmails, email) {
		r.EarlierEmails = append(r.EarlierEmails, email)
	}
	r.EarlierAttributes = withReplaced(r.EarlierAttributes, r.Attributes, c.values(e.GetAttributesSet().GetValues()))
}

// withReplaced appends to earlier those of set that are not present any more.
func withReplaced(earlier, present, set []protocol.DataValue) []protocol.DataValue {
	for _, v := range set {
		if !slices.Contains(present, v) && !slices.Contains(earlier, v) {
			earlier = append(earlier, v)
		}
	}
	return earlier
}

// addBans reads the log of the bans, because their view has only those that apply. The reasons of these come from the view: the erasure of any
// customer removes all reasons from the log.
func (c *collector) addBans(ctx context.Context) error {
	applying := map[id.ID]int{} // position in the export by the id of the ban
	end := func(b id.ID, e *event.Event) {
		if i, ok := applying[b]; ok {
			c.data.Bans[i].EndedAt = e.At.UnixMilli()
			delete(applying, b)
		}
	}
	err := backend.EachEventOf(ctx, c.backend, bans.All, func(e *event.Event) bool {
		m, _ := e.Body.(*ban.Event)
		for _, lifted := range m.GetLifted().GetIds() {
			end(id.FromBytes(lifted), e)
		}
		b := m.GetBanned()
		if b == nil || !c.records[id.FromBytes(b.Contact)] {
			return true
		}
		if i, ok := applying[id.FromBytes(b.Id)]; ok && c.data.Bans[i].At == b.At { // written again after a merge or an erasure
			return true
		}
		end(id.FromBytes(b.Id), e)
		applying[id.FromBytes(b.Id)] = len(c.data.Bans)
		c.data.Bans = append(c.data.Bans, protocol.DataBan{At: b.At, Until: b.Until, Reason: b.Reason, Device: len(b.Device) > 0, Address: len(b.Network) > 0, Range: b.Range})
		return true
	})
	if err != nil || len(applying) == 0 {
		return err
	}
	v, err := view[*ban.View](ctx, c.backend, bans.All)
	for _, b := range v.GetBans() {
		if i, ok := applying[id.FromBytes(b.Id)]; ok {
			c.data.Bans[i].Reason = b.Reason
		}
	}
	return err
}

func notFound(err error) bool {
	var refusal *entity.Refusal
	return errors.As(err, &refusal) && string(refusal.Code) == protocol.NotFound
}

func (c *collector) labels(labels [][]byte) []string {
	var names []string
	for _, l := range labels {
		names = append(names, c.config.Labels[id.FromBytes(l)].GetName())
	}
	return names
}

// values leaves out those that remove an attribute.
func (c *collector) values(values []*centre.Value) []protocol.DataValue {
	var out []protocol.DataValue
	byKey := wire.Values(values)
	for _, v := range values {
		if byKey[v.Key] != nil {
			out = append(out, protocol.DataValue{Key: v.Key, Name: cmp.Or(c.config.Attribute(v.Key).GetName(), v.Key), Value: byKey[v.Key]})
		}
	}
	return out
}
