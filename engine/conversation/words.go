package conversation

import (
	"slices"
	"strings"

	"parley/engine/channel"
	"parley/engine/markup"
	"parley/engine/msg/conv"
)

// OwnWords returns what the author of a message has written, for everything that acts on its meaning: rules, the word that asks for a
// person, and the search for articles. It has no formatting marks, nothing that a channel has added, and no quoted lines of an e-mail. Each
// run of white space is one space.
func OwnWords(p *conv.Posted) string { return strings.Join(strings.Fields(OwnLines(p)), " ") }

// OwnLines is OwnWords with the white space as it was written.
func OwnLines(p *conv.Posted) string {
	text := p.Words()
	if !channel.Of(p.GetVia()).Live && strings.Contains(text, ">") { // an e-mail that answers between the lines has quotations in its text
		text = strings.Join(slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return strings.HasPrefix(line, ">") }), "\n")
	}
	return markup.Words(text)
}

// ruleMessage is a message as rules.Facts has it.
type ruleMessage struct{ *conv.Posted }

func (m ruleMessage) OwnWords() string { return OwnWords(m.Posted) }

// additionFacts returns the kinds of the additions of a message, and their texts with the beginning of a quoted message. Only an answer
// in a form keeps its label, which is the name of its field. The other labels are parley's own words.
func additionFacts(p *conv.Posted) (kinds, texts string) {
	if len(p.Additions) == 0 {
		return "", ""
	}
	var names, lines []string
	text := []rune(p.Text)
	for _, a := range p.Additions {
		label, content := a.In(text)
		if a.Kind == conv.Addition_FORM {
			content = label + " " + content
		}
		names = append(names, a.Kind.Name())
		lines = append(lines, strings.TrimSpace(content+" "+a.Excerpt))
	}
	return strings.Join(names, " "), strings.Join(lines, "\n")
}
