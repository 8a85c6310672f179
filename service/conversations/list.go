package conversations

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"maps"
	"math"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

var sorts = map[string]listing.Sort{
	"": listing.Sort_NEWEST_ACTIVITY, "activity": listing.Sort_NEWEST_ACTIVITY, "started": listing.Sort_NEWEST_START, "unanswered": listing.Sort_OLDEST_UNANSWERED,
	"due": listing.Sort_FIRST_DUE,
}

var columns = map[string]listing.Column{
	"": listing.Column_COLUMN_UNSET, "name": listing.Column_NAME, "email": listing.Column_EMAIL, "served": listing.Column_SERVED,
	"started": listing.Column_STARTED, "duration": listing.Column_DURATION, "idle": listing.Column_IDLE, "inbox": listing.Column_INBOX,
	"rating": listing.Column_RATING, "comment": listing.Column_COMMENT,
}

var queueFigures = map[string]listing.Figure{
	"": listing.Figure_FIGURE_UNSET, "answered": listing.Figure_ANSWERED, "late": listing.Figure_LATE, "abandoned": listing.Figure_ABANDONED,
}

var slaStates = map[string]listing.Sla{"": listing.Sla_SLA_UNSET, "overdue": listing.Sla_OVERDUE, "breached": listing.Sla_BREACHED}

// maxListText is the longest text that lists are searched for, in code points.
const maxListText = 200

// maxListFilters is the largest number of labels, and of attributes, by which a list is filtered. Each is checked for every conversation.
const maxListFilters = 100

// detailsSince is the cluster version from which all nodes can add the durations to the rows of a list,
// and select merged conversations.
const detailsSince = 6

func list(ctx context.Context, x *service.Exec, b *protocol.List) (*protocol.ListOK, *protocol.Error) {
	ok, _, err := listPage(ctx, x, b)
	if err != nil {
		return nil, err
	}
	rows, cut := service.Fitting(ok.Rows, false)
	ok.Rows, ok.More = rows, ok.More || cut
	return ok, nil
}

// listPage returns the conversations of an agent's queues and teams, and those in which they took part. Filtered by a customer whom they are
// serving, it returns all of that customer's. It also returns the rows as the index has them.
func listPage(ctx context.Context, x *service.Exec, b *protocol.List) (*protocol.ListOK, []*listing.Row, *protocol.Error) {
	c := x.Backend.Config()
	q, bad := listQuery(b, c)
	switch {
	case bad != nil:
		return nil, nil, bad
	case q.Deleted && !x.Caller.Can(service.ConversationDelete):
		return nil, nil, x.Caller.Lacks(service.ConversationDelete)
	case (b.Details || q.GetMerged()) && x.Backend.ClusterVersion() < detailsSince: // older nodes would make each page partial
		return nil, nil, service.Fault(entity.ErrClusterVersion)
	case q.Now == 0:
		q.Now = x.Now().UnixMilli()
	}
	serving := false
	if len(q.Contact) > 0 && !q.Deleted { // of deleted conversations only queue and team count
		if serving, bad = x.ServesWhole(ctx, id.FromBytes(q.Contact)); bad != nil {
			return nil, nil, bad
		}
	}
	q.Viewer, q.Readable = x.Caller.ID.Bytes(), !serving
	if serving || x.Backend.ClusterVersion() < 4 { // older nodes do not know Readable
		for queue := range c.Queues {
			if serving || c.Sees(x.Caller.ID, queue) {
				q.Queues = append(q.Queues, queue.Bytes())
			}
		}
	}
	if b.Team != "" && len(q.Owners) == 0 { // the index would take this for no filter
		return &protocol.ListOK{Rows: []protocol.ListRow{}}, nil, nil
	}
	page, partial := index.List.Ask(ctx, x.Backend, q)
	ok := &protocol.ListOK{Rows: make([]protocol.ListRow, 0, len(page.Rows)), More: page.More, Total: int(page.Total), Partial: partial,
		Counts: protocol.Counts{Mine: int(page.Mine), Unassigned: int(page.Unassigned), All: int(page.All)}}
	for _, r := range page.Rows {
		row := wire.ListRow(r, c, q.Now)
		row.Cursor = cursor(q, r)
		if b.WithAttributes {
			row.Attributes = wire.Values(r.View.Attributes)
		}
		if b.Details {
			row.Details = wire.ListDetails(r)
		}
		ok.Rows = append(ok.Rows, row)
	}
	for _, counts := range page.Backlog {
		ok.Backlog = append(ok.Backlog, wire.Backlog(counts))
	}
	return ok, page.Rows, nil
}

