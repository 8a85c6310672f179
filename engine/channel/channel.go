// Package channel declares the ways in which customers write, and what each of them can do. Rules ask for a capability, never for a
// particular channel, so that a new channel is a new entry here.
package channel

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/msg/conv"
)

// Channel is a way in which customers write. A conversation has the channel of its first message. Later messages may come by another one.
type Channel struct {
	ID conv.Channel
	// Via is the name of the channel in messages (conv.Post.Via).
	Via string

	// Live is set if the customer waits for the answer. Otherwise a conversation begins as a ticket.
	Live bool
	// Form is set if the customer fills in the inbox's form before a conversation begins.
	Form bool
	// SignIn is set if the site can sign who the customer is. An inbox for verified customers requires this only of such channels.
	SignIn bool
	// Parallel is set if a customer may begin a conversation while another one is open in the same inbox.
	Parallel bool
	// ProvesAddress is set if a message shows that the customer has the e-mail address of its conversation, unless the sender is in doubt.
	ProvesAddress bool
	// Messaging is set if the customer writes in another service, to which a centre.Connector links the inbox. Via is then its kind.
	Messaging bool
	// FileTypes are the media types and the extensions of the files that a reply can have; none = all.
	FileTypes []string
}

// Takes reports whether a reply can have a file.
func (c *Channel) Takes(name, mediaType string) bool {
	mediaType, _, _ = strings.Cut(mediaType, ";")
	return c.FileTypes == nil || slices.ContainsFunc(c.FileTypes, func(t string) bool {
		return t == mediaType || t[0] == '.' && strings.HasSuffix(strings.ToLower(name), t)
	})
}

// The channels. They must not be changed.
var (
	Web   = &Channel{ID: conv.Channel_WEB, Live: true, Form: true, SignIn: true}
	Email = &Channel{ID: conv.Channel_EMAIL, Via: "email", Parallel: true, ProvesAddress: true}
	API   = &Channel{ID: conv.Channel_API, Via: "api", Live: true, Messaging: true}

	WhatsApp = &Channel{ID: conv.Channel_WHATSAPP, Via: "whatsapp", Live: true, Messaging: true, FileTypes: whatsAppFiles}
)

var whatsAppFiles = strings.Fields(`image/jpeg image/png image/webp video/mp4 video/3gpp audio/aac audio/amr audio/mpeg audio/mp4 audio/x-m4a audio/ogg
	.pdf .txt .csv .doc .docx .xls .xlsx .ppt .pptx`)

var all = []*Channel{Web, Email, API, WhatsApp}

// Of returns the channel of a message by its field Via.
func Of(via string) *Channel {
	for _, c := range all {
		if c.Via == via {
			return c
		}
	}
	return Web
}

// SignsIn reports whether the site can have signed who has begun a conversation in a channel. A conversation from before cluster version 4
// has no channel, and counts as a chat.
func SignsIn(of conv.Channel) bool { return Of(Name(of)).SignIn }

// Name returns the word for the channel of a conversation in the protocol and in rules, or "" if it is not known.
func Name(of conv.Channel) string {
	for _, c := range all {
		if c.ID == of {
			return cmp.Or(c.Via, "web")
		}
	}
	return ""
}
