package moving

import (
	"regexp"
	"strings"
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
			part.Text, e.Text = cut(e.Text, conversation.MaxText)
			part.Files, e.Files, e.Quoted, e.OriginalText = e.Files[:files], e.Files[files:], "", ""
			if files > 0 || !spelling.Blank(part.Text) {
				add(part)
			}
		}
	}
	return out
}

// cut returns at most limit characters of a text, if possible up to the end of a line or a sentence, and the rest.
func cut(text string, limit int) (first, rest string) {
	if len(text) <= limit || utf8.RuneCountInString(text) <= limit {
		return text, ""
	}
	end := 0
	for range limit {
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
	n := 80 + len(e.Text) + len(e.Quoted) + len(e.OriginalText) + len(e.Author) + 500*len(e.Files)
	if p := e.People; p != nil && e.Side != nil {
		n += len(e.Side.Subject) + 260*(3+len(p.To)+len(p.Cc)+len(p.Bcc))
	}
	return n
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
