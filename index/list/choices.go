package list

import (
	"bytes"
	"fmt"
	"hash/crc32"

	"parley/engine/centre"
	"parley/engine/listing"
)

// checksumLength is the length of what appendChecksum adds.
const checksumLength = 8

// appendChecksum adds the checksum of an attribute's value to a text. The text has values folded and
// cut, but reports count the choices "Late" and "late" apart, and their lists must agree.
// Hexadecimal digits cannot be taken for the marks of the text.
func appendChecksum(text []byte, value string) []byte {
	return fmt.Appendf(text, "%08x", crc32.ChecksumIEEE([]byte(value)))
}

// choiceFilter selects the texts in which an attribute has one of some values.
// Its cost does not depend on their number.
type choiceFilter struct {
	prefix []byte          // see attributePrefix
	parts  map[string]bool // the attribute with each value and its checksum, as textOf writes it
	unset  bool            // a text without the attribute matches
}

func newChoiceFilter(c *listing.Choices) choiceFilter {
	f := choiceFilter{prefix: attributePrefix(c.Key), parts: map[string]bool{}}
	for _, value := range c.Values {
		if value == "" {
			f.unset = true
			continue
		}
		part := attributeText(&centre.Value{Key: c.Key, Value: &centre.Value_Text{Text: value}})
		f.parts[string(appendChecksum(part, value))] = true
	}
	return f
}

func (f choiceFilter) matches(text []byte) bool {
	at := bytes.Index(text, f.prefix)
	if at < 0 {
		return f.unset
	}
	part := text[at:]
	length := bytes.IndexByte(part, endOfPart) + 1 + checksumLength
	return length <= len(part) && f.parts[string(part[:length])]
}
