package planning_test

import (
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/planning"
	"parley/engine/simulation"
	"parley/internal/seedtest"
)

func TestAChatIsReplayedFromItsHandover(t *testing.T) {
	bot, inbox := simulation.ID(9), simulation.ID(1)
	p := &planning.Period{Since: since, Until: since.Add(10 * time.Minute)}
	record := func(last ...*conv.Event) *planning.Chat {
		log := []event.Event{
			{Seq: 1, At: since, Body: &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Inbox: inbox.Bytes(), Queue: sales.Bytes()}}}},
			{Seq: 2, At: since, Body: &conv.Event{Body: &conv.Event_BotAssigned{BotAssigned: &conv.BotAssigned{Bot: bot.Bytes()}}}},
		}
		for _, body := range last {
			log = append(log, event.Event{Seq: uint64(len(log) + 1), At: since.Add(570 * time.Second), Body: body})
		}
		return planning.Record(log, all, p.Until, p.Until)
	}
	if record(&conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{By: conv.CloseReason_BY_BOT}}}) != nil {
		t.Error("a chat that has ended with the bot is recorded")
	}
	p.Chats = []*planning.Chat{record(&conv.Event{Body: &conv.Event_HandedOver{HandedOver: &conv.HandedOver{}}}, &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: sales.Bytes()}}})}
	if got := p.Actual(settings(nil)).Total; got.Waiting != 1 || got.Overdue != 0 { // it has waited for 30 s
		t.Errorf("%+v", got)
	}

	c := settings(func(c *centre.Config) {
		c.Integrations = map[id.ID]*centre.Integration{bot: {Id: bot.Bytes(), Kind: &centre.Integration_Bot{Bot: &centre.Bot{}}}}
		c.Inboxes[inbox].Bot = bot.Bytes()
	})
	p = history(t, seedtest.First(), settings(nil), 1, all)
	if got, want := describe(replay(t, p, c).Total), describe(replay(t, p, settings(nil)).Total); !slices.Equal(got, want) {
		t.Errorf("with a bot: %v, without: %v", got, want)
	}
}
