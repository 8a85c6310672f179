package centre

import (
	"cmp"
	"encoding/base64"
	"net/url"
	"slices"
	"strings"
	"time"

	"parley/engine/id"
	"parley/engine/redact"
	"parley/engine/template"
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
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Section: "look", Label: "Name", Doc: "Name of the inbox. The chat shows it below the centre’s name.", TakesEffect: atOnce},
	{Name: "public_name", Type: Text, Since: 5, Max: maxName, None: "the centre’s name",
		Section: "look", Label: "Public name", Doc: "The name that customers of this inbox read in the chat, in automatic messages and in e-mail.", TakesEffect: atOnce},
	{Name: "style", Type: Choice, Must: true, Words: []Word{
		{"live", "Live", "Closes at once when it is resolved"},
		{"live_return", "Live, with return", "Open to the same agent for a while"},
		{"messaging", "Messaging", "Goes on for days, answers may take time"},
	}, Section: "work", Label: "Style", Doc: "How long a conversation lives once it is resolved.", TakesEffect: nextConversation},
	{Name: "queue", Type: Reference, Refers: id.Queue, Must: true, Section: "work", Label: "Queue", Doc: "Queue in which the conversations of this inbox wait.", TakesEffect: nextConversation},
	{Name: "bot", Type: Reference, Since: 4, Refers: id.Bot, None: "none",
		Section: "work", Label: "Bot", Doc: "Answers new conversations first, and hands them over to the queue. It gets no tickets.", TakesEffect: nextConversation},
	{Name: "handover_text", Type: Text, Since: 4, Max: maxGreeting, None: "built-in sentence", Valid: func(s string) bool { return notBlank(s) && template.Unknown(s) == "" },
		Section: "work", Label: "Handover message", Doc: "Tells a customer in a messaging channel that a person takes over from the bot. It can have variables and a version for each language. The built-in sentence is English if the channel does not name the customer’s language, as with WhatsApp.", TakesEffect: atOnce},
	{Name: "pull_only", Type: Flag, Since: 3,
		Section: "work", Label: "Only picking by hand", Doc: "Conversations of this inbox are offered to nobody: they wait unassigned until an agent picks them.", TakesEffect: nextConversation},
	{Name: "anonymous", Type: Flag,
		Section: "form", Label: "May begin without name and e-mail", Doc: "Customers may begin without giving their name and e-mail address. Otherwise both are asked for, so that an answer can reach them.", TakesEffect: atOnce},
	{Name: "verified_only", Type: Flag, Since: 3,
		Section: "privacy", Label: "Only signed-in customers", Doc: "Only customers whom the site has signed in with a token can use the chat. Everybody else is refused.", TakesEffect: nextLoad},
	{Name: "issuer", Type: Text, Since: 3, Max: 300, Valid: notBlank, None: "none",
		Section: "privacy", Label: "Issuer of the tokens", Doc: "Tokens of the site are accepted only if this is their claim iss.", TakesEffect: nextLoad},
	{Name: "peek", Type: Flag,
		Section: "privacy", Label: "Agents see what is being typed", Doc: "Agents see a customer’s text before it is sent; the form says so. Not every country allows it.", TakesEffect: nextLoad},
	{Name: "rating", Type: Flag,
		Section: "form", Label: "Ask for a rating at the end", Doc: "Customers are asked once how it was, with three faces and room for a word, if an agent has answered.", TakesEffect: nextResolved},
	{Name: "greeting", Type: Text, Max: maxGreeting, None: "none",
		Section: "look", Label: "Greeting", Doc: "Sent once, as soon as the conversation begins, unless the queue has a greeting. It can have variables and a version for each language.", TakesEffect: nextConversation},
	{Name: "origins", Type: List, Max: 100, Valid: origin, None: "any site",
		Section: "privacy", Label: "Sites that may show the chat", Doc: "Sites that may embed the chat: addresses such as https://shop.example, without a path.", TakesEffect: nextLoad},
	{Name: "visitor_starts", Type: Number, Since: 3, Min: 1, Max: 10_000, Default: 20,
		Section: "privacy", Label: "New conversations of a browser", Unit: "an hour", Doc: "How many conversations one browser can begin, half of them at once.", TakesEffect: atOnce},
	{Name: "address_starts", Type: Number, Since: 3, Min: 1, Max: 10_000, Default: 20,
		Section: "privacy", Label: "New conversations of a network address", Unit: "a minute", Doc: "How many conversations can begin from one network address. All people in an office or a school may have the same one.", TakesEffect: atOnce},
	{Name: "inbox_starts", Type: Number, Since: 3, Min: 1, Max: 10_000, None: "no limit",
		Section: "privacy", Label: "New conversations of all customers", Unit: "a minute", Doc: "How many conversations can begin in this inbox on each server of the cluster.", TakesEffect: atOnce},
	{Name: "retention_days", Type: Number, Since: 3, Min: 1, Max: 36_500, None: "for ever",
		Section: "privacy", Label: "Keep conversations for", Unit: "days", Doc: "Closed conversations are erased for good this long after they ended, and a customer with the last of them. Reports keep their figures.", TakesEffect: "within an hour, also for older conversations"},
	{Name: "redact", Type: List, Since: 4, Max: 2, Unique: true, Valid: redact.ValidKind, None: "none",
		Section: "privacy", Label: "Numbers to mask", Doc: "Numbers that are masked before a text is stored, except for their last four characters: card for payment cards, iban for bank accounts.", TakesEffect: nextMessage},
	{Name: "redact_patterns", Type: List, Since: 4, Max: redact.MaxPatterns, Each: redact.MaxPatternLength, Unique: true, Valid: redact.ValidPattern, None: "none",
		Section: "privacy", Label: "Patterns to mask", Doc: "Regular expressions (RE2) whose matches are masked before a text is stored. A pattern must not match the empty text, and cannot look ahead or behind.", TakesEffect: nextMessage},
	{Name: "mail_originals", Type: Choice, Since: 4, Words: []Word{
		{"always", "Always", "Also with the numbers that are masked in the message"},
		{"unless_masked", "Unless something was masked", "Other e-mails keep their original"},
		{"never", "Never", "Only text and attachments are stored"},
	}, None: "always", Section: "privacy", Label: "Keep the original of an e-mail", Doc: "Whether an e-mail is also stored as it arrived. Nothing is masked in an original.", TakesEffect: nextMail},
	{Name: "close_after_ms", Type: Length, Min: second, Max: maxClose, Immediate: true, ByStyle: defaultClose,
		Section: "work", Label: "From resolved to closed", Unit: "h", Doc: "How long a resolved conversation of the inbox’s own style stays open: until then the customer can write on to the same agent.", TakesEffect: nextResolved},
	{Name: "close_live_ms", Type: Length, Since: 4, Min: second, Max: maxClose, Immediate: true, None: "at once",
		Section: "work", Label: "Close live conversations after", Unit: "h", Doc: "How long a resolved conversation stays open if its topic has the style Live.", TakesEffect: nextResolved},
	{Name: "close_live_return_ms", Type: Length, Since: 4, Min: second, Max: maxClose, Immediate: true, Default: defaultClose[Style_LIVE_RETURN],
		Section: "work", Label: "Close live conversations with return after", Unit: "h", Doc: "How long a resolved conversation stays open if its topic has the style Live, with return.", TakesEffect: nextResolved},
	{Name: "close_messaging_ms", Type: Length, Since: 4, Min: second, Max: maxClose, Immediate: true, Default: defaultClose[Style_MESSAGING],
		Section: "work", Label: "Close messaging conversations and tickets after", Unit: "h", Doc: "How long a resolved conversation stays open if it is a ticket, or its topic has the style Messaging.", TakesEffect: nextResolved},
	{Name: "brand", Type: Text, Max: 7, Valid: colour, None: "parley’s own",
		Section: "look", Label: "Colour", Doc: "Colour of the chat, #rrggbb. White or dark text on it is chosen by contrast.", TakesEffect: atOnce},
	{Name: "logo", Type: Text, Since: 3, Max: 16_000, Valid: picture, None: "parley’s own",
		Section: "look", Label: "Logo", Doc: "Picture at the top of the chat while no agent is there: a PNG, JPEG or WebP as a data: address.", TakesEffect: atOnce},
	{Name: "notice", Type: Text, Since: 3, Max: 300, Valid: notBlank, None: "none",
		Section: "look", Label: "Notice", Doc: "Line below the top of the chat, such as “We are closed on 24 December”.", TakesEffect: atOnce},
	{Name: "links", Type: List, Since: 3, Max: 5, Each: 300, Valid: namedLink, None: "none",
		Section: "look", Label: "Links", Doc: "Links below the notice, each a text and an address, such as “Returns https://shop.example/returns”.", TakesEffect: atOnce},
	{Name: "side", Type: Choice, Since: 3, Words: []Word{{"right", "Right", "At the right side of the window"}, {"left", "Left", "At the left side"}}, None: "right",
		Section: "look", Label: "Side", Doc: "Side of the page on which the chat stands, unless the page sets another.", TakesEffect: nextPage},
	{Name: "gap_side", Type: Number, Since: 3, Min: 1, Max: maxGap, Default: DefaultGap,
		Section: "look", Label: "Distance from the side", Unit: "px", Doc: "Distance between the button of the chat and the side of the window.", TakesEffect: nextPage},
	{Name: "gap_below", Type: Number, Since: 3, Min: 1, Max: maxGap, Default: DefaultGap,
		Section: "look", Label: "Distance from the bottom", Unit: "px", Doc: "Distance between the button of the chat and the bottom of the window.", TakesEffect: nextPage},
	{Name: "proactive", Type: Text, Since: 2, Max: 300, Valid: notBlank, None: "nothing",
		Section: "proactive", Label: "Message", Doc: "Shown above the closed chat to visitors without an open conversation, until they answer or close it. A conversation begins only with their answer.", TakesEffect: nextPage},
	{Name: "proactive_pages", Type: List, Max: 50, Each: 300, None: "every page",
		Section: "proactive", Label: "Pages", Doc: "Addresses on which the message is shown; * stands for anything, as in /tents*.", TakesEffect: nextPage},
	{Name: "proactive_after_ms", Type: Length, Min: second, Max: 10 * minute, None: "at once",
		Section: "proactive", Label: "Show after", Unit: "s", Doc: "Time on the page before the message is shown.", TakesEffect: nextPage},
	{Name: "proactive_agent", Type: Reference, Refers: id.Agent, None: "the centre", Section: "proactive", Label: "Author", Doc: "The agent in whose name the message is shown.", TakesEffect: nextPage},
	{Name: "form", Type: List, Since: 3, Max: maxFields, Unique: true, None: "name and email",
		Section: "form", Label: "Fields", Doc: "What customers are asked before the chat, in this order: name, email, and keys of attributes. Their answers prove nothing.", TakesEffect: atOnce},
	{Name: "form_required", Type: List, Since: 3, Max: maxFields, Unique: true, None: "none",
		Section: "form", Label: "Required fields", Doc: "The fields without which no conversation begins, if the inbox has a list of fields.", TakesEffect: atOnce},
	{Name: "no_form", Type: Flag, Since: 4,
		Section: "form", Label: "Ask for no fields before the chat", Doc: "The list of fields does not apply. Without topics and consent, the chat opens in the message field and shows the greeting as a message.", TakesEffect: atOnce},
	{Name: "ticket_form", Type: List, Since: 3, Max: maxFields, Unique: true, None: "email, subject and text",
		Section: "form", Label: "Fields of a ticket", Doc: "What customers are asked for a ticket, which is answered by e-mail, in this order: name, email, subject, text, and keys of attributes. E-mail address and text are always asked for.", TakesEffect: atOnce},
	{Name: "ticket_required", Type: List, Since: 3, Max: maxFields, Unique: true, None: "none",
		Section: "form", Label: "Required fields of a ticket", Doc: "The fields without which no ticket can be left, if the inbox has a list of them.", TakesEffect: atOnce},
	{Name: "name_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Label of the name field", Doc: "Replaces “Name” in the form, in every language.", TakesEffect: atOnce},
	{Name: "email_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Label of the e-mail field", Doc: "Replaces “E-mail” in the form, in every language.", TakesEffect: atOnce},
	{Name: "subject_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Label of the subject field", Doc: "Replaces “Subject” in the form, in every language.", TakesEffect: atOnce},
	{Name: "topic_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Label of the topic field", Doc: "Replaces “What is it about?” in the form, in every language.", TakesEffect: atOnce},
	{Name: "text_label", Type: Text, Since: 4, Max: maxFieldLabel, Valid: notBlank, None: "the standard label",
		Section: "form", Label: "Label of the message field", Doc: "Replaces “How can we help?” in the form, in every language.", TakesEffect: atOnce},
	{Name: "topics", Type: Topics, Since: 3, Max: maxTopics, None: "none",
		Section: "form", Label: "Topics", Doc: "Customers choose one before the chat. It decides in which queue they wait, and can set style and priority.", TakesEffect: atOnce},
	{Name: "consent", Type: Text, Since: 3, Max: 1_000, Valid: notBlank, None: "not asked for",
		Section: "form", Label: "Consent", Doc: "Text that customers must agree to before the chat, for example to the processing of their data. The conversation keeps it with its time.", TakesEffect: atOnce},
	{Name: "consent_link", Type: Text, Since: 3, Max: maxLink, Valid: link, None: "none",
		Section: "form", Label: "Link to the details", Doc: "Address of the page that explains the consent.", TakesEffect: atOnce},
	{Name: "ask_email", Type: Flag, Since: 3,
		Section: "form", Label: "Ask for the e-mail address in the chat", Doc: "Customers who gave none are asked for it once, after their first message.", TakesEffect: nextConversation},
	{Name: "articles", Type: Flag, Since: 3,
		Section: "form", Label: "Suggest articles first", Doc: "Customers see articles of the knowledge base that may answer their first question. They can go on to an agent at any time.", TakesEffect: atOnce},
	{Name: "mail_unread_off", Type: Flag, Since: 3,
		Section: "mail", Label: "Do not send unread replies", Doc: "Replies that a customer who has left has not read are not sent by e-mail.", TakesEffect: nextMail},
	{Name: "mail_after_ms", Type: Length, Since: 3, Min: 10 * second, Max: day, Default: 2 * minute,
		Section: "mail", Label: "Send unread replies after", Unit: "min", Doc: "How long after a customer has left unread replies are sent by e-mail.", TakesEffect: nextMail},
	{Name: "mail_every_ms", Type: Length, Since: 3, Min: minute, Max: day, Default: 15 * minute,
		Section: "mail", Label: "Time between e-mails", Unit: "min", Doc: "Shortest time between two e-mails with unread replies to one customer.", TakesEffect: nextMail},
	{Name: "mail_messages", Type: Number, Since: 3, Min: 1, Max: 50, Default: 10,
		Section: "mail", Label: "Messages in one e-mail", Doc: "How many unread replies one e-mail has at most. The others follow in the next one.", TakesEffect: nextMail},
	{Name: "mail_text", Type: Text, Since: 3, Max: 5_000, Valid: hasMessages, None: "parley’s own",
		Section: "mail", Label: "Text", Doc: "Text of every e-mail of this inbox. The parts in braces are filled in, in the customer’s language: {hello}, {intro}, {messages}, {link}, {answer}, {signature}.", TakesEffect: nextMail},
	{Name: "mail_signature", Type: Text, Since: 3, Max: 2_000, Valid: notBlank, None: "none",
		Section: "mail", Label: "Signature", Doc: "Text below every e-mail of this inbox, such as name and address of the company.", TakesEffect: nextMail},
	{Name: "mail_page", Type: Text, Since: 3, Max: maxLink, Valid: link, None: "the page where the conversation began",
		Section: "mail", Label: "Page with the chat", Doc: "Address to which e-mails link, so that customers can continue the conversation there.", TakesEffect: nextMail},
	{Name: "form_senders", Type: List, Since: 4, Max: 50, Each: 254, Valid: Address, None: "none",
		Section: "mail", Label: "Senders of contact forms", Doc: "Addresses from which forms send e-mails for customers. The customer of such an e-mail is the address in Reply-To. Senders at the inbox’s own domain need no entry.", TakesEffect: nextMail},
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
