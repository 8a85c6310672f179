package conversations

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
	"parley/service/wire"
)

// Bounds of a query. They keep every search fast, whatever is typed.
const (
	maxQuery   = 500 // code points
	maxClauses = 20  // words and filters
	maxHits    = 100 // of a page
)

func search(ctx context.Context, x *service.Exec, b *protocol.Search) (*protocol.SearchOK, *protocol.Error) {
	var r service.Reader
	q := &listing.Search{Viewer: x.Caller.ID.Bytes(), Limit: uint32(r.PageLimit(b.Limit))}
	service.InRange(&r, "limit", b.Limit, 0, maxHits)
	if after := r.Cursor(b.After, 8+16); after != nil {
		q.After = &listing.Position{Rank: int64(binary.BigEndian.Uint64(after)), Conversation: after[8:]}
	}
	if r.Err != nil {
		return nil, r.Err
	}
	c := x.Backend.Config()
	p := queryParser{query: q, config: c, zone: zone.OrUTC(c.Settings.GetZone())}
	if err := p.parse(b.Query); err != nil {
		return nil, err
	}
	if q.ByInbox() && x.Backend.ClusterVersion() < 5 { // older nodes would ignore the filter
		return nil, service.Fault(entity.ErrClusterVersion)
	}
	found, partial := index.Search.Ask(ctx, x.Backend, q)
	ok := &protocol.SearchOK{Hits: []protocol.Hit{}, Total: int(found.Total), AtMost: found.AtMost, Partial: partial, Behind: found.Behind, Missing: int(found.Missing)}
	ok.AtLeast = x.Caller.Masked() && (found.More || q.After != nil)
	for _, h := range found.Hits {
		ok.Hits = append(ok.Hits, wire.Hit(h, c))
	}
	if found.More {
		ok.Next = next(found.Last)
	}
	return ok, nil
}

// next encodes the position behind which the next page begins.
func next(p *listing.Position) string {
	return base64.RawURLEncoding.EncodeToString(append(binary.BigEndian.AppendUint64(nil, uint64(p.Rank)), p.Conversation...))
}

// queryParser reads what people type: words, phrases in quotes, and filters such as queue:sales or label:"new customer". A minus sign
// in front of any of them excludes.
type queryParser struct {
	query  *listing.Search
	config *centre.Config
	zone   *time.Location
}

// wrongQuery is a refusal that says what is wrong. Pages translate the problem.
func wrongQuery(problem, value, message string, args ...any) *protocol.Error {
	return service.Invalid("query").With("problem", problem).With("value", value).Say(message, args...)
}

func (p *queryParser) parse(text string) *protocol.Error {
	if utf8.RuneCountInString(text) > maxQuery {
		return wrongQuery("too_long", "", "A search may have at most %d characters.", maxQuery)
	}
	for rest := strings.TrimSpace(text); rest != ""; {
		var t term
		t, rest = nextTerm(rest)
		if t.filter != "" && t.value == "" {
			// "status: open" is a filter too. A word that the filter cannot have stays a word, as in "the problem is: rain".
			if v, after := nextTerm(rest); v.filter == "" && !v.excluded {
				if v.filter, v.excluded = t.filter, t.excluded; p.add(v) == nil {
					rest = after
					continue
				}
			}
		}
		if err := p.add(t); err != nil {
			return err
		}
	}
	switch clauses := len(p.query.Clauses) + len(p.query.Excluded); {
	case clauses > maxClauses:
		return wrongQuery("too_many", "", "A search may have at most %d words and filters.", maxClauses)
	case clauses == 0 && p.query.Since == 0 && p.query.Until == 0 && !p.query.ByInbox():
		return wrongQuery("nothing", "", "Type a word, a number, or a filter such as queue:sales.")
	}
	return nil
}

// term is a word, or a filter with its value.
type term struct {
	filter, value    string
	begun            bool // it is the last one, and may still be typed
	quoted, excluded bool
}

var filters = []string{"from", "queue", "inbox", "status", "label", "is", "before", "after"}

// quotes are the quotation marks that keyboards and word processors write. Any of them ends what any other has begun.
const quotes = `"“”„«»`

// nextTerm cuts the first term off a text. A value in quotes may contain spaces. A quote without its end reaches to the end of the text.
func nextTerm(text string) (t term, rest string) {
	text, t.excluded = strings.CutPrefix(text, "-")
	if name, value, found := strings.Cut(text, ":"); found && slices.Contains(filters, strings.ToLower(name)) {
		t.filter, text = strings.ToLower(name), value
	}
	ends := unicode.IsSpace
	if first, size := utf8.DecodeRuneInString(text); strings.ContainsRune(quotes, first) {
		t.quoted, text, ends = true, text[size:], func(r rune) bool { return strings.ContainsRune(quotes, r) }
	}
	end := strings.IndexFunc(text, ends)
	if end < 0 {
		t.value, t.begun = text, true
		return t, ""
	}
	_, size := utf8.DecodeRuneInString(text[end:])
	t.value = text[:end]
	return t, strings.TrimSpace(text[end+size:])
}

