package conversation_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
	"parley/engine/msg/hook"
	"parley/engine/rules"
)

var (
	robin        = event.Bot(name("robin"))
	requestAgent = handOver("", id.ID{})
	backToBot    = setStatus(conv.Status_BOT, "")
	replyByMail  = &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "It has not come.", Via: "email"}}}
)

func handOver(summary string, queue id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_HandOver{HandOver: &conv.HandOver{Summary: summary, Queue: queue.Bytes()}}}
}

func replyTo(seq uint64) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "It ships today.", ReplyToSeq: seq}}}
}

func resolveAfterSeq(seq uint64) *conv.Command {
	return &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{ReplyToSeq: seq}}}
}

// withBot gives the inbox the bot robin.
func withBot(k *talk) *talk {
	k.cfg.Integrations = map[id.ID]*centre.Integration{robin.ID: {Id: robin.ID.Bytes(), Kind: &centre.Integration_Bot{Bot: &centre.Bot{}}}}
	k.cfg.APIKeys = map[id.ID]*centre.APIKey{robin.ID: {Id: robin.ID.Bytes(), Role: centre.Role_AGENT, Use: centre.KeyUse_OF_BOT}}
	k.cfg.Inboxes[inbox].Bot = robin.ID.Bytes()
	return k
}

// atBot returns a conversation whose bot has not answered yet.
func atBot(t fataler, style centre.Style, all ...*rules.Rule) *talk {
	k := withBot(twoQueues(newTalk(t))).rules(all...)
	k.do(fromContact, start(style))
	return k
}

// delivery returns the last step's effect on the bot, and the events that it names.
func (k *talk) delivery() (entity.Send, []uint64) {
	for _, e := range k.last {
		if d, ok := e.Body.(*hook.Delivery); ok {
			return e, d.Seqs
		}
	}
	return entity.Send{}, nil
}

func (k *talk) botGets(seqs ...uint64) {
	k.t.Helper()
	if _, got := k.delivery(); !slices.Equal(got, seqs) {
		k.t.Fatalf("the bot gets %v, want %v, after %v", got, seqs, k.wrote())
	}
}

func (k *talk) fails(by event.Author, cmd *conv.Command, want error) {
	k.t.Helper()
	if _, err := k.try(by, cmd); !errors.Is(err, want) {
		k.t.Fatalf("%v: %v, want %v", cmd, err, want)
	}
}

// takes lets an agent open the conversation.
func (k *talk) takes(agent id.ID) {
	k.do(event.Agent(agent), reopen)
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, agent, k.s.View().N))
}

func TestT1AConversationBeginsWithTheBot(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	k.expect(t, []string{"Started", "Posted", "BotAssigned"}, []string{"Delivery"})
	k.botGets(1, 2, 3)
	k.do(robin, replyTo(2))
	k.expect(t, []string{"Posted"}, nil)
	k.do(robin, relabel([]id.ID{refund}, nil))
	k.do(robin, describe(textOf("plan", "gold")))
	k.do(event.Agent(ana), note("I am watching"))
	k.botGets()
	k.botGets(k.do(customer, say("Thanks")).Seq)
	if v := k.s.View(); v.Status != conv.Status_BOT || v.Answered || v.UnansweredSince != 0 || len(v.Labels) != 1 || k.log[0].Body.(*conv.Event).GetStarted().Greeting != "" {
		t.Errorf("%v", v)
	}
}

func TestT1WhatTheBotDoesNotGet(t *testing.T) {
	for name, change := range map[string]func(*talk, *conv.Start){
		"a ticket":       func(_ *talk, s *conv.Start) { s.Kind = conv.Kind_KIND_TICKET },
		"it is disabled": func(k *talk, _ *conv.Start) { k.cfg.Integrations[robin.ID].Disabled = true },
	} {
		t.Run(name, func(t *testing.T) {
			k, begin := withBot(newTalk(t)), start(centre.Style_LIVE)
			change(k, begin.GetStart())
			k.do(fromContact, begin)
			k.expect(t, []string{"Started", "Posted", "Queued"}, []string{"queue.Enqueue 1"})
			k.fails(robin, say("Hello"), entity.ErrUnknownEntity)
		})
	}
}

