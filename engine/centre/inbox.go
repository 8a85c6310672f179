package centre

import (
	"cmp"
	"encoding/base64"
	"net/url"
	"slices"
	"strings"
	"time"

	"parley/engine/id"
	"parley/engine/locale"
	"parley/engine/redact"
)

// maxClose is the longest time that a resolved conversation stays open (F23).
const maxClose = 28 * day

// Distances between the launcher and the edges of the window, in pixels.
const (
	DefaultGap = 24
	maxGap     = 300
)

// defaultClose is how long a resolved conversation stays open, by its style.
var defaultClose = []int64{Style_LIVE: 0, Style_LIVE_RETURN: 2 * hour, Style_MESSAGING: 4 * day}

// Inboxes lists the settings of an inbox.
var Inboxes = Object{Kind: "inbox", ID: id.Inbox, Type: "InboxConfig", Doc: "InboxConfig is an entry point as an administrator sees it.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Section: "look", Label: "Inbox name",
		Doc: "Shown to agents. Without a public name, also in the header of the chat.", TakesEffect: atOnce},
	{Name: "public_name", Type: Text, Since: 5, Max: maxName, Valid: notBlank, None: "the centre’s name",
		Section: "look", Label: "Public name", Doc: "The brand that customers see in the chat, automatic messages and e-mail.", TakesEffect: atOnce},
	{Name: "style", Type: Choice, Must: true, Words: []Word{
		{"live", "Live chat", "Closes as soon as it is resolved"},
		{"live_return", "Live chat with reopen window", "The customer can return to the same agent for a while"},
		{"messaging", "Messaging", "Continues over days, and replies may take time"},
	}, Section: "work", Label: "Conversation type", Doc: "Whether customers can reopen a resolved conversation, and for how long.", TakesEffect: nextConversation},
	{Name: "queue", Type: Reference, Refers: id.Queue, Must: true, Section: "work", Label: "Queue", Doc: "Where new conversations of this inbox go.", TakesEffect: nextConversation},
	{Name: "bot", Type: Reference, Since: 4, Refers: id.Bot, None: "none",
		Section: "work", Label: "Bot", Doc: "Answers new chats first, then hands them to the queue. It gets no tickets.", TakesEffect: nextConversation},
	{Name: "handover_text", Type: Text, Since: 4, Max: maxGreeting, None: "built-in text", Valid: automaticText,
		Section: "work", Label: "Handover message", Hint: "Tells customers in messaging channels that an agent is taking over from the bot.", Doc: "Tells customers in messaging channels that an agent is taking over from the bot. It can have variables and a version for each language. The built-in text is English if the channel does not name the customer’s language, as with WhatsApp.", TakesEffect: atOnce},
	{Name: "pull_only", Type: Flag, Since: 3,
		Section: "work", Label: "Manual assignment for this inbox", Doc: "Conversations are not offered. Agents pick them from the list.", TakesEffect: nextConversation},
	{Name: "archived", Type: Flag, Since: 7,
		Section: "work", Label: "Archive inbox", TakesEffect: atOnce,
		Hint: "Remove the chat from your sites and keep its past conversations.",
		Doc: "No new conversations start. The chat appears on your sites only for customers who can still write in " +
			"a conversation or have an unread answer. " +
			"The inbox must have no open conversations, no incoming e-mail and no messaging channel."},
	{Name: "anonymous", Type: Flag,
		Section: "form", Label: "Allow anonymous chats", Hint: "Customers can start without giving their name and e-mail address.", Doc: "Customers can start without giving their name and e-mail address. When off, both are required, so that a reply can reach them.", TakesEffect: atOnce},
	{Name: "verified_only", Type: Flag, Since: 3,
		Section: "privacy", Label: "Require authentication", Doc: "Only visitors whom your site has signed in with a token can chat.", TakesEffect: nextLoad},
	{Name: "issuer", Type: Text, Since: 3, Max: 300, Valid: notBlank, None: "none",
		Section: "privacy", Label: "Token issuer", Doc: "Only tokens with this value in the claim iss are accepted.", TakesEffect: nextLoad},
	{Name: "remember_on_site", Type: Flag, Since: 6,
		Section: "privacy", Label: "Remember visitors on your site",
		Hint: "Safari otherwise forgets anonymous visitors. Your site’s scripts can read what is stored.",
		Doc: "Your site stores the key to an anonymous visitor’s conversations, so that Safari keeps them when it is quit. " +
			"In a private window it also stores what a customer has not sent yet. Every script on your site can read both.",
		TakesEffect: nextLoad},
	{Name: "peek", Type: Flag,
		Section: "privacy", Label: "Typing preview", Hint: "Agents see messages while customers type them. Not allowed in every country.", Doc: "Agents see a customer’s text before it is sent, and the form says so. Not every country allows this.", TakesEffect: nextLoad},
	{Name: "rating", Type: Flag,
		Section: "form", Label: "Satisfaction rating (CSAT)", Hint: "Ask for a rating in the chat when the conversation ends.", Doc: "The chat asks customers once for a rating, with three faces and an optional comment, if an agent has replied.", TakesEffect: nextResolved},
	{Name: "rating_by_email", Type: Flag, Since: 6,
		Section: "form", Label: "Ask for ratings by e-mail", TakesEffect: nextResolved,
		Hint: "Resolved tickets get an e-mail with three faces. Needs the server’s public URL.",
		Doc:  "The customer of a resolved ticket gets an e-mail with three faces, if an agent has replied. Its links need the public URL of the server."},
	{Name: "rating_delay_ms", Type: Length, Since: 6, Min: second, Max: maxRatingDelay, Immediate: true, Default: defaultRatingDelay,
		Section: "form", Label: "Send the rating e-mail after", Unit: "h", TakesEffect: nextResolved,
		Doc: "Counts from when the ticket is resolved. Reopening it cancels the e-mail."},
	{Name: "rating_in_messengers", Type: Flag, Since: 6,
		Section: "form", Label: "Ask for ratings in messaging channels", TakesEffect: nextResolved,
		Doc: "WhatsApp and connectors get three buttons if the reply window is still open."},
	{Name: "rating_text", Type: Text, Since: 6, Max: maxGreeting, Valid: automaticText, None: "built-in text",
		Section: "form", Label: "Rating question", TakesEffect: nextResolved,
		Hint: "Shown above the three buttons in messaging channels.",
		Doc:  "Shown above the three buttons in messaging channels. It can have variables and a version for each language."},
	{Name: "rating_interval_ms", Type: Length, Since: 6, Min: second, Max: 365 * day, CanBeOff: true, Default: defaultRatingInterval,
		Section: "form", Label: "Time between rating requests", Unit: "h", TakesEffect: atOnce,
		Hint: "A customer is asked at most once in this time.",
		Doc:  "A customer is asked at most once in this time by e-mail or in a messaging channel. Requests of other inboxes count too."},
	{Name: "rating_interval_in_chat", Type: Flag, Since: 6,
		Section: "form", Label: "Limit rating requests in the chat too", TakesEffect: nextConversation,
		Doc: "The time between rating requests also applies to the chat, which otherwise always asks."},
	{Name: "greeting", Type: Text, Max: maxGreeting, None: "none",
		Section: "look", Label: "Greeting", Hint: "Sent when a conversation starts, unless its queue has a greeting.", Doc: "Sent once when a conversation starts, unless its queue has a greeting. It can have variables and a version for each language.", TakesEffect: nextConversation},
	{Name: "origins", Type: List, Max: 100, Valid: origin, None: "any site",
		Section: "privacy", Label: "Allowed sites", Doc: "Sites that can embed the chat, such as https://shop.example, without a path.", TakesEffect: nextLoad},
	{Name: "visitor_starts", Type: Number, Since: 3, Min: 1, Max: 10_000, Default: 20,
		Section: "privacy", Label: "New conversations per browser", Unit: "per hour", Doc: "The most that one browser can start, half of them at once.", TakesEffect: atOnce},
	{Name: "address_starts", Type: Number, Since: 3, Min: 1, Max: 10_000, Default: 20,
		Section: "privacy", Label: "New conversations per IP address", Unit: "per minute", Hint: "A whole office or school may share one address.", Doc: "The most conversations that can start from one IP address. A whole office or school may share one address.", TakesEffect: atOnce},
	{Name: "inbox_starts", Type: Number, Since: 3, Min: 1, Max: 10_000, None: "no limit",
		Section: "privacy", Label: "New conversations per inbox", Unit: "per minute", Doc: "The most that can start in this inbox, on each server of the cluster.", TakesEffect: atOnce},
	{Name: "retention_days", Type: Number, Since: 3, Min: 1, Max: 36_500, None: "forever",
		Section: "privacy", Label: "Retention period", Unit: "days", Hint: "Closed conversations are erased permanently after this time.", Doc: "Closed conversations are erased permanently this long after they ended, and a customer with the last of them. Reports keep their metrics.", TakesEffect: "within an hour, also for older conversations"},
	{Name: "redact", Type: List, Since: 4, Max: 2, Unique: true, Valid: redact.ValidKind, None: "none",
		Section: "privacy", Label: "Numbers to mask", Hint: "Hide card numbers and IBANs in messages, except for the last four characters.", Doc: "Numbers that are masked before a text is stored, except for their last four characters: card for payment cards, iban for bank accounts.", TakesEffect: nextMessage},
	{Name: "redact_patterns", Type: List, Since: 4, Max: redact.MaxPatterns, Each: redact.MaxPatternLength, Unique: true, Valid: redact.ValidPattern, None: "none",
		Section: "privacy", Label: "Patterns to mask", Hint: "Text that matches these regular expressions (RE2) is masked before it is stored.", Doc: "Regular expressions (RE2) whose matches are masked before a text is stored. A pattern must not match the empty text, and cannot look ahead or behind.", TakesEffect: nextMessage},
	{Name: "mail_originals", Type: Choice, Since: 4, Words: []Word{
		{"always", "Always", "Also with the numbers that are masked in the message"},
		{"unless_masked", "Unless something was masked", "Other e-mails keep their original"},
		{"never", "Never", "Only text and attachments are stored"},
	}, None: "unless_masked", Section: "privacy", Label: "Keep original e-mails", Doc: "Also store each e-mail as it arrived. Originals are never masked.", TakesEffect: nextMail},
	{Name: "close_after_ms", Type: Length, Min: second, Max: maxClose, Immediate: true, ByStyle: defaultClose,
		Section: "work", Label: "Reopen window", Unit: "h", Hint: "How long customers can reopen a resolved conversation by replying.", Doc: "How long a resolved conversation of the inbox’s own type stays open. Until then, the customer can continue with the same agent.", TakesEffect: nextResolved},
	{Name: "close_live_ms", Type: Length, Since: 4, Min: second, Max: maxClose, Immediate: true, None: "immediately",
		Section: "work", Label: "Reopen window for live chats", Unit: "h", Doc: "Applies to topics with the type “Live chat”.", TakesEffect: nextResolved},
	{Name: "close_live_return_ms", Type: Length, Since: 4, Min: second, Max: maxClose, Immediate: true, Default: defaultClose[Style_LIVE_RETURN],
		Section: "work", Label: "Reopen window for reopenable live chats", Unit: "h", Doc: "Applies to topics with the type “Live chat with reopen window”.", TakesEffect: nextResolved},
	{Name: "close_messaging_ms", Type: Length, Since: 4, Min: second, Max: maxClose, Immediate: true, Default: defaultClose[Style_MESSAGING],
		Section: "work", Label: "Reopen window for messaging and tickets", Unit: "h", Doc: "Applies to tickets, and to topics with the type “Messaging”.", TakesEffect: nextResolved},
	{Name: "brand", Type: Text, Max: 7, Valid: colour, None: "built-in",
		Section: "look", Label: "Brand colour", Doc: "The chat’s colour, as #rrggbb. Text on it is white or dark, by contrast.", TakesEffect: atOnce},
	{Name: "logo", Type: Text, Since: 3, Max: 16_000, Valid: picture, None: "built-in",
		Section: "look", Label: "Logo", Hint: "Shown at the top of the chat until an agent joins.", Doc: "Shown at the top of the chat until an agent joins: a PNG, JPEG or WebP image as a data: URL.", TakesEffect: atOnce},
	{Name: "notice", Type: Text, Since: 3, Max: 300, Valid: notBlank, None: "none",
		Section: "look", Label: "Notice", Doc: "A banner in the chat, such as “We are closed on 24 December”.", TakesEffect: atOnce},
	{Name: "links", Type: List, Since: 3, Max: 5, Each: 300, Valid: namedLink, None: "none",
		Section: "look", Label: "Links", Doc: "Shown below the notice, each as text and URL: “Returns https://shop.example/returns”.", TakesEffect: atOnce},
	{Name: "side", Type: Choice, Since: 3, Words: []Word{{"right", "Right", "At the right side of the window"}, {"left", "Left", "At the left side"}}, None: "right",
		Section: "look", Label: "Widget position", Doc: "The side on which the chat appears, unless the page overrides it.", TakesEffect: nextPage},
	{Name: "gap_side", Type: Number, Since: 3, Min: 1, Max: maxGap, Default: DefaultGap,
		Section: "look", Label: "Side spacing", Unit: "px", Doc: "The distance from the chat button to the side of the window.", TakesEffect: nextPage},
	{Name: "gap_below", Type: Number, Since: 3, Min: 1, Max: maxGap, Default: DefaultGap,
		Section: "look", Label: "Bottom spacing", Unit: "px", Doc: "The distance from the chat button to the bottom of the window.", TakesEffect: nextPage},
	{Name: "proactive", Type: Text, Since: 2, Max: 300, Valid: notBlank, None: "none",
		Section: "proactive", Label: "Proactive message", Hint: "Shown above the chat button until the visitor answers or dismisses it.", Doc: "Shown above the chat button to visitors without an open conversation, until they answer or dismiss it. A conversation starts only when they answer.", TakesEffect: nextPage},
	{Name: "proactive_pages", Type: List, Max: 50, Each: 300, None: "every page",
		Section: "proactive", Label: "Show on pages", Doc: "URLs that show the message. Use * as a wildcard, as in /tents*.", TakesEffect: nextPage},
	{Name: "proactive_after_ms", Type: Length, Min: second, Max: 10 * minute, None: "immediately",
		Section: "proactive", Label: "Show after", Unit: "s", Doc: "Time on the page before the message appears.", TakesEffect: nextPage},
	{Name: "proactive_agent", Type: Reference, Refers: id.Agent, None: "the centre", Section: "proactive", Label: "Show as sent by", Doc: "The agent who appears as the sender of the message.", TakesEffect: nextPage},
	{Name: "form", Type: List, Since: 3, Max: maxFields, Unique: true, None: "name and email",
		Section: "form", Label: "Pre-chat form fields", Hint: "What customers are asked before the chat.", Doc: "What customers are asked before the chat, in this order: name, email, and keys of attributes. Their answers are not verified.", TakesEffect: atOnce},
	{Name: "form_required", Type: List, Since: 3, Max: maxFields, Unique: true, None: "none",
		Section: "form", Label: "Required pre-chat fields", Hint: "Customers must fill these in to start a chat.", Doc: "The fields that customers must fill in to start a chat, if the inbox has a list of fields.", TakesEffect: atOnce},
	{Name: "no_form", Type: Flag, Since: 4,
		Section: "form", Label: "Skip the pre-chat form", Hint: "Customers can start typing without filling in any fields.", Doc: "The list of fields does not apply. Without topics and consent, the chat opens in the message field and shows the greeting as a message.", TakesEffect: atOnce},
	{Name: "ticket_form", Type: List, Since: 3, Max: maxFields, Unique: true, None: "email, subject and text",
		Section: "form", Label: "Ticket form fields", Hint: "What customers are asked when they leave a ticket.", Doc: "What customers are asked for a ticket, which is answered by e-mail, in this order: name, email, subject, text, and keys of attributes. E-mail address and text are always asked for.", TakesEffect: atOnce},
	{Name: "ticket_required", Type: List, Since: 3, Max: maxFields, Unique: true, None: "none",
		Section: "form", Label: "Required ticket fields", Hint: "Customers must fill these in to leave a ticket.", Doc: "The fields that customers must fill in to leave a ticket, if the inbox has a list of them.", TakesEffect: atOnce},
	{Name: "name_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Name field label", Doc: "Replaces “Name” in the form, in every language.", TakesEffect: atOnce},
	{Name: "email_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "E-mail field label", Doc: "Replaces “E-mail” in the form, in every language.", TakesEffect: atOnce},
	{Name: "subject_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Subject field label", Doc: "Replaces “Subject” in the form, in every language.", TakesEffect: atOnce},
	{Name: "topic_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Topic field label", Doc: "Replaces “What is it about?” in the form, in every language.", TakesEffect: atOnce},
	{Name: "text_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Message field label", Doc: "Replaces “How can we help?” in the form, in every language.", TakesEffect: atOnce},
	{Name: "topics", Type: Topics, Since: 3, Max: maxTopics, None: "none",
		Section: "form", Label: "Topics", Hint: "Customers choose a topic, which decides their queue.", Doc: "Customers choose a topic before the chat. It decides their queue, and can set the conversation type and priority.", TakesEffect: atOnce},
	{Name: "consent", Type: Text, Since: 3, Max: 1_000, Valid: notBlank, None: "not asked for",
		Section: "form", Label: "Consent text", Hint: "Customers must agree to this before they chat.", Doc: "Customers must agree to this before they chat, for example to the processing of their data. The conversation records the text and the time.", TakesEffect: atOnce},
	{Name: "consent_link", Type: Text, Since: 3, Max: maxLink, Valid: link, None: "none",
		Section: "form", Label: "Privacy policy link", Doc: "The URL of the page that explains the consent.", TakesEffect: atOnce},
	{Name: "ask_email", Type: Flag, Since: 3,
		Section: "form", Label: "Ask for e-mail in the chat", Doc: "Ask customers without an e-mail address for one after their first message.", TakesEffect: nextConversation},
	{Name: "articles", Type: Flag, Since: 3,
		Section: "form", Label: "Suggest articles first", Hint: "Suggest help articles before the customer reaches an agent.", Doc: "Customers see articles that may answer their first question. They can continue to an agent at any time.", TakesEffect: atOnce},
	{Name: "language", Type: Text, Since: 6, Max: 35, Valid: locale.Valid, None: "that of most articles",
		Section: "form", Label: "Fallback language", TakesEffect: atOnce,
		Doc: "Customers whose language has no articles get those in this language."},
	{Name: "mail_unread_off", Type: Flag, Since: 3,
		Section: "mail", Label: "Do not e-mail unread replies", Doc: "Customers who have left the chat get no e-mail with unread replies.", TakesEffect: nextMail},
	{Name: "mail_after_ms", Type: Length, Since: 3, Min: 10 * second, Max: day, Default: 2 * minute,
		Section: "mail", Label: "E-mail unread replies after", Unit: "min", Doc: "How long to wait after the customer has left the chat.", TakesEffect: nextMail},
	{Name: "mail_every_ms", Type: Length, Since: 3, Min: minute, Max: day, Default: 15 * minute,
		Section: "mail", Label: "Time between e-mails", Unit: "min", Doc: "The minimum time between two e-mails with unread replies to one customer.", TakesEffect: nextMail},
	{Name: "mail_messages", Type: Number, Since: 3, Min: 1, Max: 50, Default: 10,
		Section: "mail", Label: "Messages per e-mail", Doc: "The most unread replies in one e-mail. The rest follow in the next.", TakesEffect: nextMail},
	{Name: "mail_text", Type: Text, Since: 3, Max: 5_000, Valid: hasMessages, None: "built-in text",
		Section: "mail", Label: "E-mail template", TakesEffect: nextMail,
		Hint: "Parts in braces are filled in. Without a template, tickets get only reply and signature.",
		Doc: "Text of every e-mail of this inbox. The parts in braces are filled in, in the customer’s language: " +
			"{hello}, {intro}, {messages}, {link}, {answer}, {signature}."},
	{Name: "mail_signature", Type: Text, Since: 3, Max: 2_000, Valid: notBlank, None: "none",
		Section: "mail", Label: "E-mail signature", Doc: "Added below every e-mail, such as your company’s name and address.", TakesEffect: nextMail},
	{Name: "mail_page", Type: Text, Since: 3, Max: maxLink, Valid: link, None: "the page where the conversation began",
		Section: "mail", Label: "Chat link in e-mails", Doc: "The page where customers continue the conversation from an e-mail.", TakesEffect: nextMail},
	{Name: "forward_domains", Type: List, Since: 6, Max: 50, Each: 253, Unique: true, Valid: mailDomain, None: "any domain",
		Section: "mail", Label: "Allowed domains for third parties", TakesEffect: nextMail,
		Hint: "Limits side conversations, CC and BCC. For example: carrier.example",
		Doc:  "Side conversations, and people whom agents add in CC or BCC, are limited to these domains and their subdomains, such as carrier.example."},
	{Name: "forward_recipients_per_hour", Type: Number, Since: 6, Min: 1, Max: 100_000, Default: defaultForwardRecipients,
		Section: "mail", Label: "Third-party recipients per agent", Unit: "per hour", TakesEffect: atOnce,
		Hint: "Counts each recipient of side conversations, and people added in CC or BCC.",
		Doc:  "The most recipients of side conversations, and people added in CC or BCC, for one agent or API key on each server of the cluster."},
	{Name: "form_senders", Type: List, Since: 4, Max: 50, Each: 254, Valid: Address, None: "none",
		Section: "mail", Label: "Contact form senders", Hint: "For e-mails from these addresses, the customer is the Reply-To address.", Doc: "Addresses from which forms send e-mails for customers. The customer of such an e-mail is the address in Reply-To. Senders at the inbox’s own domain need no entry.", TakesEffect: nextMail},
}}

