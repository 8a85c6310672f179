package calls_test

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/org"
)

// textMessage is the fake entity's command, event and reply.
type textMessage struct{ text string }

func (w *textMessage) MarshalVT() ([]byte, error) {
	return protowire.AppendString(protowire.AppendTag(nil, 1, protowire.BytesType), w.text), nil
}

func (w *textMessage) UnmarshalVT(data []byte) error {
	_, _, n := protowire.ConsumeTag(data)
	if n < 0 {
		return errors.New("fake entity: no tag")
	}
	s, m := protowire.ConsumeString(data[n:])
	if m < 0 {
		return errors.New("fake entity: no text")
	}
	w.text = s
	return nil
}

func (w *textMessage) SizeVT() int { return len(w.text) + 3 }

func newText(format string, args ...any) *textMessage {
	return &textMessage{fmt.Sprintf(format, args...)}
}

// fakeMachine records the texts that it gets. "pass N X" also sends X to fake entity N, as an effect with the number of the
// effects that it has sent there so far.
type fakeMachine struct{ lines []string }

func fakeRef(n int) id.Ref {
	i := threenodes.Named("toy")
	binary.BigEndian.PutUint32(i[12:], uint32(n+1))
	return id.Ref{Kind: id.Contact, ID: i}
}

func fakeNumber(r id.Ref) int { return int(binary.BigEndian.Uint32(r.ID[12:])) - 1 }

// useFakeEntities replaces the entities of the engine, beside org.
func useFakeEntities(_ *threenodes.Node, o *actornode.Options) {
	text := func() event.Message { return &textMessage{} }
	o.Types = []entity.Type{org.Type(), {Kind: id.Contact, New: func() entity.Machine { return &fakeMachine{} }, Command: text, Event: text, Reply: text,
		HeadEvery: 8, Creates: func(event.Message) bool { return true }}}
}

// Decide implements entity.Machine.
func (m *fakeMachine) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Answered != nil || in.Wake {
		return entity.Outcome{}, nil
	}
	text := in.Body.(*textMessage).text
	out := entity.Outcome{Events: []entity.New{{Body: newText("%s", text)}}, Reply: newText("%d", len(m.lines)+1)}
	if rest, ok := strings.CutPrefix(text, "pass "); ok {
		to, _, _ := strings.Cut(rest, " ")
		n, err := strconv.Atoi(to)
		if err != nil {
			return out, entity.ErrInvalid
		}
		passed := 0
		for _, l := range m.lines {
			if strings.HasPrefix(l, "pass "+to+" ") {
				passed++
			}
		}
		out.Effects = []entity.Send{{Target: fakeRef(n), Body: newText("from %d %d", fakeNumber(env.Self), passed+1)}}
	}
	return out, nil
}

// Evolve and the rest implement entity.Machine.
func (m *fakeMachine) Evolve(e *event.Event) { m.lines = append(m.lines, e.Body.(*textMessage).text) }
func (m *fakeMachine) Wake() time.Time       { return time.Time{} }
func (m *fakeMachine) Dirty() []entity.Row   { return nil }
func (m *fakeMachine) Head() []byte          { return []byte(strings.Join(m.lines, "\n")) }
func (m *fakeMachine) LoadHead(head []byte) error {
	m.lines = strings.Split(string(head), "\n")
	return nil
}
func (m *fakeMachine) LoadRow(_, _ []byte, _ bool) error { return nil }
