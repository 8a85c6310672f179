// Package rows stores the state of an entity that is a collection of objects, such as canned responses or bans. Each object has rows of
// its own, so that a change writes only that object.
package rows

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Table is one kind of row. The key of a row is the table's prefix and the id of the object, and its value is a message.
type Table struct {
	prefix string
	encode func(id.ID) []byte
	load   func(id.ID, []byte) error
}

// TableOf returns a table of messages of type M. get returns the message of an object, or nil if it has no row. put adds a message that
// was read to the state.
func TableOf[M any, P interface {
	*M
	event.Message
}](prefix string, get func(id.ID) P, put func(id.ID, P)) Table {
	return Table{
		prefix: prefix,
		encode: func(i id.ID) []byte { return entity.EncodeRow(get(i)) },
		load: func(i id.ID, value []byte) error {
			m := P(new(M))
			if err := m.UnmarshalVT(value); err != nil {
				return err
			}
			if own, ok := any(m).(interface{ GetId() []byte }); ok && len(own.GetId()) > 0 && !bytes.Equal(own.GetId(), i[:]) {
				return fmt.Errorf("the value has the id %x", own.GetId())
			}
			put(i, m)
			return nil
		},
	}
}

// Store records which rows have changed, and encodes and loads them. A state that embeds it has the methods Dirty and LoadRow of
// entity.Machine.
type Store struct {
	name    string
	tables  []Table
	dirty   map[string]struct{} // keys of rows
	unknown []byte              // fields of a head row that a newer version wrote
}

// NewStore returns a store of tables with different prefixes. name is that of the entity, for errors.
func NewStore(name string, tables ...Table) *Store {
	return &Store{name: name, tables: tables, dirty: map[string]struct{}{}}
}

// Touch records that the row of an object in the table with a prefix has changed, or is deleted.
func (s *Store) Touch(prefix string, i id.ID) { s.dirty[prefix+string(i[:])] = struct{}{} }

// Dirty returns the rows that were touched since the last call, in the order of their keys.
func (s *Store) Dirty() []entity.Row {
	rows := make([]entity.Row, 0, len(s.dirty))
	for _, key := range slices.Sorted(maps.Keys(s.dirty)) {
		t, i := s.find(key)
		rows = append(rows, entity.Row{Rest: []byte(key), Value: t.encode(i)})
	}
	clear(s.dirty)
	return rows
}

// LoadRow reads a row that Dirty returned.
func (s *Store) LoadRow(rest, value []byte, _ bool) error {
	t, i := s.find(string(rest))
	if t == nil {
		return fmt.Errorf("%s: unknown row %q", s.name, rest)
	}
	if err := t.load(i, value); err != nil {
		return fmt.Errorf("%s: row %q: %w", s.name, rest, err)
	}
	return nil
}

// find returns the table and the object of a key. The table is nil if there is none.
func (s *Store) find(key string) (*Table, id.ID) {
	for n := range s.tables {
		if i, ok := strings.CutPrefix(key, s.tables[n].prefix); ok && len(i) == len(id.ID{}) {
			return &s.tables[n], id.FromBytes([]byte(i))
		}
	}
	return nil, id.ID{}
}

// Head is the message of a head row.
type Head interface {
	proto.Message
	event.Message
}

// EncodeHead encodes a head row, with the unknown fields that DecodeHead has read.
func (s *Store) EncodeHead(m Head) []byte {
	m.ProtoReflect().SetUnknown(s.unknown)
	return entity.EncodeRow(m)
}

// DecodeHead reads a head row into m, and keeps the fields that a newer version wrote.
func (s *Store) DecodeHead(head []byte, m Head) error {
	if err := m.UnmarshalVT(head); err != nil {
		return fmt.Errorf("%s: head row: %w", s.name, err)
	}
	s.unknown = m.ProtoReflect().GetUnknown()
	return nil
}
