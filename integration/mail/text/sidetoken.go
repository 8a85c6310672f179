package text

import (
	"encoding/binary"
	"regexp"
	"strconv"
	"strings"

	"parley/engine/id"
)

// SideRef identifies a side conversation, and optionally a message that was sent in it.
type SideRef struct {
	Conv id.ID
	Side uint32
	Seq  uint64 // 0 = no particular message
}

// SideToken returns the name of a side conversation in e-mails. Its HMAC has a purpose of its
// own, so a third party cannot make the token of the customer's thread from it.
func (d Derive) SideToken(r SideRef) string {
	name := binary.AppendUvarint(r.Conv.Bytes(), uint64(r.Side))
	mac := d("mail side", name)
	return "s" + encoding.EncodeToString(append(name, mac[:macSize]...))
}

// SideAddress is ReplyAddress for a side conversation: help+s…@shop.example.
func (d Derive) SideAddress(from string, r SideRef) string {
	return withTag(from, d.SideToken(r))
}

// SideMessageID is MessageID for a message of a side conversation.
func (d Derive) SideMessageID(from string, r SideRef) string {
	domain := ASCIIDomain(from[strings.LastIndexByte(from, '@'):])
	return d.SideToken(r) + "." + strconv.FormatUint(r.Seq, 10) + domain
}

// sideToken matches a token, and the seq that follows it in a Message-ID.
var sideToken = regexp.MustCompile(`\b(s[a-z2-7]{37,44})\b(?:\.(\d{1,19})@)?`)

// maxCandidates is how many words of one text are verified.
const maxCandidates = 100

// FindSide returns the first side conversation whose token is in one of the texts, which can be
// addresses, Message-IDs or bodies.
func (d Derive) FindSide(texts ...string) (SideRef, bool) {
	const idSize = len(id.ID{})
	for _, text := range texts {
		for _, match := range sideToken.FindAllStringSubmatch(strings.ToLower(text), maxCandidates) {
			b, err := encoding.DecodeString(match[1][1:])
			if err != nil || len(b) <= idSize {
				continue
			}
			side, _ := binary.Uvarint(b[idSize:])
			seq, _ := strconv.ParseUint(match[2], 10, 64)
			r := SideRef{Conv: id.FromBytes(b[:idSize]), Side: uint32(side), Seq: seq}
			if d.SideToken(r) == match[1] {
				return r, true
			}
		}
	}
	return SideRef{}, false
}
