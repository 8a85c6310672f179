package archive

import (
	"cmp"
	"context"
	"crypto/hmac"
	"encoding/base64"
	"encoding/binary"
	"slices"

	"parley/actors"
	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/cpushare"
	"parley/service"
	"parley/service/backend"
	"parley/service/wire"
)

// Bounds of a page of an export.
const (
	exportedEntities = 100
	exportedEvents   = 200     // that are read at once
	exportedBytes    = 1 << 20 // of events; the read that exceeds it is the last one
)

// exportCursor is the last conversation or customer of a page.
type exportCursor struct {
	id.Ref
	Seq uint64 // of its last event on the page; 0 = it is complete
}

const exportCursorPurpose = "export cursor"

func (c exportCursor) signed(x *service.Exec) string {
	data, _ := binary.Append(nil, binary.BigEndian, c) // all fields have a fixed size
	return signCursor(x, exportCursorPurpose, data)
}

func (c *exportCursor) parse(x *service.Exec, text string) bool {
	data, valid := verifyCursor(x, exportCursorPurpose, text)
	_, err := binary.Decode(data, binary.BigEndian, c)
	return valid && err == nil
}

// signCursor returns a cursor that only this caller can use, so that nobody gets a page without the audit entry of the
// first one.
func signCursor(x *service.Exec, purpose string, data []byte) string {
	return cursorWith(x, backend.SecretKey(x.Backend), purpose, data)
}

func cursorWith(x *service.Exec, k centre.SecretKey, purpose string, data []byte) string {
	signature := k.Derive(purpose, append(x.Caller.ID.Bytes(), data...))
	return base64.RawURLEncoding.EncodeToString(slices.Concat(data, signature[:]))
}

// verifyCursor returns the data of a result of signCursor.
func verifyCursor(x *service.Exec, purpose, text string) (data []byte, valid bool) {
	data, err := base64.RawURLEncoding.DecodeString(text)
	data = data[:max(0, len(data)-len(id.ID{}))]
	return data, err == nil && slices.ContainsFunc(backend.ValidSecretKeys(x.Backend, x.Now()), func(k centre.SecretKey) bool {
		return hmac.Equal([]byte(text), []byte(cursorWith(x, k, purpose, data)))
	})
}

// exportPage is a page in the making.
type exportPage struct {
	*service.Exec
	cursor exportCursor
	size   int // bytes
	bans   *bans.State

	conversations []protocol.ArchivedConversation
	customers     []protocol.ArchivedCustomer
}

// The names under which the audit log has exports. The console has a sentence for each.
const (
	conversationsFile = "all-conversations.json"
	customersFile     = "all-customers.json"
)

func exportConversations(ctx context.Context, x *service.Exec, b *protocol.ExportPage) (*service.Download, *protocol.Error) {
	p := &exportPage{Exec: x, conversations: []protocol.ArchivedConversation{}}
	next, err := p.fill(ctx, id.Conversation, b.After, conversationsFile, p.addConversation)
	return &service.Download{Name: conversationsFile, Data: &protocol.ExportConversationsOK{Conversations: p.conversations, Next: next}}, err
}

func exportCustomers(ctx context.Context, x *service.Exec, b *protocol.ExportPage) (*service.Download, *protocol.Error) {
	p := &exportPage{Exec: x, customers: []protocol.ArchivedCustomer{}}
	next, err := p.fill(ctx, id.Contact, b.After, customersFile, p.addCustomer)
	return &service.Download{Name: customersFile, Data: &protocol.ExportCustomersOK{Customers: p.customers, Next: next}}, err
}

