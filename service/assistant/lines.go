package assistant

import (
	"slices"
	"strings"
	"unicode/utf8"

	"parley/internal/openai"
)

// Line is a message that the customer has written or can read.
type Line struct {
	Customer bool
	Text     string
}

// Limits of the part of a conversation that a model gets.
const (
	MaxLines    = 30
	maxLine     = 2000 // code points
	maxDialogue = 6000 // code points
)

// recent returns the newest lines that fit into a prompt. The links to sources are left out, because a model would imitate them.
func recent(lines []Line) []Line {
	var kept []Line
	room := maxDialogue
	for _, l := range slices.Backward(lines) {
		if !l.Customer {
			l.Text = strings.TrimSpace(sourceLink.ReplaceAllString(l.Text, ""))
		}
		l.Text = shorten(l.Text, maxLine)
		if room -= utf8.RuneCountInString(l.Text); room < 0 || len(kept) == MaxLines {
			break
		}
		kept = append(kept, l)
	}
	slices.Reverse(kept)
	return kept
}

// firstOfCustomer returns the index of the customer's first line, or the length.
func firstOfCustomer(lines []Line) int {
	if i := slices.IndexFunc(lines, func(l Line) bool { return l.Customer }); i >= 0 {
		return i
	}
	return len(lines)
}

// dialogue returns a prompt whose roles alternate, from a message of the user to another one. The templates of some models refuse all others.
func dialogue(system string, lines []Line) []openai.Message {
	messages := []openai.Message{{Role: openai.System, Content: system}}
	for _, l := range lines[firstOfCustomer(lines):] {
		role := openai.Assistant
		if l.Customer {
			role = openai.User
		}
		if last := &messages[len(messages)-1]; last.Role == role {
			last.Content += "\n\n" + l.Text
		} else {
			messages = append(messages, openai.Message{Role: role, Content: l.Text})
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
		parts[i] = "Agent: "
		if l.Customer {
			parts[i] = "Customer: "
		}
		parts[i] += strings.ReplaceAll(l.Text, "\n", "\n  ")
	}
	return strings.Join(parts, "\n")
}

// questions returns the messages of the customer's last turns, the newest first. A turn is a sequence of messages without a reply.
func questions(lines []Line, turns int) string {
	var asked []string
	for i, l := range slices.Backward(lines) {
		if !l.Customer {
			continue
		}
		asked = append(asked, l.Text)
		if i > 0 && !lines[i-1].Customer {
			if turns--; turns == 0 {
				break
			}
		}
	}
	return strings.Join(asked, "\n")
}