func TestT5TheAnswerToAnAgentPassesTheBot(t *testing.T) {
	for author, want := range map[id.ID]conv.Status{ana: conv.Status_NEW, {}: conv.Status_BOT} {
		k, begin := withBot(newTalk(t)), start(centre.Style_LIVE)
		begin.GetStart().Proactive, k.cfg.Inboxes[inbox].Proactive, k.cfg.Inboxes[inbox].ProactiveAgent = "Hi", "Hi", author.Bytes()
		if k.do(fromContact, begin); k.s.View().Status != want {
			t.Errorf("by %q: %v", author, k.s.View())
		}
	}
}

func TestABotAnswersEachMessageOnce(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	first := k.do(robin, replyTo(2)).Seq
	k.fails(robin, replyTo(2), conversation.ErrOvertaken)
	second := k.do(robin, replyTo(first)).Seq
	asked := k.do(customer, say("And the invoice?")).Seq
	k.fails(robin, replyTo(second), conversation.ErrOvertaken)
	k.fails(robin, replyTo(asked+1), entity.ErrInvalid)

	k.do(customer, requestAgent)
	k.fails(robin, replyTo(asked), conversation.ErrBotDone)
	k.takes(ana)
	returned := k.do(event.Agent(ana), backToBot).Seq
	k.fails(robin, replyTo(asked), conversation.ErrOvertaken)
	k.do(robin, replyTo(returned))
}

func TestANewerMessageOvertakesAResolution(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	asked := k.do(customer, say("Wait, I was charged twice")).Seq
	k.fails(robin, resolveAfterSeq(2), conversation.ErrOvertaken)
	k.do(robin, resolveAfterSeq(k.do(robin, replyTo(asked)).Seq))
	k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, id.ID{})
}

func TestABotThatHasAnsweredKeepsTheConversationIfItsRequestFails(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	e, _ := k.delivery()
	k.do(robin, replyTo(2))
	_, _ = k.answered(e, "bot_failed", nil)
	k.is(t, conv.Status_BOT, conv.Route_IDLE, id.ID{})
}

func TestABotAndAnAutomaticSenderComeToAnEnd(t *testing.T) {
	for _, resolves := range []bool{false, true} {
		k := atBot(t, centre.Style_MESSAGING)
		for range 200 {
			if k.do(robin, say("How can I help?")); resolves {
				k.do(robin, resolve)
			}
			k.do(customer, say("I am out of office."))
		}
		if v := k.s.View(); v.Route != conv.Route_QUEUED || v.Bot.Handover != conv.Handover_HANDOVER_LIMIT {
			t.Fatalf("%v", v)
		}
		k.takes(ana)
		k.do(event.Agent(ana), backToBot)
		k.do(customer, say("I am back."))
		k.is(t, conv.Status_BOT, conv.Route_IDLE, id.ID{})
	}
}

func TestABotCannotCloseTheWayToAPerson(t *testing.T) {
	closeAtOnce := on(rules.Trigger_STATUS, when("status is resolved"), &act.Action{Do: act.Do_SET_STATUS, Status: "closed"})
	for _, all := range [][]*rules.Rule{nil, {closeAtOnce}} {
		for _, ask := range []*conv.Command{requestAgent, replyByMail} {
			k := atBot(t, centre.Style_LIVE, all...)
			k.do(robin, resolve)
			k.advance(4 * time.Minute)
			k.do(customer, ask)
			k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
		}
		k := atBot(t, centre.Style_LIVE, all...)
		k.do(robin, resolve)
		k.advance(5 * time.Minute)
		k.is(t, conv.Status_CLOSED, conv.Route_IDLE, id.ID{})
	}
}

func TestARuleThatTransfersToTheSameQueueLeavesTheBot(t *testing.T) {
	k := atBot(t, centre.Style_LIVE, on(rules.Trigger_CUSTOMER_MESSAGE, nil, &act.Action{Do: act.Do_TRANSFER, Id: sales.Bytes()}))
	k.do(customer, say("My invoice"))
	k.is(t, conv.Status_BOT, conv.Route_IDLE, id.ID{})
}

