package conversation_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// team adds a team of new agents, and returns the text that mentions it.
func (k *talk) team(called string, size int) (*centre.Team, string) {
	team := &centre.Team{Id: name(called).Bytes(), Name: called}
	for i := range size {
		agent := name(fmt.Sprint("member ", i))
		k.cfg.Agents[agent] = &centre.Agent{Id: agent.Bytes(), Role: centre.Role_AGENT}
		team.Members = append(team.Members, agent.Bytes())
	}
	if k.cfg.Teams == nil {
		k.cfg.Teams = map[id.ID]*centre.Team{}
	}
	k.cfg.Teams[name(called)] = team
	return team, "@" + id.Format(id.Team, name(called)) + " "
}

func TestF44ATeamIsMentioned(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	_, two := k.team("two", 2)
	team, three := k.team("three", 3)
	members := id.ListFromBytes(team.Members)
	k.cfg.Agents[members[2]].Deactivated = true
	team.Members = append(team.Members, ana.Bytes())

	k.do(event.Agent(ana), say(three))
	k.expect(t, []string{"Posted"}, nil)
	k.do(event.Agent(ana), note(two+three+mentioning(members[0])))
	k.expect(t, []string{"Posted"}, []string{"agent.Mention", "agent.Mention"})
	team.Members = append(team.Members, stranger.Bytes())
	if got, want := id.ListFromBytes(k.s.View().Mentioned), []id.ID{members[0], members[1], ana}; !slices.Equal(got, want) {
		t.Errorf("mentioned %v, want %v", got, want)
	}
	team.Archived = true
	k.do(event.Agent(ana), note(three))
	k.expect(t, []string{"Posted"}, nil)
}

func TestF44ALargeTeamCannotBeMentioned(t *testing.T) {
	k := twoQueues(opened(t, centre.Style_LIVE))
	team, all := k.team("all", 51)
	for _, c := range []*conv.Command{note(all), transfer(sales, all), transferTo(bo, all)} {
		if _, err := k.try(event.Agent(ana), c); !errors.Is(err, conversation.ErrTooManyMentioned) {
			t.Errorf("%v: %v", c, err)
		}
	}
	team.Members = team.Members[1:]
	k.do(event.Agent(ana), note(all))
	k.expect(t, []string{"Posted"}, slices.Repeat([]string{"agent.Mention"}, 50))
}

func TestARuleMentionsATeamAndACustomersNameDoesNot(t *testing.T) {
	k := newTalk(t)
	_, one := k.team("one", 1)
	_, two := k.team("two", 2)
	k.rules(on(rules.Trigger_STARTED, nil, doing(act.Do_NOTE, one+"{{customer.name}}")))
	begin := start(centre.Style_LIVE)
	begin.GetStart().Name = two
	k.do(fromContact, begin)
	if k.acted("1"); len(k.s.View().Mentioned) != 1 {
		t.Errorf("mentioned %v", k.s.View().Mentioned)
	}
}
