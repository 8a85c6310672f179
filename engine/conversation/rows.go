package conversation

import (
	"fmt"
	"slices"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// rowMarks is the key of the row with the marks. The key of a session's row is its 16 bytes.
const rowMarks = "m"

// Dirty returns the rows of marks and sessions that changed since the last call.
func (s *State) Dirty() []entity.Row {
	var rows []entity.Row
	if s.dirtyMarks {
		rows = append(rows, entity.Row{Rest: []byte(rowMarks), Value: entity.EncodeRow(s.marksMessage())})
	}
	changed := make([]id.ID, 0, len(s.dirtySessions))
	for x := range s.dirtySessions {
		changed = append(changed, x)
	}
	slices.SortFunc(changed, compareIDs)
	for _, x := range changed {
		row := entity.Row{Rest: x.Bytes(), Session: true}
		if contains(s.sessions, x) {
			row.Value = []byte{1}
		}
		rows = append(rows, row)
	}
	s.dirtyMarks, s.dirtySessions = false, nil
	return rows
}

func (s *State) touchSession(x id.ID) {
	if s.dirtySessions == nil {
		s.dirtySessions = map[id.ID]bool{}
	}
	s.dirtySessions[x] = true
}

// LoadRow reads a row that Dirty returned.
func (s *State) LoadRow(rest, value []byte, session bool) error {
	switch {
	case session && len(rest) == len(id.ID{}):
		s.sessions = with(s.sessions, id.FromBytes(rest))
		return nil
	case !session && string(rest) == rowMarks:
		if err := s.loadMarks(value); err != nil {
			return fmt.Errorf("conversation: marks: %w", err)
		}
		return nil
	}
	return fmt.Errorf("conversation: unknown row %q", rest)
}

// Head encodes everything that is in no other row.
func (s *State) Head() []byte {
	m := s.toState()
	m.ProtoReflect().SetUnknown(s.unknown)
	return entity.EncodeRow(m)
}

// LoadHead reads what Head returned. Fields of a newer version are kept for the next Head.
func (s *State) LoadHead(head []byte) error {
	var m conv.State
	if err := m.UnmarshalVT(head); err != nil {
		return fmt.Errorf("conversation: head row: %w", err)
	}
	s.fromState(&m)
	s.unknown = m.ProtoReflect().GetUnknown()
	return nil
}

func (k search) message() *conv.Seeking {
	if k.r.IsZero() {
		return nil
	}
	return &conv.Seeking{R: k.r.Bytes(), Agent: k.agent.Bytes(), N: k.n, By: k.by.Bytes(), Forced: k.forced, How: k.how, Until: k.until, Action: k.action}
}

func searchOf(m *conv.Seeking) search {
	return search{r: idOf(m.GetR()), agent: idOf(m.GetAgent()), n: m.GetN(), by: idOf(m.GetBy()), forced: m.GetForced(), how: m.GetHow(), until: m.GetUntil(), action: m.GetAction()}
}