func TestTheFirstChangeOfTheStatusIsTheHandover(t *testing.T) {
	k := atBot(t, centre.Style_LIVE, on(rules.Trigger_STATUS, nil, doing(act.Do_NOTE, "Changed")))
	k.expect(t, []string{"Started", "Posted", "BotAssigned"}, []string{"Delivery"})
	k.advance(15 * time.Second)
	var log []event.Event
	for _, e := range k.log {
		log = append(log, *e)
	}
	if got := conversation.Try(name("1"), log, nil, *k.env(), new(rules.Budget)); !slices.Contains(k.wrote(), "RuleActed") || !got.Equal(k.now) {
		t.Errorf("%v; the trial says %v", k.wrote(), got)
	}
}

func TestAfterAHandoverTheCustomerCountsAsTheLastWriter(t *testing.T) {
	k := atBot(t, centre.Style_LIVE, on(rules.Trigger_ASSIGNED, when("last_from is customer"), doing(act.Do_NOTE, "Waits")))
	k.do(robin, say("I will get a colleague."))
	k.do(robin, handOver("", id.ID{}))
	if k.takes(ana); !slices.Contains(k.wrote(), "RuleActed") {
		t.Errorf("%v", k.wrote())
	}
}

func TestWhatABotMayNotDo(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	for _, cmd := range []*conv.Command{note("x"), assign(ana), reopen, mute, remove, setPriority(1), acting(say("x"), assignTo(ana))} {
		k.fails(robin, cmd, entity.ErrForbidden)
	}
	k.fails(event.Bot(name("other")), say("Hello"), entity.ErrUnknownEntity)
	k.fails(robin, handOver("", name("nowhere")), entity.ErrInvalid)
	for range 20 {
		k.do(robin, say("Buy now"))
	}
	k.fails(robin, say("Buy now"), conversation.ErrBotFloods)
	k.do(customer, say("Stop"))
	k.do(robin, say("Sorry"))
	k.cfg.Integrations[robin.ID].Disabled = true
	k.fails(robin, say("Hello"), entity.ErrForbidden)
}

func TestT6Handovers(t *testing.T) {
	for name, c := range map[string]struct {
		step func(*talk)
		why  conv.Handover
	}{
		"the bot asks":                 {func(k *talk) { k.do(robin, handOver("Wants a refund", id.ID{})) }, conv.Handover_HANDOVER_BOT},
		"the customer asks":            {func(k *talk) { k.do(customer, requestAgent) }, conv.Handover_HANDOVER_CUSTOMER},
		"the customer leaves a ticket": {func(k *talk) { k.do(fromContact, ticket("Boots", "")) }, conv.Handover_HANDOVER_CUSTOMER},
		"an agent unassigns it":        {func(k *talk) { k.do(event.Agent(ana), unassign) }, conv.Handover_HANDOVER_AGENT},
		"an agent transfers it":        {func(k *talk) { k.do(event.Agent(ana), transfer(sales, "")) }, conv.Handover_HANDOVER_AGENT},
		"a rule transfers it": {func(k *talk) {
			k.rules(on(rules.Trigger_CUSTOMER_MESSAGE, nil, &act.Action{Do: act.Do_TRANSFER, Id: sales.Bytes()})).do(customer, say("Lawyer"))
		}, conv.Handover_HANDOVER_RULE},
		"the bot is silent for three timeouts while the customer writes": {func(k *talk) {
			for range 4 {
				k.do(customer, say("Hello?"))
				k.advance(11 * time.Second)
			}
			k.advance(time.Second)
		}, conv.Handover_HANDOVER_TIMEOUT},
		"the customer answers by e-mail": {func(k *talk) { k.do(customer, replyByMail) }, conv.Handover_HANDOVER_CUSTOMER},
		"its endpoint fails": {func(k *talk) {
			k.do(customer, say("Hello?"))
			e, _ := k.delivery()
			_, _ = k.answered(e, "bot_failed", nil)
		}, conv.Handover_HANDOVER_FAILED},
		"it is deleted": {func(k *talk) {
			k.cfg.Integrations[robin.ID].Deleted = true
			k.do(customer, say("Hello?"))
		}, conv.Handover_HANDOVER_DISABLED},
	} {
		t.Run(name, func(t *testing.T) {
			k := atBot(t, centre.Style_LIVE)
			k.do(robin, say("How can I help?"))
			k.advance(time.Minute)
			c.step(k)
			k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
			v, now := k.s.View(), k.now.UnixMilli()
			if v.Bot.Handover != c.why || v.QueuedAt != now || v.UnansweredSince != now || k.log[v.Bot.Until-1].Body.(*conv.Event).GetHandedOver() == nil {
				t.Errorf("%v", v)
			}
			for _, e := range k.log[v.Bot.Until:] {
				if e.By == event.System && e.Body.(*conv.Event).GetPosted() != nil {
					t.Errorf("the chat shows the handover, and also %v", e.Body)
				}
			}
			k.botGets(v.Bot.Until)
			k.do(customer, say("Anybody?"))
			k.botGets()
			k.do(customer, requestAgent)
			k.expect(t, nil, nil)
		})
	}
}

