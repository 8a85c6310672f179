package pushes

import (
	"encoding/binary"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// reader decodes a message. After the end of the data has been exceeded, all results are zero and bad is set.
type reader struct {
	b   []byte
	bad bool
}

func (r *reader) take(n uint64) []byte {
	if r.bad || n > uint64(len(r.b)) {
		r.bad = true
		return nil
	}
	b := r.b[:n:n]
	r.b = r.b[n:]
	return b
}

func (r *reader) uint() uint64 {
	n, l := binary.Uvarint(r.b)
	if r.bad || l <= 0 {
		r.bad = true
		return 0
	}
	r.b = r.b[l:]
	return n
}

func (r *reader) fixed() uint64 {
	b := r.take(8)
	if b == nil {
		return 0
	}
	return binary.BigEndian.Uint64(b)
}

func (r *reader) byte() byte {
	b := r.take(1)
	if b == nil {
		return 0
	}
	return b[0]
}

func (r *reader) id() id.ID     { return id.FromBytes(r.take(16)) }
func (r *reader) ref() id.Ref   { return id.Ref{Kind: id.Kind(r.byte()), ID: r.id()} }
func (r *reader) data() []byte  { return r.take(r.uint()) }
func (r *reader) text() string  { return string(r.data()) }
func (r *reader) shard() uint16 { return uint16(min(r.uint(), id.MaxShards)) } // a shard that is too large becomes id.MaxShards, which no node leads

// count reads the number of elements that follow, which have at least size bytes each.
func (r *reader) count(size int) int {
	n := r.uint()
	if n > uint64(len(r.b)/size) {
		r.bad = true
		return 0
	}
	return int(n)
}

func (r *reader) head() head {
	return head{session: r.fixed(), shard: r.shard(), term: r.uint(), number: r.uint(), sub: r.uint()}
}

func (r *reader) events() [][]byte {
	list := make([][]byte, r.count(1))
	for i := range list {
		list[i] = r.data()
	}
	return list
}

func (r *reader) volatile() (v actors.Volatile) {
	v.By = event.Author{Kind: event.Actor_Kind(r.uint()), ID: r.id()}
	flags := r.byte()
	v.On, v.Note = flags&1 != 0, flags&2 != 0
	v.Kind, v.Text = r.text(), r.text()
	v.Delivered, v.Seen, v.DeliveredPub, v.SeenPub = r.uint(), r.uint(), r.uint(), r.uint()
	return v
}

func (r *reader) sessions() (shard uint16, live []actors.SessionPair) {
	shard = r.shard()
	live = make([]actors.SessionPair, r.count(33))
	for i := range live {
		live[i] = actors.SessionPair{Entity: r.ref(), Session: r.id()}
	}
	return shard, live
}

func (r *reader) beat() (b heartbeat) {
	b.heard, b.bytes, b.session = r.fixed(), r.uint(), r.fixed()
	b.places = make([]shardPosition, r.count(3))
	for i := range b.places {
		b.places[i] = shardPosition{r.shard(), r.uint(), r.uint()}
	}
	b.claims = make([]claim, r.count(2))
	for i := range b.claims {
		b.claims[i] = claim{r.shard(), r.uint()}
	}
	return b
}

func (r *reader) err() error {
	n := r.uint()
	if n == 0 {
		return entity.Refuse(entity.Code(r.text()), r.text())
	}
	if n < uint64(len(errs)) {
		return errs[n]
	}
	return actors.ErrInternal
}

// parse decodes a message. The result shares memory with data. Errors: errBroken, errUnknown.
func parse(data []byte) (m message, err error) {
	r := &reader{b: data}
	if r.byte() != format {
		return m, errUnknown
	}
	m.kind = r.byte()
	switch m.kind {
	case kindSubscribe:
		m.head.session, m.head.sub, m.ref, m.after = r.fixed(), r.uint(), r.ref(), r.uint()
	case kindCancel:
		m.head.session, m.head.sub = r.fixed(), r.uint()
	case kindAck:
		m.head.session, m.bytes = r.fixed(), r.uint()
	case kindVolatile, kindMark:
		m.conv, m.volatile = r.id(), r.volatile()
	case kindSessions:
		m.head.shard, m.live = r.sessions()
	case kindOpened:
		m.head, m.seq, m.view = r.head(), r.uint(), r.data()
	case kindResumed:
		m.head, m.seq, m.events, m.shows = r.head(), r.uint(), r.events(), r.byte() != 0
		m.view = r.data()
	case kindEvents:
		m.head, m.events = r.head(), r.events()
	case kindView:
		m.head, m.view = r.head(), r.data()
	case kindPush:
		m.head, m.volatile = r.head(), r.volatile()
	case kindLost:
		m.head, m.err = r.head(), r.err()
	case kindBeat:
		m.beat = r.beat()
	default:
		return m, errUnknown
	}
	if r.bad {
		return message{}, errBroken
	}
	return m, nil
}
