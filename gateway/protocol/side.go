package protocol

import "encoding/json"

// Forward sends an e-mail to a third party, in a side conversation.
type Forward struct {
	Conv     string    `json:"conv"`
	Side     uint32    `json:"side,omitempty" doc:"the side conversation to continue; left out: a new one"`
	To       Addresses `json:"to,omitempty" doc:"one address or a list; at most 20 together with cc and bcc. Left out with side: its to, and its cc unless cc has an address"`
	Cc       []string  `json:"cc,omitempty"`
	Bcc      []string  `json:"bcc,omitempty"`
	Subject  string    `json:"subject,omitempty" doc:"one line of 1 to 200 characters. Left out with side: its subject"`
	Text     string    `json:"text" required:"false" doc:"1 to 10,000 characters unless there are files"`
	Messages []uint64  `json:"messages,omitempty" doc:"seqs of at most 100 messages or notes, which are quoted below the text without their files"`
	Files    []File    `json:"files,omitempty" doc:"uploads, or files of the conversation's messages; at most 10, with 10 MiB together"`

	MergedMessages []MessageLink `json:"merged_messages,omitempty" doc:"as messages, but of conversations that are merged into this one and that the caller may read; at most 100 together with messages"`
}

// MessageLink names a message of another conversation.
type MessageLink struct {
	Conv string `json:"conv" class:"plain"`
	Seq  uint64 `json:"seq"`
}

// ForwardOK is the answer to forward.
type ForwardOK struct {
	Side uint32 `json:"side"`
	Seq  uint64 `json:"seq" doc:"of the message"`
}

// Addresses is a list of e-mail addresses. In JSON, a single one can also be a string.
type Addresses []string

// UnmarshalJSON implements json.Unmarshaler.
func (a *Addresses) UnmarshalJSON(data []byte) error {
	if len(data) > 0 && data[0] == '"' {
		*a = make(Addresses, 1)
		return json.Unmarshal(data, &(*a)[0])
	}
	return json.Unmarshal(data, (*[]string)(a))
}

// Side marks a note as an e-mail to or from a third party.
type Side struct {
	ID             uint32   `json:"id" doc:"of the side conversation; counts from 1 in each conversation"`
	Subject        string   `json:"subject" class:"text"`
	Incoming       bool     `json:"incoming,omitempty" doc:"people.from has written it"`
	Automatic      bool     `json:"automatic,omitempty" doc:"such as an out-of-office reply"`
	CustomerInCopy bool     `json:"customer_in_copy,omitempty" doc:"its sender has also sent it to the customer, or is the customer"`
	Messages       []uint64 `json:"messages,omitempty" doc:"seqs of the messages that the e-mail quotes"`

	MergedMessages []MessageLink `json:"merged_messages,omitempty" doc:"the messages of merged conversations that the e-mail quotes"`
	MergedID       uint32        `json:"merged_id,omitempty" doc:"with the id 0: its id in merged_from_conv, where it continues"`
	Question       *MessageLink  `json:"question,omitempty" doc:"the e-mail that it answers, if that was sent from a conversation which is now closed or merged"`
}

// SideConversation is an e-mail thread with a third party.
type SideConversation struct {
	ID      uint32   `json:"id"`
	Subject string   `json:"subject" class:"text"`
	To      []string `json:"to" class:"contact" doc:"with cc: the recipients of a reply to all"`
	Cc      []string `json:"cc,omitempty" class:"contact"`
	State   string   `json:"state" class:"plain" enum:"waiting,answered,failed"`
	At      int64    `json:"at" doc:"of its last message"`
}
