package protocol

import (
	"encoding/binary"
	"strconv"
	"unicode/utf8"
)

// The frames of a message are encoded without reflection: its event for both audiences, and the answer to its sender. So is an agent's
// state, which is sent several times for each conversation. The bytes are those of encoding/json without HTML escapes.
// TestAppendJSON compares the two, and fails if a field is missing here.

// AppendJSON appends the event as JSON. An error means that its body cannot be encoded.
func (e Event) AppendJSON(b []byte) ([]byte, error) {
	w := writer{b: b}
	w.event(e.Ev, e.Conv, e.Seq, e.At)
	if e.By != nil {
		w.who(`,"by":`, e.By)
	}
	w.flag(`,"imported":`, e.Imported)
	w.body(e.Body, e.Set)
	return w.b, w.err
}

// AppendJSON appends the event as JSON. An error means that its body cannot be encoded.
func (e PublicEvent) AppendJSON(b []byte) ([]byte, error) {
	w := writer{b: b}
	w.event(e.Ev, e.Conv, e.Seq, e.At)
	w.body(e.Body, e.Set)
	return w.b, w.err
}

// AppendJSON appends the answer as JSON. An error means that its result cannot be encoded.
func (a Answer) AppendJSON(b []byte) ([]byte, error) {
	w := writer{b: b}
	w.uint(`{"re":`, a.Re)
	if ok, _ := a.OK.(*SendOK); ok != nil && ok.Moved == nil {
		w.uint(`,"ok":{"seq":`, ok.Seq)
		w.int(`,"at":`, ok.At)
		w.raw("}")
	} else if a.OK != nil {
		w.value(`,"ok":`, a.OK)
	}
	if a.Error != nil {
		w.value(`,"error":`, a.Error)
	}
	w.raw("}")
	return w.b, w.err
}

// AppendPush appends the push me with this state as JSON. An error means that a mention cannot be encoded.
func (m *Me) AppendPush(b []byte) ([]byte, error) {
	w := writer{b: b}
	w.text(`{"ev":"me","body":{"presence":`, m.Presence)
	w.optional(`,"reason":`, m.Reason)
	w.int(`,"since":`, m.Since)
	w.flag(`,"automatic":`, m.Automatic)
	w.b = strconv.AppendBool(append(w.b, `,"connected":`...), m.Connected)
	w.int(`,"workload":`, int64(m.Workload))
	w.int(`,"limit":`, int64(m.Limit))
	w.nonZero(`,"tickets":`, int64(m.Tickets))
	w.nonZero(`,"ticket_limit":`, int64(m.TicketLimit))
	w.int(`,"misses":`, int64(m.Misses))
	list(&w, `,"offers":`, m.Offers, func(o *Offer) {
		w.text(`{"conv":`, o.Conv)
		w.text(`,"offer":`, o.Offer)
		w.int(`,"until":`, o.Until)
		w.int(`,"miss_limit":`, int64(o.MissLimit))
		w.raw("}")
	})
	list(&w, `,"work":`, m.Work, func(c *Work) {
		w.text(`{"conv":`, c.Conv)
		w.text(`,"offer":`, c.Offer)
		w.int(`,"since":`, c.Since)
		w.raw("}")
	})
	if len(m.WrapUps) > 0 {
		list(&w, `,"wrap_ups":`, m.WrapUps, func(c *WrapUp) {
			w.text(`{"conv":`, c.Conv)
			w.int(`,"until":`, c.Until)
			w.raw("}")
		})
	}
	list(&w, `,"done":`, m.Done, func(c *Done) {
		w.text(`{"conv":`, c.Conv)
		w.int(`,"at":`, c.At)
		w.raw("}")
	})
	list(&w, `,"mentions":`, m.Mentions, func(c *Mention) { w.value("", c) })
	w.flag(`,"unreported":`, m.Unreported)
	w.named(`,"by":`, m.By)
	w.optional(`,"say":`, m.Say)
	w.optional(`,"name":`, m.Name)
	w.flag(`,"paused":`, m.Paused)
	if m.SecondFactorUntil != 0 {
		w.int(`,"second_factor_until":`, m.SecondFactorUntil)
	}
	w.raw("}}")
	return w.b, w.err
}

// list appends an array, whose elements are appended by element. It is empty for nil.
func list[T any](w *writer, before string, all []T, element func(*T)) {
	w.raw(before)
	w.raw("[")
	for i := range all {
		if i > 0 {
			w.raw(",")
		}
		element(&all[i])
	}
	w.raw("]")
}

// writer appends JSON. The first argument of its methods is the text before the value, such as `,"name":`.
type writer struct {
	b   []byte
	err error
}

// event begins an event.
func (w *writer) event(ev, conv string, seq uint64, at int64) {
	w.text(`{"ev":`, ev)
	w.text(`,"conv":`, conv)
	w.uint(`,"seq":`, seq)
	w.int(`,"at":`, at)
}

