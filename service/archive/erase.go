package archive

import (
	"context"
	"slices"
	"strconv"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

func erase(ctx context.Context, x *service.Exec, b *protocol.Erase) (service.Plan, *protocol.Error) {
	var r service.Reader
	if b.Contact == "" {
		body := &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{}}}
		return service.Plan{Target: r.Conv(b.Conv), Body: body, OK: eraseOK(nil)}, r.Err
	}
	target := id.Ref{Kind: id.Contact, ID: r.ID(id.Contact, "contact", b.Contact)}
	if b.Conv != "" {
		r.Fail("conv")
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	v, err := loadCustomer(ctx, x, target.ID)
	if err != nil {
		return service.Plan{}, err
	}
	target.ID = id.FromBytes(v.Id)
	if err := mayErase(ctx, x, v); err != nil {
		return service.Plan{}, err
	}
	entered, err := x.AllEntered(ctx, v)
	if err != nil {
		return service.Plan{}, err
	}
	spared, err := sparedCustomers(ctx, x, v, entered)
	if err != nil {
		return service.Plan{}, err
	}
	c := &ctc.Erase{}
	for _, record := range entered {
		c.Entered = append(c.Entered, record.Id)
	}
	_, hidden, err := countLed(ctx, x, c.Entered)
	if hidden > 0 {
		err = alsoElsewhere()
	}
	body := &ctc.Command{Body: &ctc.Command_Erase{Erase: c}}
	return service.Plan{Target: target, Body: body, OK: eraseOK(spared)}, err
}

func eraseOK(spared []string) func(event.Message) any {
	return func(event.Message) any { return &protocol.EraseOK{MaybeSame: spared} }
}

// sparedCustomers returns the ids of the customers whom the caller may read, and who keep the address of
// an erased one.
func sparedCustomers(
	ctx context.Context, x *service.Exec, erased *ctc.View, entered []*ctc.View,
) (spared []string, _ *protocol.Error) {
	others, err := x.OtherCustomers(ctx, erased, entered)
	for _, v := range others {
		if v.Email == "" { // it is erased already
			continue
		}
		refusal := x.MayReadOf(ctx, v)
		if service.Passing(refusal) != nil {
			return nil, refusal
		}
		if refusal == nil {
			spared = append(spared, id.Format(id.Contact, id.FromBytes(v.Id)))
		}
	}
	return spared, err
}

// mayErase checks that the caller could erase each conversation of a customer, and has access to the card.
// Errors: forbidden, not_found if the caller sees none of them, and those of countLed.
func mayErase(ctx context.Context, x *service.Exec, customer *ctc.View) *protocol.Error {
	seen, hidden, err := countLed(ctx, x, service.RecordsOf(customer))
	switch {
	case err != nil:
		return err
	case seen == 0 && service.WithoutConversation(customer) && !x.ReadsWithoutConversation(customer):
		return protocol.NewError(protocol.NotFound)
	case hidden == 0:
		return x.CheckCard(ctx, customer)
	case seen == 0:
		return protocol.NewError(protocol.NotFound)
	}
	return alsoElsewhere()
}

// countLed counts the conversations of records that the caller could erase, and the others.
// Errors: busy while part of the cluster does not answer.
func countLed(ctx context.Context, x *service.Exec, records [][]byte) (seen, hidden int, _ *protocol.Error) {
	ask := func(q *listing.Query) (*listing.Page, bool) { return index.List.Ask(ctx, x.Backend, q) }
	for _, record := range records {
		for v, err := range listing.All(&listing.Query{All: true, Contact: record}, ask) {
			switch {
			case err != nil:
				return 0, 0, service.Fault(actors.ErrBusy)
			case v.ErasedAt != 0:
			case conversation.LedBy(v, x.Backend.Config(), x.Caller.ID):
				seen++
			default:
				hidden++
			}
		}
	}
	return seen, hidden, nil
}

func alsoElsewhere() *protocol.Error {
	return protocol.NewError(protocol.Forbidden).Say("This customer also has conversations in queues that you do not see. Ask somebody who sees all queues.")
}

// Bounds of a page of receipts.
const (
	receiptBackups = 10
	receiptPage    = 1000 // events of the register that are read at a time
	receiptPages   = 20   // and how often, if a filter finds nothing
)

