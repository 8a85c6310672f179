package list

import (
	"bytes"
	"strconv"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// The text of a conversation contains what a row shows, as it is searched and sorted: name, e-mail address, number, subject and
// last line. The customer's other addresses may follow, and then the attributes, each after a mark.
// Each part ends with a zero byte.
// The part of an attribute is followed by the checksum of its exact value (choices.go).
const (
	endOfPart  = 0
	attributes = 1 // begins each of them
)

// longestValue bounds the values of attributes in a text, in bytes.
const longestValue = 100

func textOf(v *conv.View) []byte {
	customer := conversation.Customer(v)
	b := make([]byte, 0, 256)
	for _, part := range [...]string{customer.Name, customer.Email, "#" + strconv.FormatUint(v.Number, 10), v.Subject, v.Last.GetText()} {
		b = append(append(b, strings.Map(printable, spelling.Search(part))...), endOfPart)
	}
	if others := otherAddresses(v); others != "" {
		b = append(append(b, strings.Map(printable, spelling.Search(others))...), endOfPart)
	}
	for _, a := range v.Attributes {
		b = appendChecksum(append(b, attributeText(a)...), valueText(a))
	}
	return b
}

// otherAddresses returns by what the customer is known in a conversation beside what its row shows:
// the ids in a messaging channel, and the name and the address from before a merge.
func otherAddresses(v *conv.View) string {
	var all []string
	if to := v.Messaging.GetCustomer(); to != nil {
		all = append(all, to.Id, to.Alias)
	}
	if v.Record != nil {
		all = append(all, v.Name, v.Email)
	}
	return strings.Join(all, " ")
}

func attributeText(v *centre.Value) []byte {
	s := strings.Map(printable, spelling.Search(valueText(v)))
	return append(append(attributePrefix(v.GetKey()), s[:min(len(s), longestValue)]...), endOfPart)
}

func attributePrefix(key string) []byte { return append(append([]byte{attributes}, key...), '=') }

func valueText(v *centre.Value) string {
	switch of := v.GetValue().(type) {
	case *centre.Value_Number:
		return strconv.FormatFloat(of.Number, 'g', -1, 64)
	case *centre.Value_Checked:
		return strconv.FormatBool(of.Checked)
	}
	return v.GetText()
}

// printable replaces the bytes that separate the parts.
func printable(r rune) rune {
	if r == endOfPart || r == attributes {
		return ' '
	}
	return r
}

// part returns the first or second part of a text: name or e-mail address.
func part(text []byte, n int) []byte {
	for ; n > 0; n-- {
		text = text[bytes.IndexByte(text, endOfPart)+1:]
	}
	return text[:bytes.IndexByte(text, endOfPart)]
}

// word is searched in texts by its rarest byte. bytes.Index stops at each occurrence of the first one, which takes three times as long for
// a word that begins with a common letter.
type word struct {
	bytes []byte
	rare  int
}

// common has the bytes that occur often in texts, the most frequent one last.
const common = "@.vkbpygfwmculdhrsnioate"

func wordOf(s string) word {
	w := word{bytes: []byte(s)}
	for n, b := range w.bytes {
		if rarity(b) > rarity(w.bytes[w.rare]) {
			w.rare = n
		}
	}
	return w
}

func rarity(b byte) int {
	if b >= 0xc0 { // begins many characters of a script
		return -len(common)
	}
	return -strings.IndexByte(common, b)
}

// index is bytes.Index.
func (w word) index(text []byte) int {
	for at := 0; at+len(w.bytes) <= len(text); at++ {
		n := bytes.IndexByte(text[at+w.rare:], w.bytes[w.rare])
		if n < 0 {
			break
		}
		if at += n; bytes.HasPrefix(text[at:], w.bytes) {
			return at
		}
	}
	return -1
}
