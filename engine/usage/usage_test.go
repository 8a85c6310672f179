package usage_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/usg"
	"parley/engine/stage"
	"parley/engine/usage"
)

func TestTokensOfADay(t *testing.T) {
	bot := stage.ID(1)
	s := stage.New(usage.Type(), usage.Of(bot), &centre.Config{Integrations: map[id.ID]*centre.Integration{
		bot: {Id: bot.Bytes(), Kind: &centre.Integration_Bot{Bot: &centre.Bot{Assistant: &centre.Assistant{DailyTokens: 100}}}},
	}})
	reserve := &usg.Command{Body: &usg.Command_Reserve{Reserve: 60}}
	refund := &usg.Command{Body: &usg.Command_Correct{Correct: &usg.Day{Date: s.Now.Format(time.DateOnly), Tokens: -30}}}
	for _, step := range []struct {
		name  string
		after time.Duration
		cmd   *usg.Command
		err   error
		want  int64
	}{
		{"the first request", 0, reserve, nil, 60},
		{"below the limit", 0, reserve, nil, 120},
		{"above the limit", 0, reserve, usage.ErrTokenLimit, 120},
		{"a request has used less", 0, refund, nil, 90},
		{"below the limit again", 0, reserve, nil, 150},
		{"the next day", 24 * time.Hour, reserve, nil, 60},
		{"a request of the day before", 0, refund, nil, 60},
	} {
		s.Advance(step.after)
		_, err := s.Command(event.System, step.cmd)
		loaded, bad := s.Load()
		if bad != nil {
			t.Fatal(bad)
		}
		if got := usage.On(usage.Type().View(loaded, bot, nil).(*usg.Day), s.Now); !errors.Is(err, step.err) || got != step.want {
			t.Errorf("%s: %d tokens and %v, want %d and %v", step.name, got, err, step.want, step.err)
		}
	}
	if _, err := s.Command(event.Agent(stage.ID(2)), refund); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("an agent: %v", err)
	}
}
