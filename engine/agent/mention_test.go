package agent_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

func mention(conversation byte, seq uint64) *agt.Command {
	return &agt.Command{Body: &agt.Command_Mention{Mention: &agt.Mention{Conversation: id.ID{1: conversation}.Bytes(), Number: 7, Seq: seq, By: id.ID{15: 9}.Bytes()}}}
}

func readMention(conversation byte) *agt.Command {
	return &agt.Command{Body: &agt.Command_ReadMention{ReadMention: &agt.ReadMention{Conversation: id.ID{1: conversation}.Bytes()}}}
}

func notice(conversation byte, seq uint64) *agt.Command {
	c := mention(conversation, seq)
	c.GetMention().Reason = "merged"
	return c
}

func endNotice(conversation byte, seq uint64) *agt.Command {
	end := &agt.EndNotice{Conversation: id.ID{1: conversation}.Bytes(), Seq: seq}
	return &agt.Command{Body: &agt.Command_EndNotice{EndNotice: end}}
}

func TestF78NoticesEndAndMentionsStay(t *testing.T) {
	for _, tc := range []struct {
		name   string
		before []*agt.Command
		want   int
	}{
		{"nothing", nil, 0},
		{"a notice", []*agt.Command{notice(1, 5)}, 0},
		{"a notice after the end", []*agt.Command{notice(1, 9)}, 1},
		{"a mention", []*agt.Command{mention(1, 5)}, 1},
		{"notices over an unread mention", []*agt.Command{mention(1, 4), notice(1, 5), notice(1, 6)}, 1},
		{"a notice over a read mention", []*agt.Command{mention(1, 4), readMention(1), notice(1, 5)}, 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := begin()
			for _, c := range append(tc.before, endNotice(1, 8)) {
				must(t, s, event.System, c)
			}
			if all := view(s).Mentions; len(all) != tc.want {
				t.Errorf("%v, want %d", all, tc.want)
			}
		})
	}
}

func TestF44MentionsAreKeptUntilTheyAreRead(t *testing.T) {
	s := begin()
	for n := range byte(60) {
		must(t, s, event.System, mention(n+1, 5))
		s.Advance(time.Second)
	}
	must(t, s, event.System, mention(60, 5)) // the effect was repeated
	if all := view(s).Mentions; len(all) != 50 || all[0].Conversation[1] != 60 || all[49].Conversation[1] != 11 || all[0].Read {
		t.Fatalf("%d mentions, from %v to %v", len(all), all[0], all[len(all)-1])
	}
	must(t, s, event.Agent(ana), readMention(60))
	if out := must(t, s, event.Agent(ana), readMention(60)); len(out.Events) != 0 || !view(s).Mentions[0].Read {
		t.Errorf("read again: %v, %v", out.Events, view(s).Mentions[0])
	}
	must(t, s, event.System, mention(60, 8))
	if m := view(s).Mentions[0]; m.Read || m.Seq != 8 {
		t.Errorf("a new mention: %v", m)
	}
	if _, err := s.Command(event.Agent(ana), mention(1, 9)); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("an agent mentions without a note: %v", err)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}
