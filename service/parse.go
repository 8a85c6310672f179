package service

import (
	"cmp"
	"unicode/utf8"

	"parley/engine/id"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// reader reads the fields of a body and keeps the first error.
type reader struct{ err *protocol.Error }

func (r *reader) fail(field string) {
	if r.err == nil {
		r.err = invalid(field)
	}
}

func (r *reader) id(k id.Kind, field, s string) id.ID {
	i, err := id.Parse(k, s)
	if err != nil || i.IsZero() {
		r.fail(field)
	}
	return i
}

func (r *reader) idBytes(k id.Kind, field, s string) []byte {
	i := r.id(k, field, s)
	return i.Bytes()
}

func (r *reader) conv(s string) id.Ref {
	return id.Ref{Kind: id.Conversation, ID: r.id(id.Conversation, "conv", s)}
}

func (r *reader) offer(s string) []byte {
	i, err := protocol.ParseOffer(s)
	if err != nil || i.IsZero() {
		r.fail("offer")
	}
	return i.Bytes()
}

// pageLimit reads how many rows of a page are asked for; 0 stands for pageDefault.
func (r *reader) pageLimit(limit int) int {
	if limit < 0 || limit > maxPage {
		r.fail("limit")
	}
	return cmp.Or(limit, pageDefault)
}

// limitText refuses a text with more than limit code points.
func (r *reader) limitText(field, s string, limit int) string {
	if utf8.RuneCountInString(s) > limit {
		r.fail(field)
	}
	return s
}

// text checks the text of a message: at most limit code points, and not blank unless there are files. It does not change the text.
func (r *reader) text(s string, files, limit int) string {
	switch {
	case r.err != nil:
	case utf8.RuneCountInString(s) > limit:
		r.err = protocol.NewError(protocol.TextTooLong).With("limit", limit)
	case files == 0 && spelling.Blank(s):
		r.err = protocol.NewError(protocol.TextEmpty)
	}
	return s
}

// word reads an enum's word.
func word[V any](r *reader, field, s string, table map[string]V) V {
	v, ok := table[s]
	if !ok {
		r.fail(field)
	}
	return v
}