// add adds a term to the query. A filter whose value is not typed yet, and signs without a letter or digit, change nothing.
func (p *queryParser) add(t term) *protocol.Error {
	if !strings.ContainsFunc(t.value, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }) {
		return nil
	}
	t.begun = t.begun && !t.excluded // or -re would hide every refund and return while -red is typed
	switch t.filter {
	case "before", "after":
		return p.limitDays(t)
	case "inbox":
		return p.limitInboxes(t)
	}
	c, err := p.clause(t)
	switch {
	case err != nil:
		return err
	case t.excluded:
		p.query.Excluded = append(p.query.Excluded, c)
	default:
		p.query.Clauses = append(p.query.Clauses, c)
	}
	return nil
}

func (p *queryParser) clause(t term) (*listing.Clause, *protocol.Error) {
	switch t.filter {
	case "from":
		return p.fromClause(t), nil
	case "queue":
		return p.queueClause(t.value)
	case "label":
		return p.labelClause(t.value)
	case "status":
		return statusClause(t.value)
	case "is":
		return kindClause(t.value)
	}
	return p.wordClause(t), nil
}

// wordClause finds a word in texts, and as the name of a label or of a mentioned agent.
func (p *queryParser) wordClause(t term) *listing.Clause {
	return &listing.Clause{Text: t.value, Begun: t.begun, Quoted: t.quoted, Labels: idsNamed(p.config.Labels, t), Mentioned: idsNamed(p.config.Agents, t)}
}

// idsNamed returns the ids of the objects for which a term stands.
func idsNamed[O interface{ GetName() string }](objects map[id.ID]O, t term) (ids [][]byte) {
	for i, o := range objects {
		if t.names(o.GetName()) {
			ids = append(ids, i.Bytes())
		}
	}
	return ids
}

// fromClause finds the conversations of a customer or an agent.
func (p *queryParser) fromClause(t term) *listing.Clause {
	c := &listing.Clause{Text: t.value, Begun: t.begun, Names: true}
	for _, a := range p.config.Agents {
		if t.names(a.Name) || spelling.Login(a.Login) == spelling.Login(t.value) {
			c.Agents = append(c.Agents, a.Id)
		}
	}
	return c
}

func (p *queryParser) queueClause(name string) (*listing.Clause, *protocol.Error) {
	c := &listing.Clause{Queues: idsNamed(p.config.Queues, term{value: name})}
	if len(c.Queues) == 0 {
		return nil, wrongQuery("no_queue", name, "There is no queue with the name %q.", name)
	}
	return c, nil
}

func (p *queryParser) labelClause(name string) (*listing.Clause, *protocol.Error) {
	c := &listing.Clause{Labels: idsNamed(p.config.Labels, term{value: name})}
	if len(c.Labels) == 0 {
		return nil, wrongQuery("no_label", name, "There is no label with the name %q.", name)
	}
	return c, nil
}

// statusClause finds the statuses that begin with a text.
func statusClause(text string) (*listing.Clause, *protocol.Error) {
	c, prefix := &listing.Clause{}, strings.ToLower(text)
	for n := range conv.Status_name {
		if s := conv.Status(n); s != conv.Status_STATUS_UNSET && strings.HasPrefix(wire.Status(s), prefix) {
			c.Statuses = append(c.Statuses, s)
		}
	}
	if strings.HasPrefix("waiting", prefix) { // what the console calls new
		c.Statuses = append(c.Statuses, conv.Status_NEW)
	}
	if len(c.Statuses) == 0 {
		return nil, wrongQuery("no_status", text, "The status %q is not known. It is bot, waiting, open, pending, on_hold, snoozed, resolved or closed.", text)
	}
	return c, nil
}

func kindClause(name string) (*listing.Clause, *protocol.Error) {
	kind, known := wire.KindOf(strings.ToLower(name))
	if !known {
		return nil, wrongQuery("no_kind", name, "After is: comes ticket or live, not %q.", name)
	}
	return &listing.Clause{Kind: &kind}, nil
}

// limitInboxes applies the filter inbox. A conversation has one inbox, so several of these filters find those of any of them.
func (p *queryParser) limitInboxes(t term) *protocol.Error {
	ids := idsNamed(p.config.Inboxes, term{value: t.value})
	switch {
	case len(ids) == 0:
		return wrongQuery("no_inbox", t.value, "There is no inbox with the name %q.", t.value)
	case t.excluded:
		p.query.ExcludedInboxes = append(p.query.ExcludedInboxes, ids...)
	default:
		p.query.Inboxes = append(p.query.Inboxes, ids...)
	}
	return nil
}

// limitDays applies the filter before or after. Neither can be excluded.
func (p *queryParser) limitDays(t term) *protocol.Error {
	if t.excluded {
		t.value = "-" + t.filter + ":" + t.value // no date, so it is refused
	}
	day, err := time.ParseInLocation(time.DateOnly, t.value, p.zone)
	switch {
	case err != nil:
		return wrongQuery("no_date", t.value, "%q is not a date. Write it as 2026-11-01.", t.value)
	case t.filter == "before":
		p.query.Until = day.UnixMilli()
	default:
		p.query.Since = day.UnixMilli()
	}
	return nil
}

// names reports whether a term stands for a label or an agent. Only whole words of the name exclude.
func (t term) names(name string) bool {
	if t.excluded {
		return strings.Contains(" "+spelling.Search(name)+" ", " "+spelling.Search(t.value)+" ")
	}
	return named(name, t.value)
}

// named reports whether a name, or one of its words, begins with a text.
func named(name, text string) bool {
	name, text = spelling.Search(name), spelling.Search(text)
	return text != "" && strings.Contains(" "+name, " "+text)
}