func receipts(ctx context.Context, x *service.Exec, b *protocol.Erasures) (*protocol.ErasuresOK, *protocol.Error) {
	var r service.Reader
	limit, asked, all := r.PageLimit(b.Limit), receiptFilter(&r, b), x.Backend.Config().ManagesAll(x.Caller.ID)
	wanted := func(e *era.Erasure) bool { return asked(e) && (all || id.FromBytes(e.By) == x.Caller.ID) } // a receipt names no queue
	before := r.SeqCursor(b.After)
	if r.Err != nil {
		return nil, r.Err
	}
	m, err := x.Backend.View(ctx, erasures.Register)
	if err != nil {
		return nil, service.Fault(err)
	}
	v, ok := m.(*era.View), &protocol.ErasuresOK{Erasures: []protocol.Erasure{}}
	if before == 0 {
		before = v.Head.GetSeq() + 1
		for _, e := range v.Pending {
			if wanted(e) {
				ok.Erasures = append(ok.Erasures, receipt(e, erasures.ReceiptOf(v.Head, e, nil), x.Backend.Config()))
			}
		}
	}
	limit += len(ok.Erasures)
	for page := 0; page < receiptPages && before > 1; page++ {
		events, err := x.Backend.History(ctx, actors.History{Target: erasures.Register, Before: before, Limit: receiptPage})
		if err != nil {
			return nil, service.Fault(err)
		}
		for i := len(events) - 1; i >= 0; i-- {
			body, _ := events[i].Body.(*era.Event)
			if e := body.GetRedacted(); wanted(e) {
				if len(ok.Erasures) == limit {
					ok.After = strconv.FormatUint(before, 10)
					return ok, nil
				}
				ok.Erasures = append(ok.Erasures, receipt(e, erasures.ReceiptOf(v.Head, e, &events[i]), x.Backend.Config()))
			}
			before = events[i].Seq
		}
	}
	if before > 1 {
		ok.After = strconv.FormatUint(before, 10)
	}
	return ok, nil
}

// receiptFilter returns a function that reports whether an erasure, which may be nil, is one of those that are asked for.
func receiptFilter(r *service.Reader, b *protocol.Erasures) func(*era.Erasure) bool {
	contact, one, who := r.OptionalID(id.Contact, "contact", b.Contact), r.OptionalID(id.Conversation, "conv", b.Conv), r.Principal("who", b.Who)
	if b.Since < 0 {
		r.Fail("since")
	}
	if b.Until != 0 && b.Until <= b.Since {
		r.Fail("until")
	}
	return func(e *era.Erasure) bool {
		return e != nil && (e.Redaction != nil) == b.Redactions &&
			(len(one) == 0 || slices.Equal(one, e.Conversation)) && (b.Number == 0 || b.Number == e.Number) &&
			(len(contact) == 0 || slices.Contains(id.ListFromBytes(e.Contacts), id.FromBytes(contact))) &&
			(len(who) == 0 || slices.Equal(who, e.By)) && e.At >= b.Since && (b.Until == 0 || e.At < b.Until)
	}
}

func receipt(e *era.Erasure, r erasures.Receipt, config *centre.Config) protocol.Erasure {
	out := protocol.Erasure{
		Number: e.Number, At: e.At, Why: protocol.Word(e.Why.String()), Conversations: int(e.Conversations), Done: r.Done,
		Nodes: append([]string{}, r.Waiting...), Lost: r.Lost, Backups: []protocol.Backup{}, OlderBackups: max(0, len(r.Backups)-receiptBackups),
		MessageSeq: e.Redaction.GetMessage().GetSeq(),
	}
	if target := erasures.Target(e); target.Kind == id.Contact {
		out.Contact = target.String()
	} else {
		out.Conv = target.String()
	}
	if by := id.FromBytes(e.By); !by.IsZero() {
		out.By = new(wire.Named(by, config))
	}
	for _, b := range slices.Backward(r.Backups[out.OlderBackups:]) {
		out.Backups = append(out.Backups, protocol.Backup{Name: b.Name, At: b.At, Path: b.Path, Log: b.Log})
	}
	for _, t := range r.Tables {
		out.Tables = append(out.Tables, protocol.TablesCopy(t))
	}
	return out
}