func listQuery(b *protocol.List, config *centre.Config) (*listing.Query, *protocol.Error) {
	switch {
	case len(b.Labels) > maxListFilters:
		return nil, service.TooMany("labels", maxListFilters)
	case len(b.Attributes) > maxListFilters:
		return nil, service.TooMany("attributes", maxListFilters)
	}
	r := service.Reader{}
	q := &listing.Query{
		Queue: r.OptionalID(id.Queue, "queue", b.Queue), Owner: r.OptionalID(id.Agent, "owner", b.Owner), Contact: r.OptionalID(id.Contact, "contact", b.Contact),
		Since: b.Since, Until: b.Until, Abandoned: b.Abandoned, RatedSince: b.RatedSince, Sort: service.Word(&r, "sort", b.Sort, sorts), Limit: service.PageDefault,
		Mine: b.Mine, Unassigned: b.Unassigned, Ended: b.Ended, Deleted: b.Deleted, Text: r.LimitText("text", b.Text, maxListText),
		Labels: readLabels(&r, b.Labels, config.Labels),
		Column: service.Word(&r, "column", b.Column, columns), Descending: b.Descending,
		Inbox: r.OptionalID(id.Inbox, "inbox", b.Inbox), Unsent: b.Unsent, Figure: service.Word(&r, "figure", b.Figure, queueFigures),
		Owners: r.Team(b.Team, config).GetMembers(), Sla: service.Word(&r, "sla", b.SLA, slaStates), Backlog: b.Backlog,
		EndedSince: b.EndedSince, Commented: b.Commented, Durations: b.Details, Merged: b.Merged,
	}
	q.Attributes, q.Choices = readAttributeFilter(&r, b.Attributes, config)
	if b.Rated {
		q.RatedSince = max(q.RatedSince, time.Second.Milliseconds())
	}
	if b.Parked {
		q.SetParked()
	}
	if b.Column != "" && b.Sort != "" || b.Column == "" && b.Descending {
		r.Fail("column")
	}
	q.Style = service.Parsed(&r, "style", b.Style, wire.StyleOf)
	if b.Status != "" {
		q.Status = service.Parsed(&r, "status", b.Status, wire.StatusOf)
	}
	if b.ReturnsTo != "" {
		q.SetReturnsTo(r.OptionalID(id.Agent, "returns_to", b.ReturnsTo))
	}
	if b.Kind != "" {
		q.Kind = new(service.Parsed(&r, "kind", b.Kind, wire.KindOf))
	}
	if b.Channel != "" {
		q.Channel = service.Parsed(&r, "channel", b.Channel, wire.ChannelOf)
	}
	if b.Priority != "" {
		q.Priority = new(service.Parsed(&r, "priority", b.Priority, wire.PriorityOf))
	}
	if b.Score != "" {
		q.Score = service.Parsed(&r, "score", b.Score, wire.ScoreOf)
	}
	service.InRange(&r, "rated_since", b.RatedSince, 0, math.MaxInt64)
	service.InRange(&r, "ended_since", b.EndedSince, 0, math.MaxInt64)
	service.InRange(&r, "since", b.Since, 0, math.MaxInt64)
	service.InRange(&r, "until", b.Until, 0, math.MaxInt64)
	if b.Limit != nil {
		q.Limit = uint32(service.InRange(&r, "limit", *b.Limit, 1, listing.MaxLimit))
	}
	if q.CountLimit = uint32(b.CountLimit); int(q.CountLimit) != b.CountLimit {
		r.Fail("count_limit")
	}
	if b.After != "" && !position(q, b.After) {
		r.Fail("after")
	}
	if r.Err != nil {
		return nil, r.Explained()
	}
	return q, nil
}

// readAttributeFilter divides the filter attributes into single values and lists of values. A list may name an archived
// attribute or a removed choice, because conversations keep their values.
func readAttributeFilter(
	r *service.Reader, filter protocol.Values, c *centre.Config,
) ([]*centre.Value, []*listing.Choices) {
	single := protocol.Values{}
	var lists []*listing.Choices
	for _, key := range slices.Sorted(maps.Keys(filter)) {
		values, isList := filter[key].([]any)
		if !isList {
			single[key] = filter[key]
			continue
		}
		r.LimitList(key, len(values), listing.MaxFilterValues)
		choices := &listing.Choices{Key: key}
		attribute := c.Attribute(key)
		for _, value := range values {
			text, isText := value.(string)
			if !isText || !isChoiceOf(attribute, text) {
				r.Fail(key)
			}
			choices.Values = append(choices.Values, text)
		}
		lists = append(lists, choices)
	}
	return readValues(r, single), lists
}

// isChoiceOf reports whether a value may be in a list of the filter attributes. a is nil if there is no such attribute.
func isChoiceOf(a *centre.Attribute, value string) bool {
	if a.GetSubject() != centre.Subject_CONVERSATION {
		return false
	}
	if a.Type == centre.AttributeType_CHECKBOX {
		return value == "true" || value == "false" || value == ""
	}
	return a.Type == centre.AttributeType_CHOICE
}

// The length of a cursor: the sort, the rank and the conversation's id. That of a column has also the query's time, and ends with the row's key.
const (
	cursorBytes       = 1 + 8 + 16
	columnCursorBytes = cursorBytes + 8
)

// columnMark stands before a column in the first byte of a cursor, where other cursors have a sort.
const columnMark = 0x80

// cursor encodes the position of a row. It stays valid when the conversation moves in the order.
func cursor(q *listing.Query, r *listing.Row) string {
	b := binary.BigEndian.AppendUint64([]byte{order(q)}, uint64(r.Rank))
	b = append(b, r.View.Id...)
	if q.Column != 0 {
		var now int64 // only where it matters, or each read would change every row of a subscription
		if q.Column == listing.Column_DURATION || q.Figure == listing.Figure_LATE {
			now = q.Now
		}
		b = append(binary.BigEndian.AppendUint64(b, uint64(now)), r.Key...)
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

func order(q *listing.Query) byte {
	if q.Column != 0 {
		return columnMark | byte(q.Column)
	}
	return byte(q.Sort)
}

// position decodes a cursor into the query. It returns false if the cursor is invalid or belongs to another order.
func position(q *listing.Query, text string) bool {
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(b) < cursorBytes || b[0] != order(q) || q.Column == 0 && len(b) > cursorBytes || q.Column != 0 && len(b) < columnCursorBytes {
		return false
	}
	q.After = &listing.Position{Rank: int64(binary.BigEndian.Uint64(b[1:])), Conversation: b[9:cursorBytes]}
	if q.Column != 0 {
		q.Now, q.After.Key = int64(binary.BigEndian.Uint64(b[cursorBytes:])), b[columnCursorBytes:]
	}
	return true
}