// fill calls add for each entity after the cursor, and returns the cursor of the next page. It pages by id, so each entity that exists when
// the export begins is read once, and the order is the same in every centre. The audit log records the first page as file.
func (p *exportPage) fill(ctx context.Context, kind id.Kind, after, file string, add func(context.Context) *protocol.Error) (next string, err *protocol.Error) {
	if p.bans, err = p.StoredBans(ctx); err != nil {
		return "", err
	}
	switch {
	case after == "":
		p.cursor.Kind = kind
		if err := p.NoteExport(ctx, file); err != nil {
			return "", err
		}
	case !p.cursor.parse(p.Exec, after) || p.cursor.Kind != kind:
		return "", service.Invalid("after")
	case p.cursor.Seq != 0:
		err := add(ctx)
		return p.cursor.signed(p.Exec), err
	}
	page, partial := index.Scan.Ask(ctx, p.Backend, &listing.Scan{Kind: uint32(p.cursor.Kind), After: p.cursor.ID.Bytes(), Limit: exportedEntities})
	if partial {
		return "", service.Fault(actors.ErrBusy)
	}
	for n, i := range page.Ids {
		p.cursor.ID = id.FromBytes(i)
		if err := add(ctx); err != nil || p.size >= exportedBytes || n+1 == exportedEntities {
			return p.cursor.signed(p.Exec), err
		}
	}
	return "", nil
}

// addCustomer adds the customer of the cursor, unless the card is empty or another one has taken it over.
func (p *exportPage) addCustomer(ctx context.Context) *protocol.Error {
	v, err := service.ViewOf[*ctc.View](ctx, p.Backend, p.cursor.Ref)
	if err != nil || !service.HasDetails(v) && v.GetSiteId() == "" && v.GetExternal() == nil && len(v.GetAddresses()) == 0 {
		return err
	}
	if isSimulated(v) {
		return nil
	}
	a, err := p.customer(ctx, p.cursor.ID, v)
	p.customers, p.size = append(p.customers, a), p.size+v.SizeVT()
	return err
}

// isSimulated reports whether all conversations of a customer are those of a load test or of the probe.
func isSimulated(card *ctc.View) bool {
	isReal := func(l *ctc.Line) bool { return !id.FromBytes(l.Inbox).OfLoadTest() }
	return len(card.GetConversations()) > 0 && !slices.ContainsFunc(card.Conversations, isReal)
}

// customer returns a customer as exports have them. card may be nil.
func (p *exportPage) customer(ctx context.Context, self id.ID, card *ctc.View) (protocol.ArchivedCustomer, *protocol.Error) {
	addresses, err := addressesOf(ctx, p.Backend, self, card)
	return wire.ArchivedCustomer(self, card, addresses, p.bans.Find(bans.Visitor{Contact: self}, p.Now()), p.Backend.Config()), err
}

// addConversation adds the conversation of the cursor, or as much of it as fits, unless it is deleted or synthetic.
func (p *exportPage) addConversation(ctx context.Context) *protocol.Error {
	ref, after := p.cursor.Ref, p.cursor.Seq
	isFirstPart := after == 0
	p.cursor.Seq = 0
	v, err := service.ViewOf[*conv.View](ctx, p.Backend, ref)
	if err != nil || v.GetSeq() == 0 || v.DeletedAt != 0 || v.ErasedAt != 0 || id.FromBytes(v.Inbox).OfLoadTest() {
		return err
	}
	card, err := service.ViewOf[*ctc.View](ctx, p.Backend, id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Contact)})
	if err != nil {
		return err
	}
	customer, err := p.customer(ctx, id.FromBytes(v.Contact), card)
	if err != nil {
		return err
	}
	config := p.Backend.Config()
	a := wire.Archived(v, customer, config)
	for after < v.Seq && p.size < exportedBytes {
		events, failed := p.Backend.History(ctx, actors.History{Target: ref, After: after, Limit: int(min(exportedEvents, v.Seq-after))})
		if failed = cmp.Or(failed, cpushare.Yield(ctx)); failed != nil || len(events) == 0 {
			return service.Fault(cmp.Or(failed, actors.ErrBusy))
		}
		for i := range events {
			wire.AddArchived(&a, &events[i], v, config)
			if after = events[i].Seq; events[i].Body != nil {
				p.size += events[i].Body.SizeVT()
			}
		}
	}
	a.More = after < v.Seq
	if a.More {
		p.cursor.Seq = after
	}
	if isFirstPart && a.Kind == "ticket" {
		origin, err := p.Origins().ForExport(ctx, ref.ID)
		if err != nil {
			return err
		}
		a.Origin = wire.TicketOrigin(origin)
	}
	p.conversations = append(p.conversations, a)
	return nil
}
