// Package answers implements the answers entity: the canned responses and saved views that the agents of a centre share, or those of
// one agent.
package answers

import (
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/engine/rows"
	"parley/engine/spelling"
)

// Shared names the entity with the responses for everyone and for queues, and with the shared views.
var Shared = id.Ref{Kind: id.Answers}

// Own names the entity with an agent's own responses, views and columns.
func Own(agent id.ID) id.Ref { return id.Ref{Kind: id.Answers, ID: agent} }

// ownBit is set in the ids of agents' own responses and views: in the byte with the version, where no UUIDv7 has it.
const (
	ownByte = 6
	ownBit  = 0x80
)

// Home returns the entity that has a response or a view, for an agent who may use it.
func Home(answer, agent id.ID) id.Ref {
	if answer[ownByte]&ownBit != 0 {
		return Own(agent)
	}
	return Shared
}

// Type describes answers to their host.
func Type() entity.Type {
	return entity.Type{
		Kind:      id.Answers,
		New:       func() entity.Machine { return New() },
		Command:   func() event.Message { return &ans.Command{} },
		Event:     func() event.Message { return &ans.Event{} },
		Reply:     func() event.Message { return &ans.Reply{} },
		HeadEvery: 1,
		Creates:   func(event.Message) bool { return false },
		Configured: func(c *centre.Config, i id.ID) bool {
			return i.IsZero() || c.Principal(i) != nil
		},
		Since: entity.SinceOf(&ans.Event{}, map[protoreflect.Name]uint32{
			"answers_put": 3, "answer_removed": 3, "answers_used": 3,
			"view_put": 3, "view_removed": 3, "columns_set": 3}),
	}
}

// response is a canned response in memory. Its texts are folded for the search.
type response struct {
	*ans.Answer
	uses       uint64
	name, text string
}

// name is what no two responses share: the queue, and the short name as spelling.Search folds it.
type name struct {
	queue id.ID
	short string
}

func nameOf(a *ans.Answer) name { return name{id.FromBytes(a.Queue), spelling.Search(a.Short)} }

// State is the responses of one entity. It implements entity.Machine; make it with New.
type State struct {
	*rows.Store
	all     map[id.ID]*response
	names   map[name]id.ID
	views   map[id.ID]*ans.View
	columns []string // of an agent's lists; nil = the default ones
}

// Prefixes of the rows of responses, of their uses, and of views.
const (
	rowAnswer = "a"
	rowUses   = "u"
	rowView   = "v"
)

// New returns an entity without responses.
func New() *State {
	s := &State{all: map[id.ID]*response{}, names: map[name]id.ID{}, views: map[id.ID]*ans.View{}}
	s.Store = rows.NewStore("answers",
		rows.TableOf(rowAnswer, s.answerRow, func(_ id.ID, a *ans.Answer) { s.put(a) }),
		rows.TableOf(rowUses, s.usesRow, func(i id.ID, u *ans.Uses) { s.at(i).uses = u.Count }),
		rows.TableOf(rowView, func(i id.ID) *ans.View { return s.views[i] }, func(i id.ID, v *ans.View) { s.views[i] = v }),
	)
	return s
}

func (s *State) answerRow(i id.ID) *ans.Answer {
	if r := s.all[i]; r != nil {
		return r.Answer
	}
	return nil
}

// usesRow returns nil for a response that was never used.
func (s *State) usesRow(i id.ID) *ans.Uses {
	if r := s.all[i]; r != nil && r.uses > 0 {
		return &ans.Uses{Count: r.uses}
	}
	return nil
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, ok := e.Body.(*ans.Event)
	if !ok {
		return // erased
	}
	switch ev := body.Body.(type) {
	case *ans.Event_AnswersPut:
		for _, a := range ev.AnswersPut.Answers {
			s.put(a)
			s.Touch(rowAnswer, id.FromBytes(a.Id))
		}
	case *ans.Event_AnswerRemoved:
		i := id.FromBytes(ev.AnswerRemoved.Id)
		if r := s.all[i]; r != nil {
			s.releaseName(i, r)
			delete(s.all, i)
		}
		s.Touch(rowAnswer, i)
		s.Touch(rowUses, i)
	case *ans.Event_AnswersUsed:
		for _, u := range ev.AnswersUsed.Uses {
			if r := s.all[id.FromBytes(u.Id)]; r != nil {
				r.uses += u.Count
				s.Touch(rowUses, id.FromBytes(u.Id))
			}
		}
	default:
		s.evolveView(body)
	}
}

func (s *State) put(a *ans.Answer) {
	i := id.FromBytes(a.Id)
	r := s.at(i)
	s.releaseName(i, r)
	r.Answer, r.name, r.text = a, spelling.Search(a.Short), spelling.Search(a.Text)
	s.names[nameOf(a)] = i
}

// releaseName frees the name of a response, unless another one has it: responses that an older release wrote can have names that fold alike.
func (s *State) releaseName(i id.ID, r *response) {
	if r.Answer != nil && s.names[nameOf(r.Answer)] == i {
		delete(s.names, nameOf(r.Answer))
	}
}

// at returns the response with an id, and makes one for the first of its rows.
func (s *State) at(i id.ID) *response {
	r := s.all[i]
	if r == nil {
		r = &response{}
		s.all[i] = r
	}
	return r
}

// Wake returns zero: responses have no deadlines.
func (s *State) Wake() time.Time { return time.Time{} }

// Head encodes what is in no other row.
func (s *State) Head() []byte { return s.EncodeHead(&ans.Head{Columns: s.columns}) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	var m ans.Head
	err := s.DecodeHead(head, &m)
	s.columns = m.Columns
	return err
}