func TestTheSummaryIsANote(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	k.do(robin, handOver(mentioning(stranger), sales))
	k.expect(t, []string{"Posted", "HandedOver", "Queued"}, []string{"queue.Enqueue 1", "Delivery"})
	v, summary := k.s.View(), k.shown[0]
	if summary.Pub != 0 || v.Bot.Summary != summary.Body.(*conv.Event).GetPosted().Text || len(v.Mentioned) > 0 || id.FromBytes(v.Queue) != sales {
		t.Errorf("%v", v)
	}
	k.do(event.Agent(admin), deletion(k, summary.Seq))
	if s := k.s.View().Bot.Summary; s != "" {
		t.Errorf("after its deletion: %q", s)
	}

	k = atBot(t, centre.Style_LIVE)
	k.do(robin, handOver("Lives in Bonn", id.ID{}))
	k.do(event.Agent(sue), erase)
	if s := k.s.View().Bot.Summary; s != "" {
		t.Errorf("after the erasure: %q", s)
	}

	k = atBot(t, centre.Style_LIVE)
	k.do(robin, handOver("Lives in Bonn", id.ID{}))
	if k.takes(ana); k.s.View().Bot.Summary != "" {
		t.Errorf("an agent whom Ana invites would read %q", k.s.View().Bot.Summary)
	}
}

func TestT6ClocksBeginAtTheHandover(t *testing.T) {
	k := atBot(t, centre.Style_LIVE, policy(when(), time.Minute, time.Minute, 10*time.Minute))
	k.do(robin, say("How can I help?"))
	k.advance(20 * time.Minute)
	k.expect(t, nil, nil)
	k.do(customer, requestAgent)
	targets, now := k.s.View().Targets, k.now.UnixMilli()
	if targets.Reply.Target != conv.Target_FIRST_REPLY || targets.Reply.Due != now+60_000 || targets.Resolution.Due != now+600_000 {
		t.Errorf("%v", targets)
	}
	k.do(customer, end)
	for _, e := range k.log {
		if results := e.Body.(*conv.Event).GetTargetsSet().GetResults(); len(results) > 0 {
			t.Errorf("the bot's message has met a target: %v", results)
		}
	}
}

func TestT19AndT12BetweenBotAndAgent(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	failed, _ := k.delivery()
	k.fails(event.Agent(ana), say("Hello"), conversation.ErrNotOwner)
	k.fails(event.Agent(sue), setStatus(conv.Status_PENDING, ""), conversation.ErrNotOwner)
	k.fails(event.Agent(sue), invite(ana), conversation.ErrNotOwner)
	k.takes(ana)
	k.expect(t, []string{"HandedOver", "Assigned"}, []string{"agent.Confirm", "Delivery"})
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)

	k.do(event.Agent(ana), invite(sue))
	k.do(event.Agent(sue), accept(k.granted()))
	k.fails(event.Agent(bo), backToBot, conversation.ErrNotOwner)
	k.botGets(k.do(event.Agent(ana), backToBot).Seq)
	if !slices.Equal(k.wrote(), []string{"Left", "Unassigned", "BotAssigned"}) {
		t.Errorf("%v", k.wrote())
	}
	_, _ = k.answered(failed, "bot_failed", nil) // of its earlier turn
	k.is(t, conv.Status_BOT, conv.Route_IDLE, id.ID{})
	k.advance(15 * time.Second) // the customer has written last
	k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})

	k = opened(t, centre.Style_LIVE)
	k.fails(event.Agent(ana), backToBot, conversation.ErrNoBot)
}

