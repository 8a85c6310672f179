package list

import (
	"cmp"
	"context"
	"fmt"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/report"
	"parley/internal/cpushare"
	"parley/internal/zone"
)

// eventsAtOnce bounds the memory that a long conversation takes while it is measured.
const eventsAtOnce = 500

// durations measures a conversation up to its event last, with the code of the reports.
// It reads the journal, so that the index pays nothing for a field that only exports need.
func (x *Index) durations(ctx context.Context, shard uint16, c id.ID, last uint64) (*listing.Durations, error) {
	var ledger report.Ledger
	for from := uint64(1); from <= last; {
		if err := cpushare.Yield(ctx); err != nil {
			return nil, err
		}
		limit := int(min(eventsAtOnce, last-from+1))
		events, err := x.opts.Events(shard, id.Ref{Kind: id.Conversation, ID: c}, from, limit)
		if err != nil {
			return nil, fmt.Errorf("conversations: measure %s: %w", c, err)
		}
		if len(events) == 0 {
			break
		}
		for _, raw := range events {
			from = raw.Seq + 1
			e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
			if err != nil {
				x.broken(c, raw, err)
				continue
			}
			ledger.Apply(&e)
		}
	}
	d := &listing.Durations{}
	for _, m := range ledger.Measurements() {
		x.addDuration(d, m)
	}
	return d, nil
}

func (x *Index) addDuration(d *listing.Durations, m *report.Measurement) {
	switch m.Kind {
	case report.Kind_ANSWERED:
		d.Wait = cmp.Or(d.Wait, &m.Value)
	case report.Kind_ABANDONED:
		d.Abandoned = cmp.Or(d.Abandoned, &m.Value)
	case report.Kind_RESPONDED:
		d.FirstResponse = cmp.Or(d.FirstResponse, &m.Value)
	case report.Kind_TICKET_REPLIED:
		d.TicketReply = &m.Value
		if x.opts.Config != nil {
			d.TicketReplyBusiness = new(m.InBusinessHours(x.opts.Config(), zone.OrUTC))
		}
	case report.Kind_HELD:
		d.Handling = new(d.GetHandling() + m.Value)
	}
}
