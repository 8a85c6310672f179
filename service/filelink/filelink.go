// Package filelink signs the links by which the recipient of an e-mail opens a file that is not
// attached to the e-mail. A link permits reading one file of one message and nothing else. It is not
// stored and does not expire, so it works for as long as the message has the file.
package filelink

import (
	"bytes"
	"crypto/hmac"
	"encoding/base32"
	"encoding/binary"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Path is what precedes the token in the address of a link.
const Path = "/files/"

// A token is Prefix, the signature, the conversation, the seq and the beginning of the file's hash.
// It has only letters and digits, which filters that rewrite links do not escape, so it can be found
// in a quoted e-mail.
const (
	Prefix          = "flnk1"
	Alphabet        = "abcdefghijklmnopqrstuvwxyz234567"
	SignatureLength = signatureBytes * 8 / 5         // characters
	EncodedLength   = ((hashAt+hashBytes)*8 + 4) / 5 // the characters behind Prefix

	signatureBytes = 15
	hashBytes      = 6
	seqAt          = signatureBytes + len(id.ID{})
	hashAt         = seqAt + 8
)

var encoding = base32.NewEncoding(Alphabet)

// Link is the content of a token.
type Link struct {
	Conversation id.ID
	Seq          uint64 // of the message

	// hash is the beginning of the file's hash. A position in the message would not do, because
	// another message may have the seq after a restore.
	hash [hashBytes]byte
}

// To returns the link to a file of a message.
func To(conversation id.ID, seq uint64, file *conv.Attachment) Link {
	link := Link{Conversation: conversation, Seq: seq}
	copy(link.hash[:], file.Hash)
	return link
}

// Names reports whether the link leads to a file of its message.
func (l Link) Names(file *conv.Attachment) bool { return bytes.HasPrefix(file.Hash, l.hash[:]) }

// Token returns the signed link, which follows Path in its address.
func (l Link) Token(key centre.SecretKey) string {
	content := append(binary.BigEndian.AppendUint64(l.Conversation.Bytes(), l.Seq), l.hash[:]...)
	signature := key.Derive("file link", content)
	return Prefix + encoding.EncodeToString(slices.Concat(signature[:signatureBytes], content))
}

// Parse returns the link of a token, or false if none of the keys has signed it.
func Parse(token string, keys []centre.SecretKey) (Link, bool) {
	b, err := encoding.DecodeString(strings.TrimPrefix(token, Prefix))
	if err != nil || len(b) != hashAt+hashBytes {
		return Link{}, false
	}
	link := Link{
		Conversation: id.FromBytes(b[signatureBytes:seqAt]),
		Seq:          binary.BigEndian.Uint64(b[seqAt:]),
		hash:         [hashBytes]byte(b[hashAt:]),
	}
	for _, key := range keys {
		if hmac.Equal([]byte(token), []byte(link.Token(key))) {
			return link, true
		}
	}
	return Link{}, false
}
