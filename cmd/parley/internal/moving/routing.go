package moving

import (
	"cmp"
	"slices"
	"time"

	"parley/gateway/protocol"
)

// longestSilence is the time without a message after which a chat of another product counts as parked. There, a chat can go on for days.
const longestSilence = 30 * time.Minute

// setMessages gives a conversation of another product its events. If it has ended, it ends with the last message of a person or a bot: its
// last change in the source may be days later, which would count as handle time.
//
// botKeeps says that a bot has not handed the chat over, if only bots have answered it.
func (c *Conversation) setMessages(messages []protocol.ArchivedEvent, botKeeps bool) {
	c.Events = c.withRouting(messages, botKeeps)
	if n := len(c.Events); n > 0 && c.Events[n-1].Type == "resolved" {
		c.Agent = "" // with an agent, lists would not count it as ended with the bot, but as abandoned
	}
	for _, m := range messages {
		if c.EndedAt != 0 && m.By != "system" {
			c.EndedAt = m.At
		}
	}
}

func isMessageBy(m protocol.ArchivedEvent, by string) bool { return m.Type == "message" && m.By == by }

// botPart returns the bot that has answered a chat before any agent, and the index of the message after which it has handed over. That is
// its last one before an agent's reply, or a later one with the same time. The index is -1 without a bot, and len(messages) without a handover.
func (c *Conversation) botPart(messages []protocol.ArchivedEvent, botKeeps bool) (bot string, last int) {
	last = -1
	for i, m := range messages {
		switch {
		case c.Kind != "live", isMessageBy(m, "agent"):
			return bot, last
		case isMessageBy(m, "bot"):
			bot, last = m.Author, i
		case last >= 0 && m.At == messages[last].At:
			last = i
		}
	}
	if botKeeps && (last >= 0 || c.EndedAt == 0) { // in an open chat, the bot may be about to answer
		return bot, len(messages)
	}
	return bot, last
}

// withRouting adds to the messages of another product the steps that reports count. A conversation waits from the customer's first message,
// or from the handover of a bot, to an agent's first reply, and then that agent has it.
//
// Later messages do not change the position of an earlier one: a step that depends on them either takes the place of another step, or
// comes after all messages with its time.
func (c *Conversation) withRouting(messages []protocol.ArchivedEvent, botKeeps bool) (events []protocol.ArchivedEvent) {
	bot, handover := c.botPart(messages, botKeeps)
	var asked, withBot, routed, assigned bool
	for i, m := range messages {
		silence := i > 0 && c.Kind == "live" && m.At-messages[i-1].At > longestSilence.Milliseconds()
		if assigned && silence {
			events, assigned = append(events, protocol.ArchivedEvent{Type: "status_set", At: messages[i-1].At, By: "system", Value: "on_hold"}), false
		}
		if isMessageBy(m, "agent") && !assigned {
			events = append(events, protocol.ArchivedEvent{Type: "assigned", At: m.At, By: "system", Agent: m.Author})
			routed, assigned = true, true
		}
		toBot := protocol.ArchivedEvent{Type: "bot_assigned", At: m.At, By: "system", Bot: bot}
		if i <= handover && isMessageBy(m, "bot") && !withBot {
			events, withBot = append(events, toBot), true
		}
		events, asked = append(events, m), asked || isMessageBy(m, "customer")
		if i <= handover && isMessageBy(m, "customer") && (!withBot || silence) { // an earlier run may have ended the chat in the silence
			events, withBot = append(events, toBot), true
		}
		if i == handover {
			events, withBot = append(events, protocol.ArchivedEvent{Type: "handed_over", At: m.At, By: "bot", Author: bot, Bot: bot, Value: "bot"}), false
		}
		if asked && !withBot && !routed {
			events, routed = append(events, protocol.ArchivedEvent{Type: "queued", At: m.At, By: "system", Queue: c.Queue}), true
		}
	}
	if withBot && c.EndedAt != 0 {
		events = append(events, protocol.ArchivedEvent{Type: "resolved", At: events[len(events)-1].At, By: "bot", Author: bot, Value: "bot"})
	}
	return events
}

// delayQueueing lets the wait begin no earlier than at a time, if no agent has answered by then.
func delayQueueing(events []protocol.ArchivedEvent, until int64) {
	for i, e := range slices.Backward(events) {
		switch e.Type {
		case "assigned":
			until = min(until, e.At)
		case "handed_over", "queued":
			events[i].At = max(e.At, until)
		}
	}
	sortByTime(events)
}

func sortByTime(events []protocol.ArchivedEvent) {
	slices.SortStableFunc(events, func(a, b protocol.ArchivedEvent) int { return cmp.Compare(a.At, b.At) })
}