func TestABotHandsOverWithALastMessage(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	bye := handOver("Wants a refund.", id.ID{})
	bye.GetHandOver().Text = "A colleague takes over."
	k.do(robin, bye)
	if got := k.wrote(); !slices.Equal(got[:3], []string{"Posted", "Posted", "HandedOver"}) {
		t.Errorf("%v", got)
	}
	k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
	k.fails(robin, bye, conversation.ErrBotDone)
}

func TestEndsWithTheBot(t *testing.T) {
	for name, c := range map[string]struct {
		style centre.Style
		step  func(*talk)
		by    conv.CloseReason
	}{
		"the bot resolves it":  {centre.Style_LIVE_RETURN, func(k *talk) { k.do(robin, resolve) }, conv.CloseReason_BY_BOT},
		"the customer ends it": {centre.Style_LIVE_RETURN, func(k *talk) { k.do(customer, end) }, conv.CloseReason_BY_CUSTOMER},
		"the customer has left": {centre.Style_LIVE_RETURN, func(k *talk) {
			k.do(fromHost, disconnected(session))
			k.advance(29 * time.Minute)
			k.advance(time.Minute)
		}, conv.CloseReason_BY_TIMER},
		"the customer is silent for a day": {centre.Style_MESSAGING, func(k *talk) {
			k.advance(23 * time.Hour)
			k.advance(time.Hour)
		}, conv.CloseReason_BY_TIMER},
	} {
		t.Run(name, func(t *testing.T) {
			k := atBot(t, c.style)
			k.do(robin, say("It ships today."))
			c.step(k)
			v := k.s.View()
			if v.Status != conv.Status_RESOLVED || v.CloseReason != c.by || !v.Survey || listing.Abandoned(v) || conversation.BotOf(v) != robin.ID {
				t.Errorf("%v", v)
			}
			k.botGets(v.Bot.Until)
			k.fails(robin, say("One more thing"), conversation.ErrBotDone)

			asked := k.do(customer, say("When exactly?")).Seq
			k.botGets(asked, asked+1, asked+2)
			k.do(robin, replyTo(asked))
			k.do(robin, resolve)
			k.do(customer, requestAgent)
			k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
		})
	}
}

func TestAReturnToADisabledBotWaitsInTheQueue(t *testing.T) {
	k := atBot(t, centre.Style_LIVE_RETURN)
	k.do(robin, resolve)
	k.cfg.Integrations[robin.ID].Disabled = true
	k.advance(time.Minute)
	k.do(customer, say("Hello again"))
	k.is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
	if k.do(customer, end); !listing.Abandoned(k.s.View()) {
		t.Errorf("%v", k.s.View())
	}
}

