package conversation_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

func setSkills(required ...*centre.Requirement) *conv.Command {
	return &conv.Command{Body: &conv.Command_SetSkills{SetSkills: &conv.Skills{Required: required}}}
}

// skilled gives ana, who serves support, German and English.
func skilled(k *talk) *talk {
	k.cfg.Agents[ana].Skills = []*centre.Skill{{Name: "German", Level: 4}, {Name: "en", Level: 2}}
	return k
}

// required returns the skills of the last Enqueue, with their ends in seconds after the beginning.
func required(k *talk) (text string) {
	for _, e := range k.last {
		c, _ := e.Body.(*que.Command)
		for _, r := range c.GetEnqueue().GetRank().GetSkills() {
			text += fmt.Sprintf("%s %d until %d;", r.Name, r.Level, max(0, r.Until-began.UnixMilli())/1000)
		}
	}
	return text
}

func TestSetSkills(t *testing.T) {
	k := skilled(begun(t, centre.Style_LIVE))
	german, english := &centre.Requirement{Name: "german", Level: 3, ForMs: 60_000}, &centre.Requirement{Name: "en"}
	k.do(event.Agent(bo), setSkills(german))
	k.expect(t, []string{"SkillsSet", "Queued"}, []string{"queue.Enqueue 2"})
	k.advance(10 * time.Second)
	k.do(event.Agent(bo), setSkills(german))
	k.expect(t, nil, nil)
	k.do(event.Agent(bo), setSkills(german, english))
	if got := required(k); got != "german 3 until 60;en 0 until 0;" {
		t.Errorf("a requirement that stays has to keep its end: %s", got)
	}
	k.cfg.Agents[ana].Skills = nil
	k.do(event.Agent(bo), setSkills(english)) // although no agent has it any more
	k.do(fromAgent, offer(r1, ana, 4))
	k.do(event.Agent(bo), setSkills())
	k.expect(t, []string{"SkillsSet"}, nil)

	skilled(k)
	for _, tt := range []struct {
		name string
		by   event.Author
		cmd  *conv.Command
		want error
	}{
		{"unknown", event.Agent(bo), setSkills(&centre.Requirement{Name: "Greek"}), entity.ErrUnknownSkill},
		{"no name", event.Agent(bo), setSkills(&centre.Requirement{Name: " "}), entity.ErrInvalid},
		{"level", event.Agent(bo), setSkills(&centre.Requirement{Name: "en", Level: 6}), entity.ErrInvalid},
		{"seconds instead of milliseconds", event.Agent(bo), setSkills(&centre.Requirement{Name: "en", ForMs: 60}), entity.ErrInvalid},
		{"another queue", event.Agent(stranger), setSkills(english), conversation.ErrNotMember},
		{"customer", customer, setSkills(english), entity.ErrForbidden},
	} {
		if _, err := k.try(tt.by, tt.cmd); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.name, err, tt.want)
		}
	}
}

func TestSkillsAtTheStart(t *testing.T) {
	for _, tt := range []struct {
		name, topic, language string
		languageMs            int64
		want                  string
	}{
		{"nothing is set", "", "en", 0, ""},
		{"topic", "Orders", "en", 0, "German 3 until 30;"},
		{"language", "", "en-GB", 20_000, "en 0 until 20;"},
		{"language with a region", "", "pt-BR", 20_000, "pt-br 0 until 20;"},
		{"language with another region", "", "pt_PT", 20_000, "pt 0 until 20;"},
		{"a language that nobody speaks", "", "el", 20_000, ""},
		{"no language", "", "", 20_000, ""},
		{"both", "Orders", "en", 20_000, "German 3 until 30;en 0 until 20;"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			k := skilled(newTalk(t))
			k.cfg.Agents[bo].Skills = []*centre.Skill{{Name: "pt", Level: 1}, {Name: "pt-BR", Level: 1}}
			k.cfg.Queues[support].LanguageSkillMs = tt.languageMs
			k.cfg.Inboxes[inbox].Topics = []*centre.Topic{{Name: "Orders", Queue: support.Bytes(), Skills: []*centre.Requirement{{Name: "German", Level: 3, ForMs: 30_000}}}}
			begin := start(centre.Style_LIVE)
			begin.GetStart().Topic, begin.GetStart().Language = tt.topic, tt.language
			k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
			if got := required(k); got != tt.want {
				t.Errorf("requires %q, want %q", got, tt.want)
			}
		})
	}
}

func TestTransferDropsSkillsThatTheQueueLacks(t *testing.T) {
	for _, k := range []*talk{begun(t, centre.Style_LIVE), opened(t, centre.Style_LIVE)} {
		skilled(twoQueues(k)).cfg.Agents[stranger].Skills = []*centre.Skill{{Name: "German", Level: 1}, {Name: "EN", Level: 1}}
		k.do(event.Agent(ana), setSkills(&centre.Requirement{Name: "German", Level: 3}, &centre.Requirement{Name: "en"}))
		k.do(event.Agent(sue), transfer(sales, ""))
		if got := required(k); got != "en 0 until 0;" {
			t.Errorf("requires %q", got)
		}
	}
}

func TestEveryWayIntoAnotherQueueDropsSkills(t *testing.T) {
	both := []*centre.Requirement{{Name: "German"}, {Name: "en"}}
	t.Run("two members have one each", func(t *testing.T) {
		k := skilled(twoQueues(begun(t, centre.Style_LIVE)))
		k.cfg.Agents[stranger].Skills = []*centre.Skill{{Name: "German", Level: 1}}
		k.cfg.Agents[bo].Queues, k.cfg.Agents[bo].Skills = k.cfg.Agents[stranger].Queues, []*centre.Skill{{Name: "en", Level: 1}}
		k.do(event.Agent(ana), setSkills(both...))
		k.do(event.Agent(sue), transfer(sales, ""))
		if got := k.s.View().Rank.Skills; len(got) != 1 {
			t.Errorf("requires %v", got)
		}
	})
	t.Run("transfer to an agent", func(t *testing.T) {
		k := skilled(twoQueues(opened(t, centre.Style_LIVE)))
		k.do(event.Agent(ana), setSkills(both...))
		k.do(event.Agent(ana), transferTo(stranger, ""))
		k.do(event.Agent(stranger), accept(k.granted()))
		if got := k.s.View().Rank.Skills; len(got) > 0 {
			t.Errorf("requires %v", got)
		}
	})
	t.Run("start outside of the topic's queue", func(t *testing.T) {
		k := skilled(twoQueues(newTalk(t)))
		k.cfg.Inboxes[inbox].Topics = []*centre.Topic{{Name: "Orders", Queue: support.Bytes(), Skills: both}}
		begin := start(centre.Style_LIVE)
		begin.GetStart().Topic, begin.GetStart().Queue = "Orders", sales.Bytes()
		k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
		if got := required(k); got != "" {
			t.Errorf("requires %q", got)
		}
	})
}

func TestSkillsReachTheOfferOfAnUnansweredConversation(t *testing.T) {
	k, _ := unanswered(t)
	skilled(k).do(event.Agent(sue), setSkills(&centre.Requirement{Name: "en"}))
	if got := required(k); got != "en 0 until 0;" {
		t.Errorf("requires %q", got)
	}
}
