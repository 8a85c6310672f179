package service

import (
	"cmp"
	"encoding/base64"
	"strconv"
	"strings"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// Reader reads the fields of a body and keeps the first error.
type Reader struct{ Err *protocol.Error }

// Fail records that a field is invalid, unless there is an error already.
func (r *Reader) Fail(field string) { r.fail(Invalid(field)) }

func (r *Reader) fail(e *protocol.Error) { r.Err = cmp.Or(r.Err, e) }

// Explained returns the error, which must exist, with a message that names the field.
func (r *Reader) Explained() *protocol.Error {
	if r.Err.Message != r.Err.Row().Message {
		return r.Err
	}
	return r.Err.Say("The value of %s is not allowed.", r.Err.Details["field"])
}

// ID reads a required id of a kind.
func (r *Reader) ID(k id.Kind, field, s string) id.ID {
	i, err := id.Parse(k, s)
	if err != nil || i.IsZero() {
		r.Fail(field)
	}
	return i
}

// IDBytes is ID for a field of a message to an entity.
func (r *Reader) IDBytes(k id.Kind, field, s string) []byte {
	i := r.ID(k, field, s)
	return i.Bytes()
}

// Conv reads the field conv.
func (r *Reader) Conv(s string) id.Ref {
	return id.Ref{Kind: id.Conversation, ID: r.ID(id.Conversation, "conv", s)}
}

// Offer reads the field offer.
func (r *Reader) Offer(s string) []byte {
	i, err := protocol.ParseOffer(s)
	if err != nil || i.IsZero() {
		r.Fail("offer")
	}
	return i.Bytes()
}

// PageLimit reads how many rows of a page are asked for; 0 stands for PageDefault.
func (r *Reader) PageLimit(limit int) int {
	return cmp.Or(InRange(r, "limit", limit, 0, maxPage), PageDefault)
}

// Cursor reads the field after, which has size bytes in base64url. It returns nil if the field is empty or invalid.
func (r *Reader) Cursor(after string, size int) []byte {
	if b, err := base64.RawURLEncoding.DecodeString(after); err == nil && len(b) == size {
		return b
	}
	if after != "" {
		r.Fail("after")
	}
	return nil
}

// SeqCursor reads the field after of a list that is ordered by seq. It returns 0 for the first page.
func (r *Reader) SeqCursor(after string) uint64 {
	seq, err := strconv.ParseUint(after, 10, 64)
	if after != "" && (err != nil || seq == 0) {
		r.Fail("after")
	}
	return seq
}

// LimitText refuses a text with more than limit code points.
func (r *Reader) LimitText(field, s string, limit int) string {
	if utf8.RuneCountInString(s) > limit {
		r.fail(Invalid(field).With("limit", limit).Say("The field %s can have up to %d characters.", field, limit))
	}
	return s
}

// LimitList refuses a list that has no entries or more than limit.
func (r *Reader) LimitList(field string, entries, limit int) {
	if entries == 0 {
		r.Fail(field)
	} else if entries > limit {
		r.fail(TooMany(field, limit))
	}
}

// Text checks the text of a message: at most limit code points, and not blank unless there are files. It does not change the text.
func (r *Reader) Text(s string, files, limit int) string {
	switch {
	case r.Err != nil:
	case utf8.RuneCountInString(s) > limit:
		r.Err = protocol.NewError(protocol.TextTooLong).With("limit", limit)
	case files == 0 && spelling.Blank(s):
		r.Err = protocol.NewError(protocol.TextEmpty)
	}
	return s
}

// Word reads an enum's word.
func Word[V any](r *Reader, field, s string, table map[string]V) V {
	v, ok := table[s]
	if !ok {
		r.Fail(field)
	}
	return v
}

// Parsed is Word with a function of the package wire in place of a table.
func Parsed[V any](r *Reader, field, s string, parse func(string) (V, bool)) V {
	v, ok := parse(s)
	if !ok {
		r.Fail(field)
	}
	return v
}

// InRange refuses a number below least or above most.
func InRange[N int | int64](r *Reader, field string, n, least, most N) N {
	if n < least {
		r.fail(Invalid(field).Say("The value of %s must be at least %d.", field, least))
	} else if n > most {
		r.fail(Invalid(field).With("limit", most).Say("The value of %s can be at most %d.", field, most))
	}
	return n
}

// Bounds of a search for agents.
const (
	maxAgentIDs     = 500 // in a request
	MaxNameSearched = 200 // code points
)

// actionWords are the actions as clients write them.
var actionWords = map[string]act.Do{"add_label": act.Do_ADD_LABEL, "remove_label": act.Do_REMOVE_LABEL, "assign": act.Do_ASSIGN, "set_status": act.Do_SET_STATUS,
	"transfer": act.Do_TRANSFER, "set_priority": act.Do_SET_PRIORITY, "set_attribute": act.Do_SET_ATTRIBUTE}

// Action reads an element of the field actions.
func (r *Reader) Action(a protocol.Action) *act.Action {
	does := &act.Action{Do: Word(r, "actions", a.Do, actionWords)}
	switch does.Do {
	case act.Do_SET_STATUS:
		does.Status = a.Value
	case act.Do_SET_PRIORITY:
		does.Priority = a.Value
	case act.Do_SET_ATTRIBUTE:
		does.Text = a.Value
	case act.Do_TRANSFER:
		does.Id = r.IDBytes(id.Queue, "actions", a.Value)
	case act.Do_ASSIGN:
		does.Id = r.IDBytes(id.Agent, "actions", a.Value)
	default:
		does.Id = r.IDBytes(id.Label, "actions", a.Value)
	}
	return does
}

// AgentIDs reads a list of at most 500 agents.
func (r *Reader) AgentIDs(field string, list []string) (agents []id.ID) {
	if len(list) > maxAgentIDs {
		r.fail(TooMany(field, maxAgentIDs))
		return nil
	}
	for _, s := range list {
		agents = append(agents, r.ID(id.Agent, field, s))
	}
	return agents
}

// IDs is IDBytes for a list.
func (r *Reader) IDs(k id.Kind, field string, list []string) (ids [][]byte) {
	for _, s := range list {
		ids = append(ids, r.IDBytes(k, field, s))
	}
	return ids
}

// OptionalID is IDBytes for a field that may be empty, for which it returns nil.
func (r *Reader) OptionalID(k id.Kind, field, s string) []byte {
	if s == "" {
		return nil
	}
	return r.IDBytes(k, field, s)
}

// Principal reads a filter that names an agent, the API key of a program, or a rule.
func (r *Reader) Principal(field, s string) []byte { return r.OptionalID(PrincipalKind(s), field, s) }

// PrincipalKind returns the kind of an author's id by its prefix: API key, bot or rule, and otherwise agent.
func PrincipalKind(s string) id.Kind {
	for _, kind := range [...]id.Kind{id.APIKey, id.Bot, id.Rule} {
		if strings.HasPrefix(s, kind.Prefix()) {
			return kind
		}
	}
	return id.Agent
}

// Team reads the optional field team, and returns nil without it. The team may be archived.
func (r *Reader) Team(s string, c *centre.Config) *centre.Team {
	if s == "" {
		return nil
	}
	t := c.Teams[r.ID(id.Team, "team", s)]
	if t == nil {
		r.Fail("team")
	}
	return t
}