// body ends an event.
func (w *writer) body(body any, set []byte) {
	switch m := body.(type) {
	case PublicMessage:
		w.message(&m)
		w.raw("}")
	case MessageBody:
		w.message(&m.PublicMessage)
		w.flag(`,"note":`, m.Note)
		if len(m.Mentions) > 0 {
			w.value(`,"mentions":`, m.Mentions)
		}
		w.named(`,"to":`, m.To)
		w.optional(`,"via":`, m.Via)
		w.optional(`,"quoted":`, m.Quoted)
		w.optional(`,"doubt":`, m.Doubt)
		w.nonZero(`,"sent_at":`, m.SentAt)
		w.flag(`,"notice":`, m.Notice)
		w.flag(`,"failed":`, m.Failed)
		w.named(`,"sent_by":`, m.SentBy)
		if m.PublicSeq != 0 {
			w.uint(`,"public_seq":`, m.PublicSeq)
		}
		if m.People != nil {
			w.value(`,"people":`, m.People)
		}
		if m.Side != nil {
			w.value(`,"side":`, m.Side)
		}
		if m.Tool != nil {
			w.value(`,"tool":`, m.Tool)
		}
		w.optional(`,"original_text":`, m.OriginalText)
		if m.MergedFrom != 0 {
			w.uint(`,"merged_from":`, m.MergedFrom)
		}
		w.optional(`,"merged_from_conv":`, m.MergedFromConv)
		w.optional(`,"merged_through":`, m.MergedThrough)
		if len(m.Additions) > 0 {
			w.value(`,"additions":`, m.Additions)
		}
		w.raw("}")
	default:
		w.value(`,"body":`, body)
	}
	if len(set) > 0 {
		w.raw(`,"set":`)
		w.b = append(w.b, set...)
	}
	w.raw("}")
}

// message begins the body of a message.
func (w *writer) message(m *PublicMessage) {
	w.who(`,"body":{"from":`, &m.From)
	w.text(`,"text":`, m.Text)
	if len(m.Files) > 0 {
		w.value(`,"files":`, m.Files)
	}
	w.optional(`,"key":`, m.Key)
	if len(m.Choices) > 0 {
		w.value(`,"choices":`, m.Choices)
	}
	w.optional(`,"value":`, m.Value)
	if m.Article != nil {
		w.value(`,"article":`, m.Article)
	}
	w.flag(`,"deleted":`, m.Deleted)
}

func (w *writer) line(before string, l *Line) {
	w.raw(before)
	w.text(`{"text":`, l.Text)
	w.optional(`,"file":`, l.File)
	w.int(`,"at":`, l.At)
	w.text(`,"from":`, l.From)
	w.flag(`,"note":`, l.Note)
	w.flag(`,"deleted":`, l.Deleted)
	w.named(`,"by":`, l.By)
	w.optional(`,"via":`, l.Via)
	w.named(`,"program":`, l.Program)
	w.raw("}")
}

func (w *writer) who(before string, who *Who) {
	w.raw(before)
	w.text(`{"kind":`, who.Kind)
	w.text(`,"id":`, who.ID)
	w.text(`,"name":`, who.Name)
	w.named(`,"program":`, who.Program)
	w.named(`,"rule":`, who.Rule)
	w.raw("}")
}

// named appends nothing for nil.
func (w *writer) named(before string, n *Named) {
	if n != nil {
		w.raw(before)
		w.text(`{"id":`, n.ID)
		w.text(`,"name":`, n.Name)
		w.raw("}")
	}
}

func (w *writer) raw(s string) { w.b = append(w.b, s...) }

func (w *writer) int(before string, n int64) {
	w.b = strconv.AppendInt(append(w.b, before...), n, 10)
}

func (w *writer) uint(before string, n uint64) {
	w.b = strconv.AppendUint(append(w.b, before...), n, 10)
}

// nonZero appends nothing for 0.
func (w *writer) nonZero(before string, n int64) {
	if n != 0 {
		w.int(before, n)
	}
}

// flag appends nothing for false.
func (w *writer) flag(before string, on bool) {
	if on {
		w.raw(before)
		w.raw("true")
	}
}

// optional appends nothing for an empty string.
func (w *writer) optional(before, s string) {
	if s != "" {
		w.text(before, s)
	}
}

// text appends a string. Those that need escapes are left to encoding/json.
func (w *writer) text(before, s string) {
	if !plain(s) {
		w.value(before, s)
		return
	}
	w.b = append(append(append(append(w.b, before...), '"'), s...), '"')
}

// plain reports whether encoding/json writes a string as it is.
func plain(s string) bool {
	for len(s) >= 8 && plainASCII(binary.LittleEndian.Uint64([]byte(s[:8]))) {
		s = s[8:]
	}
	for _, r := range s {
		if r < ' ' || r == '"' || r == '\\' || r == '\u2028' || r == '\u2029' || r == utf8.RuneError {
			return false
		}
	}
	return true
}

// plainASCII is plain for eight ASCII bytes at once. A byte that is less than what is subtracted from it gets its highest bit set.
func plainASCII(word uint64) bool {
	const each = 0x0101010101010101
	control, quote, backslash := word-each*' ', (word^each*'"')-each, (word^each*'\\')-each
	return (word|control|quote|backslash)&(each*utf8.RuneSelf) == 0
}

// value appends any value by reflection.
func (w *writer) value(before string, v any) {
	var err error
	if w.b, err = AppendJSON(append(w.b, before...), v); err != nil {
		w.err = err
	}
}