// colour reports whether s has the form #rrggbb.
func colour(s string) bool {
	return len(s) == 7 && s[0] == '#' && strings.Trim(s[1:], "0123456789abcdefABCDEF") == ""
}

// picture reports whether s is a data: address of an image that cannot run scripts.
func picture(s string) bool {
	kind, data, _ := strings.Cut(s, ";base64,")
	_, err := base64.StdEncoding.DecodeString(data)
	return slices.Contains([]string{"data:image/png", "data:image/jpeg", "data:image/webp"}, kind) && data != "" && err == nil
}

// hasMessages reports whether the text of e-mails has a place for the messages.
func hasMessages(s string) bool { return strings.Contains(s, "{messages}") }

// namedLink reports whether s consists of a text and an address.
func namedLink(s string) bool {
	text, address := Link(s)
	return text != "" && link(address)
}

// Link splits an entry of an inbox's links into its text and its address.
func Link(s string) (text, address string) {
	i := strings.LastIndexByte(s, ' ')
	return strings.TrimSpace(s[:max(i, 0)]), s[i+1:]
}

// origin reports whether s has the form of an Origin header: scheme, host and port in lower case, and nothing else.
func origin(s string) bool {
	u, err := url.Parse(s)
	return err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" && u.Scheme+"://"+u.Host == s && strings.ToLower(s) == s
}

