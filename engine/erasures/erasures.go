// Package erasures implements the register of erasures: what was erased, how far the nodes are with it, and which backups are older.
package erasures

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/era"
)

// Register names the only entity of this kind.
var Register = id.Ref{Kind: id.Erasures}

// maxShown is how many pending erasures a view contains.
const maxShown = 100

// Type describes the register to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Erasures,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &era.Command{} },
		Event:      func() event.Message { return &era.Event{} },
		Reply:      func() event.Message { return &era.Reply{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(_ *centre.Config, i id.ID) bool { return i.IsZero() },
		EmptyView:  func() event.Message { return &era.View{} },
		View:       func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message { return m.(*State).View() },
		Since: entity.SinceOf(&era.Event{}, map[protoreflect.Name]uint32{
			"recorded": 3, "redacted": 3, "progressed": 3, "backup_made": 3, "backup_destroyed": 3,
			"tables_written": TablesSince, "tables_removed": TablesSince,
		}),
	}
}

// State is the register. It implements entity.Machine; make it with New.
type State struct {
	head    *era.Head
	pending map[string]*era.Erasure // by Key
	dirty   map[string]struct{}
}

// New returns an empty register.
func New() *State {
	return &State{head: &era.Head{}, pending: map[string]*era.Erasure{}, dirty: map[string]struct{}{}}
}

// Target returns the conversation or the customer's record that an erasure names.
func Target(e *era.Erasure) id.Ref {
	if len(e.Contacts) > 0 {
		return id.Ref{Kind: id.Contact, ID: id.FromBytes(e.Contacts[0])}
	}
	return id.Ref{Kind: id.Conversation, ID: id.FromBytes(e.Conversation)}
}

// Key identifies an erasure. Keys sort by time.
func Key(e *era.Erasure) string {
	target := Target(e).ID
	key := append(binary.BigEndian.AppendUint64(nil, uint64(e.At)), target[:]...)
	if r := e.Redaction; r != nil { // a conversation can have several in a millisecond
		h := fnv.New64a()
		for _, part := range r.Ranges {
			fmt.Fprintln(h, r.Message.GetSeq(), int32(part.Field), part.Start, part.End)
		}
		key = h.Sum(key)
	}
	return string(key)
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	s.head.Seq = e.Seq
	body, _ := e.Body.(*era.Event)
	switch b := body.GetBody().(type) {
	case *era.Event_Recorded:
		s.pending[Key(b.Recorded)], s.dirty[Key(b.Recorded)] = b.Recorded, struct{}{}
		if e.By == event.System {
			s.head.Repeated = max(s.head.Repeated, b.Recorded.At)
		}
	case *era.Event_Redacted:
		delete(s.pending, Key(b.Redacted))
		s.head.Redacted, s.dirty[Key(b.Redacted)] = e.Seq, struct{}{}
	case *era.Event_Progressed:
		s.head.Progress = b.Progressed
	case *era.Event_BackupMade:
		s.head.Backups = withBackup(s.head.Backups, b.BackupMade)
	case *era.Event_BackupDestroyed:
		s.head.Backups = slices.DeleteFunc(s.head.Backups, named(b.BackupDestroyed.Name))
	case *era.Event_TablesWritten:
		s.head.Tables = withTables(s.head.Tables, b.TablesWritten)
	case *era.Event_TablesRemoved:
		s.head.Tables = slices.DeleteFunc(s.head.Tables, sameDestination(s.head.Tables, b.TablesRemoved))
	}
}

// withBackup adds a backup or a stored log, or replaces the record of a known log.
func withBackup(all []*era.Backup, b *era.Backup) []*era.Backup {
	alike, oldest := 0, 0
	for i, old := range slices.Backward(all) {
		if old.Log && old.Name == b.Name {
			all[i] = b
			return all
		}
		if old.Log == b.Log {
			alike, oldest = alike+1, i
		}
	}
	if alike >= maxBackups {
		all = slices.Delete(all, oldest, oldest+1)
	}
	return append(all, b)
}

func named(name string) func(*era.Backup) bool {
	return func(b *era.Backup) bool { return b.Name == name }
}

// View returns the register with its newest pending erasures.
func (s *State) View() *era.View {
	v := &era.View{Head: proto.CloneOf(s.head)}
	keys := slices.SortedFunc(maps.Keys(s.pending), func(a, b string) int { return cmp.Compare(b, a) })
	for _, k := range keys[:min(len(keys), maxShown)] {
		v.Pending = append(v.Pending, s.pending[k])
	}
	return v
}

// Wake returns zero, because the register has no deadlines.
func (s *State) Wake() time.Time { return time.Time{} }

// Dirty returns the rows that changed.
func (s *State) Dirty() []entity.Row {
	rows := make([]entity.Row, 0, len(s.dirty))
	for k := range s.dirty {
		row := entity.Row{Rest: []byte(k)}
		if e := s.pending[k]; e != nil {
			row.Value = entity.EncodeRow(e)
		}
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b entity.Row) int { return bytes.Compare(a.Rest, b.Rest) })
	clear(s.dirty)
	return rows
}

// Head encodes what is in no other row.
func (s *State) Head() []byte { return entity.EncodeRow(s.head) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	if err := s.head.UnmarshalVT(head); err != nil {
		return fmt.Errorf("erasures: head row: %w", err)
	}
	return nil
}

// LoadRow reads a row that Dirty returned.
func (s *State) LoadRow(rest, value []byte, _ bool) error {
	e := &era.Erasure{}
	if err := e.UnmarshalVT(value); err != nil || Key(e) != string(rest) {
		return fmt.Errorf("erasures: row %q: %v", rest, err)
	}
	s.pending[string(rest)] = e
	return nil
}
