package assistant

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/internal/openai"
)

// Line is a message that the customer has written or can read, or a call that has ended.
type Line struct {
	Customer bool
	Text     string
	Call     *Call // instead of Text

	Additions []*conv.Addition // in Text
	Via       string           // as in conv.Posted
}

// File is the text of a line for a message that has only files.
const File = "(a file)"

// Limits of the part of a conversation that a model gets.
const (
	maxLines    = 30
	maxLine     = 2000 // code points
	maxDialogue = 6000 // code points
	maxOpening  = 500  // code points
)

// recent returns the newest lines that fit into a prompt. The links to sources are left out, because a model would imitate them.
func recent(lines []Line) []Line {
	var kept []Line
	room, resultRoom := maxDialogue, maxResults
	for _, l := range slices.Backward(lines) {
		if l.Call != nil {
			resultRoom -= utf8.RuneCountInString(l.Call.Result)
			if resultRoom < 0 {
				l.Call = &Call{Step: l.Call.Step, Arguments: l.Call.Arguments, Result: "(This result is left out.)"}
			}
		}
		if !l.Customer {
			l.Text = strings.TrimSpace(sourceLink.ReplaceAllString(l.Text, ""))
		}
		l.Text = shorten(l.Text, maxLine)
		if room -= utf8.RuneCountInString(l.Text); room < 0 || len(kept) == maxLines {
			break
		}
		kept = append(kept, l)
	}
	slices.Reverse(kept)
	return kept
}

// withOpening is like recent, and keeps the beginning of the first two lines, which have the subject and the request.
func withOpening(lines []Line) []Line {
	kept := recent(lines)
	var opening []Line
	for _, l := range lines[:min(2, len(lines)-len(kept))] {
		opening = append(opening, Line{Customer: l.Customer, Text: shorten(l.Text, maxOpening), Call: l.Call})
	}
	if len(opening)+len(kept) < len(lines) {
		opening[len(opening)-1].Text += "\n(Some messages after this one are left out.)"
	}
	return append(opening, kept...)
}

// firstOfCustomer returns the index of the customer's first line, or the length.
func firstOfCustomer(lines []Line) int {
	if i := slices.IndexFunc(lines, func(l Line) bool { return l.Customer }); i >= 0 {
		return i
	}
	return len(lines)
}

// dialogue returns a prompt whose roles alternate, from a message of the user to another one or to
// a result. The templates of some models refuse all others.
func (a *Assistant) dialogue(system string, lines []Line) []openai.Message {
	messages := []openai.Message{{Role: openai.System, Content: system}}
	add := func(role, text string) *openai.Message {
		last := &messages[len(messages)-1]
		if last.Role != role {
			messages = append(messages, openai.Message{Role: role, Content: text})
		} else if text != "" {
			last.Content += "\n\n" + text
		}
		return &messages[len(messages)-1]
	}
	for i, l := range lines[firstOfCustomer(lines):] {
		switch {
		case l.Call != nil:
			call, result := a.callMessages(l.Call, i)
			m := add(openai.Assistant, "")
			m.ToolCalls, m.Reasoning = []openai.ToolCall{call}, a.Masker.Mask(l.Call.Reasoning.GetText())
			messages = append(messages, result)
		case l.Customer:
			if messages[len(messages)-1].Role == openai.ToolRole {
				add(openai.Assistant, "…")
			}
			add(openai.User, l.Text)
		default:
			add(openai.Assistant, l.Text)
		}
	}
	if last := len(messages) - 1; messages[last].Role == openai.Assistant { // such as a greeting of a rule
		return messages[:last]
	}
	return messages
}

// transcript returns a conversation as one text. Further lines of a message are indented, so that none can pass for another speaker.
func transcript(lines []Line) string {
	parts := make([]string, len(lines))
	for i, l := range lines {
		if l.Call != nil {
			parts[i] = "Tool: " + conversation.SummarizeToolCall(nil, l.Call.Step, l.Call.Arguments, l.Call.Result)
			continue
		}
		parts[i] = "Agent: "
		if l.Customer {
			parts[i] = "Customer: "
		}
		parts[i] += strings.ReplaceAll(l.Text, "\n", "\n  ")
	}
	return strings.Join(parts, "\n")
}

// questions returns the words of the customer's last turns, the newest first. A turn is a sequence of messages without a reply, and
// counts only if it has words.
func questions(lines []Line, turns int) string {
	var asked []string
	counted := 0
	for i, l := range slices.Backward(lines) {
		if !l.Customer {
			continue
		}
		if words := l.words(); words != File && words != "" {
			asked = append(asked, words)
		}
		if i > 0 && !lines[i-1].Customer && len(asked) > counted {
			counted = len(asked)
			if turns--; turns == 0 {
				break
			}
		}
	}
	return strings.Join(asked, "\n")
}

// generated matches what WhatsApp has added to a message that was stored before cluster version 5, and so has no additions.
var generated = regexp.MustCompile(`(?ms)\A\[In reply to an earlier message\]$|` +
	`^\[(?:Location|Contact|Order|Reaction|Edited|WhatsApp|From an advertisement or a post|The customer [^\]\n]+)\].*`)

// words returns what the author of a line has written.
func (l Line) words() string {
	if len(l.Additions) == 0 {
		l.Text = generated.ReplaceAllString(l.Text, "")
	}
	return conversation.OwnWords(&conv.Posted{Text: l.Text, Additions: l.Additions, Via: l.Via})
}
