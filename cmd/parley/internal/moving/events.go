package moving

import (
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"parley/engine/conversation"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

func isMessage(e *protocol.ArchivedEvent) bool { return e.Type == "message" || e.Type == "note" }

func countMessages(events []protocol.ArchivedEvent) (n int) {
	for i := range events {
		if isMessage(&events[i]) {
			n++
		}
	}
	return n
}

// normalise returns events as the centre takes them: their times do not descend, those with the same time are numbered, long messages
// are divided, and empty ones are left out. The same events always get the same positions.
func normalise(events []protocol.ArchivedEvent, startedAt int64) []protocol.ArchivedEvent {
	out := make([]protocol.ArchivedEvent, 0, len(events))
	add := func(e protocol.ArchivedEvent) {
		e.At, e.N = max(e.At, startedAt), 0
		if n := len(out); n > 0 && e.At <= out[n-1].At {
			e.At, e.N = out[n-1].At, out[n-1].N+1
		}
		out = append(out, e)
	}
	for _, e := range events {
		if !isMessage(&e) {
			add(e)
			continue
		}
		for e.Text != "" || len(e.Files) > 0 {
			part, files := e, min(len(e.Files), conversation.MaxAttachments)
			part.Text, e.Text = cut(e.Text)
			part.Files, e.Files, e.Quoted = e.Files[:files], e.Files[files:], ""
			if files > 0 || !spelling.Blank(part.Text) {
				add(part)
			}
		}
	}
	return out
}

// cut returns as much of a text as a message can have, if possible up to the end of a line or a sentence, and the rest.
func cut(text string) (first, rest string) {
	if len(text) <= conversation.MaxText || utf8.RuneCountInString(text) <= conversation.MaxText {
		return text, ""
	}
	end := 0
	for range conversation.MaxText {
		_, size := utf8.DecodeRuneInString(text[end:])
		end += size
	}
	for _, gap := range []string{"\n", ". ", " "} {
		if i := strings.LastIndex(text[:end], gap); i > end/2 {
			end = i + len(gap)
			break
		}
	}
	// A number at the end moves to the next part with the word before it, because masking recognises it only as a whole.
	if at := lastNumber.FindStringIndex(text[end/2 : end]); at != nil && at[0] >= utf8.UTFMax {
		end = end/2 + at[0]
	}
	return text[:end], text[end:]
}

// lastNumber allows short groups of letters among the digits, as in an IBAN.
var lastNumber = regexp.MustCompile(`[A-Za-z]{0,20}\PL{0,3}(\p{Nd}\PL*[A-Za-z]{0,4}\PL*){1,40}$`)

func withLine(text, line string) string {
	if text == "" {
		return line
	}
	return text + "\n" + line
}

// eventSize estimates the bytes of an event in JSON.
func eventSize(e *protocol.ArchivedEvent) int {
	return 80 + len(e.Text) + len(e.Quoted) + len(e.Author) + 500*len(e.Files)
}

// batchLength returns how many conversations fit into one request, by an estimate of their bytes in JSON.
func batchLength(all []protocol.ArchivedConversation) int {
	size := 0
	for n, c := range all {
		size += 500 + len(c.Page) + len(c.Consent) + 50*(len(c.Attributes)+len(c.Customer.Attributes))
		for i := range c.Events {
			size += eventSize(&c.Events[i])
		}
		if n > 0 && size > batchBytes {
			return n
		}
	}
	return len(all)
}

// partLength returns how many events fit into one command.
func partLength(events []protocol.ArchivedEvent) int {
	size := 0
	for n := range events {
		if size += eventSize(&events[n]); n == partEvents || n > 0 && size > partBytes {
			return n
		}
	}
	return len(events)
}

// longestSilence is the time without a message after which a chat of another product counts as parked. There, a chat can go on for days.
const longestSilence = 30 * time.Minute

// withRouting adds to the messages of another product the steps that reports count. A conversation waits from the customer's first message
// to an agent's first reply, and then that agent has it. Each step follows from the messages up to it, so later ones do not move it.
func (c *Conversation) withRouting(messages []protocol.ArchivedEvent) (events []protocol.ArchivedEvent) {
	routed, assigned := false, false
	for i, m := range messages {
		if assigned && c.Kind == "live" && m.At-messages[i-1].At > longestSilence.Milliseconds() {
			events, assigned = append(events, protocol.ArchivedEvent{Type: "status_set", At: messages[i-1].At, By: "system", Value: "on_hold"}), false
		}
		if m.Type == "message" && m.By == "agent" && !assigned {
			events = append(events, protocol.ArchivedEvent{Type: "assigned", At: m.At, By: "system", Agent: m.Author})
			routed, assigned = true, true
		}
		events = append(events, m)
		if m.Type == "message" && m.By == "customer" && !routed {
			events, routed = append(events, protocol.ArchivedEvent{Type: "queued", At: m.At, By: "system", Queue: c.Queue}), true
		}
	}
	return events
}

// setMessages gives a conversation of another product its events. If it has ended, it ends with the last message of a person: its last
// change in the source may be days later, which would count as handle time.
func (c *Conversation) setMessages(messages []protocol.ArchivedEvent) {
	c.Events = c.withRouting(messages)
	for _, m := range messages {
		if c.EndedAt != 0 && m.By != "system" {
			c.EndedAt = m.At
		}
	}
}
