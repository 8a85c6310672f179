// Package text writes the e-mails that parley sends, and makes the marks by which a reply finds its conversation.
package text

import (
	"encoding/base32"
	"encoding/binary"
	"net/mail"
	"strconv"
	"strings"

	"parley/engine/id"
)

// Derive is the cluster's HMAC, such as actornode.Node.Derive.
type Derive func(purpose string, value []byte) id.ID

// macSize is the number of bytes of the HMAC in a token. An address has at most 64 bytes before its @: with 6, 26 are left for the inbox's
// own name. A forger would have to send 2^47 e-mails on average, and know the conversation's id.
const macSize = 6

var encoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// maxLocal is the longest part of an address before its @ (RFC 5321, 4.5.3.1).
const maxLocal = 64

// Token returns the name of a conversation in e-mails: lower-case letters and digits, because some servers change the case of addresses.
// It is no permission: whoever gets an e-mail can pass it on, so the sender has to match as well.
func (d Derive) Token(conv id.ID) string {
	mac := d("mail reply", conv[:])
	return encoding.EncodeToString(append(conv.Bytes(), mac[:macSize]...))
}

// Conversation returns the conversation of a token, or false if this cluster has not made it.
func (d Derive) Conversation(token string) (id.ID, bool) {
	b, err := encoding.DecodeString(strings.ToLower(token))
	if err != nil || len(b) != len(id.ID{})+macSize {
		return id.ID{}, false
	}
	conv := id.FromBytes(b[:len(id.ID{})])
	return conv, !conv.IsZero() && d.Token(conv) == strings.ToLower(token)
}

// ReplyAddress returns the address to which a customer replies: help@shop.example becomes help+c<token>@shop.example. An address that is
// too long for that stays as it is, and the reply is recognised by the ids in its headers.
func (d Derive) ReplyAddress(from string, conv id.ID) string {
	return withTag(from, "c"+d.Token(conv))
}

// withTag returns an address with a plus sign and a tag, if it has room for them.
func withTag(from, tag string) string {
	at := strings.LastIndexByte(from, '@')
	if at < 0 {
		return from
	}
	local := from[:at] + "+" + tag
	if len(local) > maxLocal {
		return from
	}
	return local + from[at:]
}

// ReplyTest returns what stands for the conversation in the address and the ids of an e-mail that tests the reply address of an inbox.
// sent is in unix ms.
func (d Derive) ReplyTest(inbox id.ID, sent int64) id.ID {
	test := d("mail reply test", inbox[:])
	binary.BigEndian.PutUint64(test[8:], uint64(sent))
	return test
}

// FromReplyTest returns when a test was sent, or false if ReplyTest has not made the id.
func (d Derive) FromReplyTest(inbox, test id.ID) (sent int64, ok bool) {
	sent = int64(binary.BigEndian.Uint64(test[8:]))
	return sent, d.ReplyTest(inbox, sent) == test
}

// FromAddress returns the conversation of an address that ReplyAddress has made.
func (d Derive) FromAddress(address string) (id.ID, bool) {
	if a, err := mail.ParseAddress(address); err == nil {
		address = a.Address
	}
	at := strings.LastIndexByte(address, '@')
	mark := strings.LastIndexByte(address[:max(at, 0)], '+')
	if mark < 0 || !strings.HasPrefix(strings.ToLower(address[mark:at]), "+c") {
		return id.ID{}, false
	}
	return d.Conversation(address[mark+2 : at])
}

// MessageID returns the Message-ID of an e-mail without its angle brackets. The same e-mail always has the same one, so that receivers can drop
// a repetition. number distinguishes the e-mails of a conversation.
func (d Derive) MessageID(from string, conv id.ID, number uint64) string {
	return "c" + d.Token(conv) + "." + strconv.FormatUint(number, 10) + ASCIIDomain(from[strings.LastIndexByte(from, '@'):])
}

// FromMessageIDs returns the conversation of the first id that MessageID has made, in the text of a References or In-Reply-To header.
func (d Derive) FromMessageIDs(header string) (id.ID, bool) {
	for _, x := range strings.FieldsFunc(header, func(r rune) bool { return strings.ContainsRune(" \t\r\n<>,", r) }) {
		token, _, _ := strings.Cut(strings.TrimPrefix(strings.ToLower(x), "c"), ".")
		if conv, ok := d.Conversation(token); ok {
			return conv, true
		}
	}
	return id.ID{}, false
}