func notBlank(s string) bool { return strings.TrimSpace(s) != "" }

// MailAfter returns how long after a customer has left unread replies are sent by e-mail (F52).
func (i *Inbox) MailAfter() time.Duration { return or(i.GetMailAfterMs(), 2*minute) }

// MailEvery returns the shortest time between two e-mails with unread replies.
func (i *Inbox) MailEvery() time.Duration { return or(i.GetMailEveryMs(), 15*minute) }

// MostMailed returns how many messages an e-mail with unread replies has at most.
func (i *Inbox) MostMailed() int { return cmp.Or(int(i.GetMailMessages()), 10) }

// CloseAfter returns the time after which a resolved conversation of a style is closed (F23, T17). Each style has its own time. For the
// inbox's own style, close_after_ms comes first.
func (i *Inbox) CloseAfter(style Style) time.Duration {
	var ms int64
	switch style {
	case Style_LIVE:
		ms = i.GetCloseLiveMs()
	case Style_LIVE_RETURN:
		ms = cmp.Or(i.GetCloseLiveReturnMs(), defaultClose[style])
	case Style_MESSAGING:
		ms = cmp.Or(i.GetCloseMessagingMs(), defaultClose[style])
	}
	if style == i.GetStyle() {
		ms = cmp.Or(i.GetCloseAfterMs(), ms)
	}
	return or(min(ms, maxClose), 0) // Immediately is negative
}

// Retention returns how long conversations are kept after their end. 0 means for ever.
func (i *Inbox) Retention() time.Duration {
	return time.Duration(i.GetRetentionDays()) * 24 * time.Hour
}

// ServesCustomers reports whether real customers can start conversations in the inbox.
func (i *Inbox) ServesCustomers() bool {
	return i != nil && !i.Archived && !id.FromBytes(i.Id).OfLoadTest()
}

// HasLoadTest reports whether a load test runs in the inbox. All its customers have the address of the generator, so no
// limit for an address applies to them.
func (i *Inbox) HasLoadTest() bool {
	return i != nil && !i.Archived && id.FromBytes(i.Id).OfLoadTest()
}
