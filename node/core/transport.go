package core

import (
	"io"
	"sync/atomic"

	"parley/actors/actornode"
	"parley/actors/calls"
	"parley/actors/pushes"
	"parley/cluster/cut"
	"parley/cluster/detour"
	"parley/cluster/link"
	"parley/cluster/replica"
	"parley/engine/id"
)

// Lanes are the lanes that the links of a Transport need.
var Lanes = []link.Lane{link.Raft, link.Command, link.Push, link.Detour}

// Links are the connections to the other nodes. They are implemented by link.Links, and by memnet.Node in tests.
type Links interface {
	replica.Links
	detour.Links
}

// Transport carries Raft messages, commands and pushes between a Core and the other nodes. It exists before the log is open, because a joining node
// has none yet. The order of calls is NewTransport, Use, Bind, and then Core.Start.
type Transport struct {
	Raft   replica.LinkTransport
	Calls  *calls.Calls
	Pushes *pushes.Pushes
	Relays *detour.Relays // of commands and pushes
	Marker *cut.Marker    // all messages pass through it

	host atomic.Pointer[link.Handler] // of the replicas; nil before Bind
}

// NewTransport returns a Transport without links. Pushes and relays use the node id, clock, randomness, logger and registerer of the calls.
func NewTransport(o calls.Options) (*Transport, error) {
	t := &Transport{Marker: &cut.Marker{}}
	var err error
	if t.Calls, err = calls.New(o); err != nil {
		return nil, err
	}
	t.Pushes, err = pushes.New(pushes.Options{Self: o.Node, Now: o.Now, Rand: o.Rand, Directory: t.Calls, Logger: o.Logger, Registerer: o.Registerer})
	if err != nil {
		t.Calls.Close()
		return nil, err
	}
	t.Relays, err = detour.New(detour.Options{Node: o.Node, Now: o.Now, Message: t.message, Up: t.up, Down: t.down, Logger: o.Logger, Registerer: o.Registerer})
	if err != nil {
		t.Pushes.Close()
		t.Calls.Close()
		return nil, err
	}
	return t, nil
}

// Use sets the links, which pass what they receive to Handler.
func (t *Transport) Use(l Links) {
	l = markedLinks{l, t.Marker}
	t.Relays.Use(l)
	t.Raft.Use(l)
}

// markedLinks marks the messages that are sent during a cut of the continuous backup.
type markedLinks struct {
	Links
	marker *cut.Marker
}

func (l markedLinks) Send(to id.ID, lane link.Lane, msg []byte) bool {
	return l.Links.Send(to, lane, l.marker.Mark(msg))
}

// Bind connects replicas and actors. Pushes are sent over pushLinks, which is t.Relays unless a test wraps it.
func (t *Transport) Bind(host *replica.Host, node *actornode.Node, pushLinks pushes.Links) {
	h := host.Handler()
	t.host.Store(&h)
	t.Calls.Use(node, t.Relays, host.Leader)
	t.Pushes.Start(node.LocalShards(), pushLinks)
}

// Handler distributes what arrives over the links.
func (t *Transport) Handler() link.Handler {
	return link.Handler{
		Message: func(from id.ID, lane link.Lane, msg []byte) {
			switch msg = t.Marker.Unmark(msg); lane {
			case link.Raft:
				if h := t.host.Load(); h != nil {
					h.Message(from, lane, msg)
				}
			case link.Detour:
				t.Relays.Receive(from, msg)
			default:
				t.message(from, lane, msg)
			}
		},
		Stream: func(from id.ID, kind string, header []byte, r io.Reader) error {
			if h := t.host.Load(); h != nil {
				return h.Stream(from, kind, header, r)
			}
			return link.ErrUnknownKind
		},
		Up: t.Relays.LinkUp,
		Down: func(node id.ID) {
			if h := t.host.Load(); h != nil {
				h.Down(node)
			}
			t.Relays.LinkDown(node)
		},
	}
}

// message handles commands and events, received directly or through a third node; up and down report changes of connections.
func (t *Transport) message(from id.ID, lane link.Lane, msg []byte) {
	switch lane {
	case link.Command:
		t.Calls.Receive(from, msg)
	case link.Push:
		t.Pushes.Message(from, msg)
	}
}

func (t *Transport) up(node id.ID)   { t.Calls.Up(node); t.Pushes.Up(node) }
func (t *Transport) down(node id.ID) { t.Calls.Down(node); t.Pushes.Down(node) }
