package webpush

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// maxText is the maximum number of characters of a message that a notification contains. The worker removes the marks of its formatting, and
// shows fewer.
const maxText = 400

// recordSize is the length of every encrypted notification. RFC 8030 allows 4,096 bytes, but Mozilla's service passes notifications for
// Firefox on Android on to another service in Base64, and refuses those above about 2,600 bytes.
const recordSize = 2560

// maxPayload is what remains of a record after its header (86 bytes), the delimiter of the padding and the authentication tag.
const maxPayload = recordSize - 86 - 1 - 16

// messageLife is how long the push service keeps the notification of a message for a browser that cannot be reached.
const messageLife = maxAway

// notification is the content that is sent to a browser, and the time until which it is useful.
type notification struct {
	offer bool // false: a message of a customer
	topic id.ID
	until time.Time // not useful after this time
	body  []byte
}

// payload is read by the service worker of the pages (web/console/sw.js). Fields may only be added, because a worker may
// be older than the server. The tag is the same as in the notification that an open page shows, so that the browser shows only
// one of them.
//
// Title and Body are in English. A worker that has translations for its console replaces them, using Queue, Unnamed and By.
type payload struct {
	Tag     string `json:"tag"`
	Title   string `json:"title"`
	Body    string `json:"body"`
	URL     string `json:"url"`               // opened when the notification is pressed
	Accept  string `json:"accept,omitempty"`  // opened by the button
	Lasts   int64  `json:"lasts,omitempty"`   // milliseconds until it is of no use; relative, because the browser's clock may be wrong
	Queue   string `json:"queue,omitempty"`   // of an offer; see sourceOf
	Unnamed bool   `json:"unnamed,omitempty"` // the customer has given no name
	By      string `json:"by,omitempty"`      // who mentioned the agent
	Reason  string `json:"reason,omitempty"`  // as in protocol.Mention
}

func ofOffer(o *offer, queue, name, last string, now time.Time) *notification {
	tag := protocol.FormatOffer(o.r)
	left := o.until.Sub(now)
	return made(notification{offer: true, topic: o.r, until: o.until}, payload{
		Tag: tag, Title: fmt.Sprintf("Offer from %s, %d s", queue, int(left.Round(time.Second)/time.Second)), Body: named(name) + ": " + short(last),
		URL: "/work", Accept: "/work?accept=" + tag, Lasts: left.Milliseconds(), Queue: queue, Unnamed: name == "",
	})
}

func ofMessage(c id.ID, number uint64, name, last string, now time.Time) *notification {
	return made(notification{topic: c, until: now.Add(messageLife)}, payload{
		Tag: id.Format(id.Conversation, c), Title: named(name), Body: short(last), URL: fmt.Sprintf("/c/%d", number), Unnamed: name == "",
	})
}

// ofMention returns the notification of a mention. It does not contain the text of the note.
func ofMention(m *agt.Mention, by string, now time.Time) *notification {
	c := id.FromBytes(m.Conversation)
	title := by + " mentioned you"
	switch m.Reason {
	case conversation.ReasonSideReply:
		title = "New answer in a side conversation"
	case conversation.ReasonSideFailed:
		title = "An e-mail in a side conversation was not delivered"
	case conversation.ReasonMerged:
		title = "A conversation was merged into yours"
	}
	return made(notification{topic: c, until: now.Add(messageLife)}, payload{
		Tag: id.Format(id.Conversation, c), Title: title, Body: fmt.Sprintf("#%d", m.Number), By: by,
		URL: fmt.Sprintf("/c/%d?seq=%d", m.Number, m.Seq), Reason: m.Reason,
	})
}

// made encodes the payload. It shortens the longest text until the payload fits into a record, because a character takes up to six bytes.
func made(n notification, p payload) *notification {
	for {
		n.body, _ = json.Marshal(p) // cannot fail for strings and numbers
		if len(n.body) <= maxPayload {
			return &n
		}
		longest := slices.MaxFunc([]*string{&p.Body, &p.Title, &p.Queue, &p.By}, func(a, b *string) int { return cmp.Compare(len(*a), len(*b)) })
		runes := []rune(*longest)
		*longest = string(runes[:len(runes)*9/10])
	}
}

// unnamed is shown for a customer without a name. The worker recognises and translates it.
const unnamed = "Anonymous"

func named(name string) string {
	if name == "" {
		return unnamed
	}
	return name
}

// short returns the beginning of a text without line breaks.
func short(text string) string {
	runes := []rune(strings.Join(strings.Fields(text), " "))
	return string(runes[:min(len(runes), maxText)])
}

// sourceOf returns where an offer comes from: its queue, behind its inbox if the centre has several.
func sourceOf(v *conv.View, c *centre.Config) string {
	queue := c.Queue(id.FromBytes(v.Queue)).GetName()
	if inbox := c.Inbox(id.FromBytes(v.Inbox)); inbox != nil && c.HasSeveralInboxes() {
		return inbox.Name + " · " + queue
	}
	return queue
}
