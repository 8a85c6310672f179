// Package org implements the org entity, which stores the configuration of the contact centre. Its log is the audit log of all
// changes.
package org

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/spelling"
)

// Self identifies the only org entity of a cluster.
var Self = id.Ref{Kind: id.Org}

// Machine is the complete configuration. Each object is a row. Objects are replaced and never changed, so all versions of the
// configuration can share them.
type Machine struct {
	head   *cfg.Head
	stored centre.Config    // has neither version nor indexes
	copied map[*kind]bool   // the kinds whose maps in stored belong to no version, and are changed in place
	logins map[string]id.ID // keys are results of spelling.Login
	dirty  map[string]struct{}
	config *centre.Config // the current version; nil if it has to be built
	built  *centre.Config // the last one that was built
}

// New returns an empty configuration.
func New() *Machine {
	m := &Machine{head: &cfg.Head{}, copied: map[*kind]bool{}, logins: map[string]id.ID{}, dirty: map[string]struct{}{}}
	for _, k := range kinds {
		k.unshare(&m.stored)
	}
	return m
}

// Type describes the org entity to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Org,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &cfg.Command{} },
		Event:      func() event.Message { return &cfg.Event{} },
		Reply:      func() event.Message { return &cfg.Reply{} },
		HeadEvery:  1,
		Configured: func(*centre.Config, id.ID) bool { return true },
		Creates:    func(event.Message) bool { return true },
		Since:      entity.SinceOf(&cfg.Event{}, map[protoreflect.Name]uint32{"label_put": 3, "attribute_put": 3, "identity_key_put": 3, "mailbox_put": 3, "sign_in_put": 4, "external_account_put": 4, "group_put": 4, "api_key_put": 4, "rule_put": 4, "integration_put": 4, "role_put": 4, "team_put": 4, "secret_keys_put": 5, "embeddings_put": 6}),
	}
}

// Config returns the current version of the configuration. It is shared and must not be changed.
func (m *Machine) Config() *centre.Config {
	if m.config == nil {
		clear(m.copied)
		m.config = new(m.stored).IndexAfter(m.built)
		m.config.Version = m.head.Version
		m.built = m.config
	}
	return m.config
}

// Wake returns zero, because the configuration has no deadlines.
func (m *Machine) Wake() time.Time { return time.Time{} }

// Evolve applies one event.
func (m *Machine) Evolve(e *event.Event) {
	m.head.Version, m.config = e.Seq, nil
	if k, key, o := storedBy(&m.stored, e); k != nil {
		m.touch(k.row, key)
		m.store(k, id.FromBytes(key), o)
	}
}

func (m *Machine) touch(row byte, key []byte) { m.dirty[string(row)+string(key)] = struct{}{} }

func (m *Machine) store(k *kind, i id.ID, o object) {
	if a, ok := o.(*centre.Agent); ok {
		if old := m.stored.Agents[i]; old != nil && m.logins[spelling.Login(old.Login)] == i {
			delete(m.logins, spelling.Login(old.Login))
		}
		m.logins[spelling.Login(a.Login)] = i
	}
	if !m.copied[k] {
		k.unshare(&m.stored)
		m.copied[k] = true
	}
	k.set(&m.stored, i, o)
}

// Dirty returns the changed rows in key order.
func (m *Machine) Dirty() []entity.Row {
	rows := make([]entity.Row, 0, len(m.dirty))
	for _, k := range slices.Sorted(maps.Keys(m.dirty)) {
		rows = append(rows, entity.Row{Rest: []byte(k), Value: entity.EncodeRow(m.object(k[0], id.FromBytes([]byte(k[1:]))))})
	}
	clear(m.dirty)
	return rows
}

func (m *Machine) object(row byte, i id.ID) object { return kindOf(row).get(&m.stored, i) }

// Head encodes the part of the state that is not stored in rows.
func (m *Machine) Head() []byte { return entity.EncodeRow(m.head) }

// LoadHead restores the result of Head.
func (m *Machine) LoadHead(head []byte) error { return m.head.UnmarshalVT(head) }

// LoadRow restores a row that Dirty returned.
func (m *Machine) LoadRow(rest, value []byte, _ bool) error {
	if len(rest) == 0 {
		return fmt.Errorf("org: row without a key")
	}
	m.config = nil
	k, i := kindOf(rest[0]), id.FromBytes(rest[1:])
	if k == nil {
		return fmt.Errorf("org: unknown row %q", rest[0])
	}
	o := k.get(&m.stored, i).ProtoReflect().New().Interface().(object)
	if err := o.UnmarshalVT(value); err != nil {
		return fmt.Errorf("org: row %q: %w", rest[0], err)
	}
	m.store(k, i, o)
	return nil
}
