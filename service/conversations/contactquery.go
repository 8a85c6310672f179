package conversations

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/contactmask"
	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/service"
)

// contactQuery is what the command contacts searches for.
type contactQuery struct {
	text   string   // the words for the list of conversations, which finds more than matches
	phrase string   // the whole query, in the form of spelling.Search
	words  []string // in the same form
}

// parseContactQuery drops the signs between names, as in "Falk, Anna-Lena <anna@example.org>".
func parseContactQuery(query string) contactQuery {
	var words []string
	for word := range strings.FieldsFuncSeq(query, separatesNames) {
		if !strings.Contains(word, "@") {
			word = strings.ReplaceAll(word, "-", " ")
		}
		words = append(words, word)
	}
	q := contactQuery{text: strings.Join(words, " "), phrase: spelling.Search(query)}
	q.words = strings.Fields(spelling.Search(q.text))
	return q
}

func separatesNames(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;<>"`, r) }

// matches reports whether a customer's details contain the whole query, or whether each word of
// the query begins one of their words. So "Maria García" finds "Maria José García López".
func (q contactQuery) matches(details string) bool {
	if strings.Contains(details, q.phrase) {
		return true
	}
	for _, word := range q.words {
		if !beginsWord(details, word) {
			return false
		}
	}
	return len(q.words) > 0
}

// beginsWord reports whether a word of a text begins with a prefix. Scripts without case do not
// always separate names by spaces, so a word can begin after any of their letters.
func beginsWord(text, prefix string) bool {
	for at := 0; ; at++ {
		n := strings.Index(text[at:], prefix)
		if n < 0 {
			return false
		}
		at += n
		before, _ := utf8.DecodeLastRuneInString(text[:at])
		if !unicode.IsLower(before) && !unicode.IsDigit(before) {
			return true
		}
	}
}

// searchedDetails returns the names and addresses of a conversation's customer that the caller may
// read: those that its row shows, and those that the conversation had before a merge.
func searchedDetails(x *service.Exec, v *conv.View) string {
	customer := conversation.Customer(v)
	if x.Caller.Masked() {
		return spelling.Search(contactmask.Text(customer.Name))
	}
	return spelling.Search(strings.Join([]string{customer.Name, customer.Email, v.Name, v.Email}, "\n"))
}
