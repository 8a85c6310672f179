package answers

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/ans"
	"parley/engine/spelling"
)

// Bounds of the responses of one entity.
const (
	MaxAnswers = 10_000
	maxShort   = 50
	maxText    = 10_000 // as a message
	maxActions = 10
)

// Decide handles a change, a search, and the uses that gateways have counted.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid (its detail is the field), entity.ErrUnknownEntity, entity.ErrClusterVersion,
// ErrShortTaken, ErrTooMany, ErrTooManyViews.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake || in.Answered != nil {
		return entity.Outcome{}, nil
	}
	cmd, ok := in.Body.(*ans.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	switch c := cmd.Body.(type) {
	case *ans.Command_Find:
		if !s.sees(in.By, env) {
			return entity.Outcome{}, entity.ErrForbidden
		}
		return entity.Outcome{Reply: s.find(c.Find, in.By.ID, env)}, nil
	case *ans.Command_Put:
		return s.decidePut(c.Put, in.By, env)
	case *ans.Command_Remove:
		return s.remove(c.Remove, in.By, env)
	case *ans.Command_Use:
		return s.use(c.Use, in.By, env)
	}
	return s.decideView(cmd, in.By, env)
}

// sees reports whether somebody may read the entity's responses at all: agents the shared ones and their own.
func (s *State) sees(by event.Author, env *entity.Env) bool {
	return env.Config.Staff(by) != nil && (env.Self == Shared || env.Self == Own(by.ID))
}

// writes reports whether somebody may change the responses of a queue, or those for everyone when there is no queue.
func (s *State) writes(by event.Author, queue []byte, env *entity.Env) bool {
	switch {
	case !s.sees(by, env):
		return false
	case env.Self != Shared:
		return true
	case len(queue) == 0:
		return env.Config.IsAdministrator(by.ID)
	}
	return env.Config.Manages(by.ID, id.FromBytes(queue))
}

func (s *State) decidePut(p *ans.Put, by event.Author, env *entity.Env) (entity.Outcome, error) {
	reply, put := &ans.Reply{}, &ans.AnswersPut{}
	taken := map[name]bool{} // by this command
	for _, a := range p.Answers {
		a = &ans.Answer{Id: a.GetId(), Short: a.GetShort(), Text: a.GetText(), Queue: a.GetQueue(), Actions: a.GetActions()}
		if !s.writes(by, a.Queue, env) {
			return entity.Outcome{}, entity.ErrForbidden
		}
		if err := check(a, env); err != nil {
			return entity.Outcome{}, err
		}
		other, found := s.names[nameOf(a)]
		if found && p.Replace && len(a.Id) == 0 {
			a.Id, a.Actions = other.Bytes(), s.all[other].Actions // files have none
		}
		if taken[nameOf(a)] || found && !bytes.Equal(a.Id, other[:]) {
			return entity.Outcome{}, ErrShortTaken.With(&ans.Reply{Taken: a.Short})
		}
		taken[nameOf(a)] = true
		switch old := s.all[id.FromBytes(a.Id)]; {
		case len(a.Id) == 0:
			a.Id = newID(env).Bytes()
			reply.Added++
			put.Answers = append(put.Answers, a)
		case old == nil:
			return entity.Outcome{}, entity.ErrUnknownEntity
		case !s.writes(by, old.Queue, env):
			return entity.Outcome{}, entity.ErrForbidden
		case !bytes.Equal(entity.EncodeRow(old.Answer), entity.EncodeRow(a)):
			reply.Changed++
			put.Answers = append(put.Answers, a)
		}
		reply.Ids = append(reply.Ids, a.Id)
	}
	switch {
	case len(put.Answers) == 0:
		return entity.Outcome{Reply: reply}, nil
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case len(s.all)+int(reply.Added) > MaxAnswers:
		return entity.Outcome{}, ErrTooMany
	}
	return entity.Outcome{Reply: reply, Events: []entity.New{{Body: &ans.Event{Body: &ans.Event_AnswersPut{AnswersPut: put}}}}}, nil
}

// newID makes the id of a response, which tells where it is: Home.
func newID(env *entity.Env) id.ID {
	i := env.NewID()
	if env.Self != Shared {
		i[ownByte] |= ownBit
	}
	return i
}

func check(a *ans.Answer, env *entity.Env) error {
	switch {
	case !utf8.ValidString(a.Short), spelling.Blank(a.Short), utf8.RuneCountInString(a.Short) > maxShort,
		strings.ContainsFunc(a.Short, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), strings.HasPrefix(a.Short, "/"):
		return entity.Invalid("short")
	case !utf8.ValidString(a.Text), spelling.Blank(a.Text), utf8.RuneCountInString(a.Text) > maxText:
		return entity.Invalid("text")
	case len(a.Queue) > 0 && (env.Self != Shared || env.Config.Queue(id.FromBytes(a.Queue)) == nil):
		return entity.Invalid("queue")
	case len(a.Actions) > maxActions:
		return entity.Invalid("actions")
	}
	for _, action := range a.Actions {
		if err := checkAction(action, env); err != nil {
			return err
		}
	}
	return nil
}

func checkAction(a *act.Action, env *entity.Env) error {
	valid := env.Config.Can(a)
	if a.GetDo() == act.Do_SET_ATTRIBUTE {
		// Older nodes would refuse each message with the action.
		if env.ClusterVersion < conversation.AttributeActionsSince {
			return entity.ErrClusterVersion
		}
		valid = env.Config.ParseValue(a.Text) != nil && !env.Config.LosesDigits(a)
	}
	if !valid {
		return entity.Invalid("actions")
	}
	return nil
}

func (s *State) remove(c *ans.Remove, by event.Author, env *entity.Env) (entity.Outcome, error) {
	old := s.all[id.FromBytes(c.Id)]
	switch {
	case !s.sees(by, env):
		return entity.Outcome{}, entity.ErrForbidden
	case old == nil:
		return entity.Outcome{}, entity.ErrUnknownEntity
	case !s.writes(by, old.Queue, env):
		return entity.Outcome{}, entity.ErrForbidden
	}
	return entity.Outcome{Events: []entity.New{{Body: &ans.Event{Body: &ans.Event_AnswerRemoved{AnswerRemoved: &ans.AnswerRemoved{Id: c.Id}}}}}}, nil
}

// use adds the uses of responses that are still there. Their order is all that depends on it, so what a cluster of the previous
// version counts is dropped.
func (s *State) use(c *ans.Use, by event.Author, env *entity.Env) (entity.Outcome, error) {
	if by.Kind != event.Actor_SYSTEM {
		return entity.Outcome{}, entity.ErrForbidden
	}
	used := &ans.AnswersUsed{}
	for _, u := range c.Uses {
		if s.all[id.FromBytes(u.Id)] != nil && u.Count > 0 {
			used.Uses = append(used.Uses, u)
		}
	}
	if len(used.Uses) == 0 || env.ClusterVersion < 3 {
		return entity.Outcome{}, nil
	}
	return entity.Outcome{Events: []entity.New{{Body: &ans.Event{Body: &ans.Event_AnswersUsed{AnswersUsed: used}}}}}, nil
}
