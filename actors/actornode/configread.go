package actornode

import (
	"bytes"
	"maps"
	"slices"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/entityactor"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/org"
)

// configPieceBytes is the size of the parts in which a configuration is sent, because a large one does not fit into one message.
const configPieceBytes = 1 << 20

// readConfig reads the committed configuration from the node that leads the org entity. If the org entity does not exist, as in
// some tests, the configuration is empty.
func (n *Node) readConfig(done func(*centre.Config, error)) {
	n.readPiece(nil, &wire.Part{}, done)
}

// readPiece requests the next part of the configuration. If this node leads the org entity, the first answer contains everything.
func (n *Node) readPiece(have []byte, part *wire.Part, done func(*centre.Config, error)) {
	asked, err := part.MarshalVT()
	if err != nil {
		done(nil, err)
		return
	}
	read := &entityactor.Read{Kind: actors.Configuration, Part: asked}
	n.route(&entityactor.Call{Class: entityactor.InternalCall, Target: org.Self, Read: read, Deadline: n.now().Add(defaultWait), Done: func(a actors.Answer) {
		switch {
		case a.Err != nil:
			done(nil, a.Err)
		case a.Refusal != nil:
			done(nil, a.Refusal)
		case read.Piece == nil && read.Config == nil:
			done(&centre.Config{}, nil)
		case read.Piece == nil:
			done(read.Config, nil)
		default:
			n.takePiece(have, read.Piece, part, done)
		}
	}})
}

func (n *Node) takePiece(have, data []byte, asked *wire.Part, done func(*centre.Config, error)) {
	var p wire.Piece
	switch {
	case p.UnmarshalVT(data) != nil:
		done(nil, errBroken)
	case asked.Offset > 0 && p.Version != asked.Version:
		n.readPiece(nil, &wire.Part{}, done) // the configuration has changed in the meantime: start again
	default:
		have = append(have, p.Data...)
		if uint64(len(have)) < p.Total && len(p.Data) > 0 {
			n.readPiece(have, &wire.Part{Version: p.Version, Offset: uint64(len(have))}, done)
			return
		}
		done(decodeConfig(have, n.Config()))
	}
}

// encodedConfig is an encoded configuration that is shared by all requests for it.
type encodedConfig struct {
	of   *centre.Config
	data []byte
}

// configPiece returns the requested part.
func (n *Node) configPiece(c *centre.Config, asked []byte) actors.Response {
	var part wire.Part
	if part.UnmarshalVT(asked) != nil {
		n.metrics.broken.Inc()
		return actors.Response{Err: actors.ErrInternal}
	}
	if c == nil {
		c = &centre.Config{}
	}
	e := n.piece.Load()
	if e == nil || e.of != c {
		e = &encodedConfig{c, encodeConfig(c)}
		n.piece.Store(e)
	}
	from := min(part.Offset, uint64(len(e.data)))
	body, err := (&wire.Piece{Version: c.Version, Total: uint64(len(e.data)), Data: e.data[from:min(from+configPieceBytes, uint64(len(e.data)))]}).MarshalVT()
	return actors.Response{Body: body, Err: err}
}

func encodeConfig(c *centre.Config) []byte {
	w := wire.Configuration{Version: c.Version, Settings: c.Settings, Inboxes: slices.Collect(maps.Values(c.Inboxes)), Queues: slices.Collect(maps.Values(c.Queues)),
		Pools: slices.Collect(maps.Values(c.Pools)), Agents: slices.Collect(maps.Values(c.Agents)), Roles: slices.Collect(maps.Values(c.Roles)),
		Labels: slices.Collect(maps.Values(c.Labels)), Attributes: slices.Collect(maps.Values(c.Attributes)),
		Embeddings: c.Embeddings,
		SignIn:     c.SignIn, SecretKeys: c.SecretKeys, Accounts: slices.Collect(maps.Values(c.Accounts)), Groups: slices.Collect(maps.Values(c.Groups)),
		Identities: slices.Collect(maps.Values(c.Identities)), Mailboxes: slices.Collect(maps.Values(c.Mailboxes)), ApiKeys: slices.Collect(maps.Values(c.APIKeys)),
		Rules: slices.Collect(maps.Values(c.Rules)), Integrations: slices.Collect(maps.Values(c.Integrations)), Teams: slices.Collect(maps.Values(c.Teams))}
	data, _ := w.MarshalVT() // encoding cannot fail
	return data
}

// decodeConfig decodes a configuration. Objects that have not changed are taken from the current configuration, so that changes
// can be detected by comparing pointers.
func decodeConfig(data []byte, present *centre.Config) (*centre.Config, error) {
	var w wire.Configuration
	if w.UnmarshalVT(data) != nil {
		return nil, errBroken
	}
	c := &centre.Config{Version: w.Version, Settings: w.Settings, Inboxes: byID(w.Inboxes, present.Inboxes), Queues: byID(w.Queues, present.Queues),
		Pools: byID(w.Pools, present.Pools), Agents: byID(w.Agents, present.Agents), Roles: byID(w.Roles, present.Roles),
		Labels: byID(w.Labels, present.Labels), Attributes: byID(w.Attributes, present.Attributes),
		Embeddings: w.Embeddings,
		SignIn:     w.SignIn, SecretKeys: w.SecretKeys, Accounts: byID(w.Accounts, present.Accounts), Groups: byID(w.Groups, present.Groups),
		Identities: byID(w.Identities, present.Identities), Mailboxes: byID(w.Mailboxes, present.Mailboxes), APIKeys: byID(w.ApiKeys, present.APIKeys),
		Rules: byID(w.Rules, present.Rules), Integrations: byID(w.Integrations, present.Integrations), Teams: byID(w.Teams, present.Teams)}
	if w.Settings != nil && present.Settings != nil && same(w.Settings, present.Settings) {
		c.Settings = present.Settings
	}
	return c.IndexAfter(present), nil
}

// object is an object of the configuration.
type object interface {
	event.Message
	GetId() []byte
}

func byID[T object](list []T, present map[id.ID]T) map[id.ID]T {
	m := make(map[id.ID]T, len(list))
	for _, o := range list {
		i := id.FromBytes(o.GetId())
		if old, there := present[i]; there && same(o, old) {
			o = old
		}
		m[i] = o
	}
	return m
}

func same(a, b event.Message) bool {
	x, errX := a.MarshalVT()
	y, errY := b.MarshalVT()
	return errX == nil && errY == nil && bytes.Equal(x, y)
}