// A messaging channel has no button for a person, so a word stands for it.
func TestABotInAMessagingChannel(t *testing.T) {
	pigeon := name("pigeon")
	post := func(text, value string) *conv.Post {
		return &conv.Post{Text: text, Value: value, Via: "api", From: &conv.ExternalAddress{Channel: pigeon.Bytes(), Id: "4917"}}
	}
	beginWith := func(text string) *talk {
		k, begin := withBot(newTalk(t)), start(centre.Style_LIVE)
		k.cfg.Integrations[pigeon] = &centre.Integration{Id: pigeon.Bytes(), Kind: &centre.Integration_Connector{Connector: &centre.Connector{}}}
		begin.GetStart().Message = post(text, "")
		k.do(fromContact, begin)
		return k
	}
	beginWith("Agent").is(t, conv.Status_NEW, conv.Route_QUEUED, id.ID{})
	k := beginWith("Hello")
	k.botGets(1, 2, 3)
	if k.do(robin, replyTo(2)); len(k.last) != 1 || k.last[0].Target.Kind != id.Channel {
		t.Errorf("the reply goes to %v", k.last)
	}
	for _, c := range []struct {
		text, value string
		want        conv.Status
	}{{"My travel agent has booked it", "", conv.Status_BOT}, {"Person", "private", conv.Status_BOT}, {"[In reply to an earlier message]\nAgent!", "", conv.Status_NEW}} {
		r := k.do(fromContact, &conv.Command{Body: &conv.Command_Receive{Receive: &conv.Receive{Message: post(c.text, c.value)}}})
		if got := k.s.View().Status; got != c.want || r.Seq != k.shown[0].Seq {
			t.Errorf("%q: %v, answered with %v", c.text, got, r)
		}
	}
	for _, text := range []string{"**agent**", `"agent"`, "Agent 🙏", "Agent\n🙏", "¡Agente!", "czlowiek", "موظف؟", "\u200fموظف"} {
		if got := beginWith(text).s.View().Status; got != conv.Status_NEW {
			t.Errorf("%q: %v", text, got)
		}
	}
	for _, kind := range []conv.Addition_Kind{conv.Addition_FORWARD, conv.Addition_FORM} {
		k, p := beginWith("Hello"), post("", "")
		p.Append(kind, "Label\n", "Person", 100)
		if k.do(fromContact, &conv.Command{Body: &conv.Command_Receive{Receive: &conv.Receive{Message: p}}}); k.s.View().Status != conv.Status_BOT {
			t.Errorf("the word in %v asks for a person", kind)
		}
	}
}

func TestACustomerWhoHasLeftIsNotKeptInTheQueue(t *testing.T) {
	k := atBot(t, centre.Style_LIVE)
	k.do(robin, say("One moment"))
	k.do(fromHost, disconnected(session))
	k.advance(10 * time.Minute)
	k.do(robin, handOver("", id.ID{}))
	k.expect(t, []string{"HandedOver", "Queued"}, []string{"queue.Enqueue 1", "queue.Abandon", "Delivery"})
}

// Whatever happens, a conversation with a bot has a deadline, and the bot gets one event about losing it and none afterwards.
func TestRandomStepsWithABot(t *testing.T) {
	type step struct {
		by  event.Author
		cmd *conv.Command
	}
	var steps []step
	for by, all := range map[event.Author][]*conv.Command{
		customer:         {say("Hi"), say("Hi"), requestAgent, end, rate(3)},
		robin:            {say("Hello"), say("Hello"), resolve, handOver("Summary", sales)},
		event.Agent(ana): {reopen, backToBot, backToBot, say("Yes"), resolve, unassign, setStatus(conv.Status_PENDING, ""), transfer(sales, "")},
		event.Agent(sue): {assign(ana), backToBot, resolve, mute, unmute, setPriority(1)},
	} {
		for _, cmd := range all {
			steps = append(steps, step{by, cmd})
		}
	}
	slices.SortStableFunc(steps, func(a, b step) int { return slices.Compare(a.by.ID[:], b.by.ID[:]) })
	rapid.Check(t, func(t *rapid.T) {
		k := atBot(t, centre.Style_MESSAGING)
		for range 25 {
			before := k.s.View()
			switch n := rapid.IntRange(-4, len(steps)-1).Draw(t, "step"); {
			case n >= 0:
				_, _ = k.try(steps[n].by, steps[n].cmd)
			case n == -1 || conversation.Sought(k.s).IsZero():
				k.advance(rapid.SampledFrom([]time.Duration{time.Second, 15 * time.Second, 24 * time.Hour}).Draw(t, "wait"))
			default:
				_, _ = k.try(fromAgent, offer(conversation.Sought(k.s), ana, before.N))
			}
			v := k.s.View()
			switch _, seqs := k.delivery(); {
			case v.Status == conv.Status_BOT:
				if k.s.Wake().IsZero() || v.Route != conv.Route_IDLE || v.UnansweredSince != 0 || len(v.LastAgent) > 0 {
					t.Fatalf("%v", v)
				}
			case before.Status == conv.Status_BOT:
				k.botGets(v.Bot.Until)
			case seqs != nil:
				t.Fatalf("the bot gets %v in %v", seqs, v)
			}
		}
	})
}
