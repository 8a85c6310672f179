package actornode_test

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// textMessage is the command, event, reply and view of the fake entity: one field with words separated by spaces.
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

func newText(text string, args ...any) *textMessage { return &textMessage{fmt.Sprintf(text, args...)} }

// fakeMachine is a machine that does what its commands say:
//
//	add X            event X, reply "n X" with its number
//	triple X         event X three times over
//	refuse, none     a refusal; a plain yes
//	panic, spoil     a panic while deciding; an event that panics while evolving
//	send K ID X      effect X on that entity, answered with its verdict
//	tell K ID X      the same effect, answered at once
//	erase ID ID      erases the text of its events, which those contacts have passed on, and then adds "erased"
//	wake MS          a deadline in that many milliseconds, which then adds "woke"
//	number           event with the next number people see
type fakeMachine struct {
	lines []string
	wake  time.Time
}

func (m *fakeMachine) Resident() bool { return slices.Contains(m.lines, "resident") }

var errFake = entity.Refuse("fake_no", "the fake entity refuses")

func fakeType(kind id.Kind, headEvery int) entity.Type {
	return entity.Type{Kind: kind, New: func() entity.Machine { return &fakeMachine{} },
		Command: func() event.Message { return &textMessage{} }, Event: func() event.Message { return &textMessage{} },
		Reply: func() event.Message { return &textMessage{} }, HeadEvery: headEvery,
		Redact:     func(e event.Message) { e.(*textMessage).text = "" },
		Configured: func(*centre.Config, id.ID) bool { return kind == id.Org },
		Creates:    func(c event.Message) bool { return c.(*textMessage).text != "refuse-unknown" }}
}

func events(texts ...string) (out []entity.New) {
	for _, t := range texts {
		out = append(out, entity.New{Body: newText("%s", t), Pub: !strings.HasPrefix(t, "note")})
	}
	return out
}

// Decide implements entity.Machine.
func (m *fakeMachine) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.Wake:
		if m.wake.IsZero() || m.wake.After(env.Now) {
			return entity.Outcome{}, nil
		}
		return entity.Outcome{Events: events("woke " + strconv.FormatInt(env.Now.UnixMilli(), 10))}, nil
	case in.Answered != nil:
		return m.answered(in.Answered)
	}
	verb, rest, _ := strings.Cut(in.Body.(*textMessage).text, " ")
	switch verb {
	case "add":
		return entity.Outcome{Events: events(rest), Reply: newText("%d %s", len(m.lines)+1, rest)}, nil
	case "triple":
		return entity.Outcome{Events: events(rest + rest + rest)}, nil
	case "refuse", "refuse-unknown":
		return entity.Outcome{}, errFake.With(newText("have %d", len(m.lines)))
	case "none":
		return entity.Outcome{Reply: newText("have %d", len(m.lines))}, nil
	case "panic":
		panic("fake entity")
	case "spoil":
		return entity.Outcome{Events: events("spoil")}, nil
	case "send", "tell":
		f := strings.SplitN(rest, " ", 3)
		k, _ := strconv.Atoi(f[0])
		target, err := id.Parse(id.Kind(k), f[1])
		if err != nil {
			return entity.Outcome{}, entity.ErrInvalid
		}
		out := entity.Outcome{Events: events("sent " + f[2]), Effects: []entity.Send{{Target: id.Ref{Kind: id.Kind(k), ID: target}, Body: newText("%s", f[2])}}}
		if verb == "send" {
			out.Await = env.NextEffect
		}
		return out, nil
	case "erase":
		order := &entity.Erase{Upto: uint64(len(m.lines)), Reason: "test"}
		for f := range strings.FieldsSeq(rest) {
			passed, err := id.Parse(id.Contact, f)
			if err != nil {
				return entity.Outcome{}, entity.ErrInvalid
			}
			order.Passed = append(order.Passed, &entity.EntityRef{Kind: uint32(id.Contact), Id: passed.Bytes()})
		}
		return entity.Outcome{Effects: []entity.Send{{Target: id.Ref{Kind: id.Erasure, ID: env.Self.ID}, Body: order}}}, nil
	case "wake":
		ms, _ := strconv.Atoi(rest)
		return entity.Outcome{Events: events(fmt.Sprintf("due %d", env.Now.Add(time.Duration(ms)*time.Millisecond).UnixMilli()))}, nil
	case "number":
		return entity.Outcome{Events: events(fmt.Sprintf("number %d", env.Number()))}, nil
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

func (m *fakeMachine) answered(a *entity.Answered) (entity.Outcome, error) {
	if _, ok := a.Effect.Body.(*entity.Erase); ok {
		return entity.Outcome{Events: events("erased")}, nil
	}
	text := a.Effect.Body.(*textMessage).text
	if strings.HasSuffix(text, "quiet") {
		return entity.Outcome{}, nil
	}
	var reply textMessage
	if len(a.Reply) > 0 {
		if err := reply.UnmarshalVT(a.Reply); err != nil {
			return entity.Outcome{}, err
		}
	}
	return entity.Outcome{Events: events(fmt.Sprintf("verdict %s %q", a.Code, reply.text)), Reply: newText("told %s", reply.text)}, nil
}

// Evolve implements entity.Machine.
func (m *fakeMachine) Evolve(e *event.Event) {
	text := e.Body.(*textMessage).text
	switch verb, rest, _ := strings.Cut(text, " "); verb {
	case "spoil":
		panic("fake entity: spoilt")
	case "due":
		ms, _ := strconv.ParseInt(rest, 10, 64)
		m.wake = time.UnixMilli(ms).UTC()
	case "woke":
		m.wake = time.Time{}
	}
	m.lines = append(m.lines, text)
}

// Dormant reports whether the last event is "ended".
func (m *fakeMachine) Dormant() bool { return len(m.lines) > 0 && m.lines[len(m.lines)-1] == "ended" }

// Wake, Dirty, Head, LoadHead, LoadRow and View implement entity.Machine and the host's viewer.
func (m *fakeMachine) Wake() time.Time     { return m.wake }
func (m *fakeMachine) Dirty() []entity.Row { return nil }
func (m *fakeMachine) Head() []byte {
	var ms int64
	if !m.wake.IsZero() {
		ms = m.wake.UnixMilli()
	}
	return []byte(fmt.Sprintf("%d\n%s", ms, strings.Join(m.lines, "\n")))
}

func (m *fakeMachine) LoadHead(head []byte) error {
	first, rest, _ := strings.Cut(string(head), "\n")
	ms, err := strconv.ParseInt(first, 10, 64)
	if err != nil {
		return err
	}
	if ms != 0 {
		m.wake = time.UnixMilli(ms).UTC()
	}
	m.lines = strings.Split(rest, "\n")
	return nil
}

func (m *fakeMachine) LoadRow(rest, value []byte, session bool) error { return nil }
func (m *fakeMachine) View() event.Message                            { return newText("%s", strings.Join(m.lines, "|")) }
