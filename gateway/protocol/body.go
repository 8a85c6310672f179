package protocol

import (
	"encoding/json"
	"strconv"
)

// Named is the id and the name of an object.
type Named struct {
	ID   string `json:"id" class:"plain" public:"true"`
	Name string `json:"name" class:"name" public:"true"`
}

// Person is an agent with its role.
type Person struct {
	ID   string `json:"id" class:"plain"`
	Name string `json:"name" class:"name"`
	Role string `json:"role" class:"plain" enum:"agent,supervisor,administrator"`
}

// File is an attachment. The SHA-256 of its content identifies it within its conversation.
type File struct {
	Hash   string `json:"hash" class:"plain" public:"true" doc:"64 hex digits"`
	Name   string `json:"name" class:"text" public:"true"`
	Size   int64  `json:"size" public:"true"`
	Type   string `json:"type" class:"plain" public:"true" doc:"media type, found by the server"`
	Width  int32  `json:"width,omitempty" public:"true"`
	Height int32  `json:"height,omitempty" public:"true"`
}

// Start starts a conversation.
type Start struct {
	Name     string `json:"name,omitempty" doc:"at most 200 characters"`
	Email    string `json:"email,omitempty"`
	Page     string `json:"page,omitempty" doc:"address of the page, at most 2,000 characters"`
	Language string `json:"language,omitempty"`
	Text     string `json:"text"`
	Files    []File `json:"files,omitempty" doc:"must be empty: a file can be uploaded only to a conversation that exists"`

	Proactive string `json:"proactive,omitempty" doc:"text of the proactive message that the customer answers"`

	Topic   string `json:"topic,omitempty" doc:"one of the inbox's topics; conversations about an unknown one wait in the queue of the inbox"`
	Consent bool   `json:"consent,omitempty" doc:"the customer agrees to the inbox's text"`
	Answers Values `json:"answers,omitempty" doc:"values of the other fields of the inbox's form, by key"`

	Arrival string `json:"arrival,omitempty" doc:"from the answer to suggest: the customer gets the place in the line of that time, if it is at most 30 minutes ago"`
}

// GiveEmail has the customer's e-mail address.
type GiveEmail struct {
	Email string `json:"email"`
}

// StartOK is the answer to start.
type StartOK struct {
	Conv   string `json:"conv" class:"plain" public:"true"`
	Number uint64 `json:"number" public:"true"`
	Seq    uint64 `json:"seq" public:"true"`
	At     int64  `json:"at" public:"true"`
}

// Ticket sends a message that is answered later, by e-mail. Agents name the conversation from which they create the ticket, which is a
// second one, or the customer. Their text is a note.
type Ticket struct {
	Conv     string `json:"conv,omitempty" doc:"a waiting conversation, which becomes the ticket and needs neither subject nor text; left out: a new one begins"`
	Name     string `json:"name,omitempty" doc:"at most 200 characters"`
	Email    string `json:"email,omitempty" doc:"where the answer goes; may be left out if it is known"`
	Subject  string `json:"subject,omitempty" doc:"at most 200 characters"`
	Text     string `json:"text,omitempty"`
	Page     string `json:"page,omitempty" doc:"address of the page, at most 2,000 characters"`
	Language string `json:"language,omitempty"`
	Topic    string `json:"topic,omitempty" doc:"as in start"`
	Consent  bool   `json:"consent,omitempty" doc:"as in start"`
	Fields   Values `json:"fields,omitempty" doc:"values of the other fields of the inbox's form for tickets, by key"`

	Proactive string `json:"proactive,omitempty" doc:"as in start; the ticket counts as an answer, but does not show the message"`

	Contact string `json:"contact,omitempty" doc:"agents, without conv: the customer; left out: whoever has the e-mail address"`
	Inbox   string `json:"inbox,omitempty" doc:"agents, without conv: from which it is answered; left out: that of the customer’s site, or else one that sends e-mails, of the queue if there is one"`
	Queue   string `json:"queue,omitempty" doc:"agents: where the ticket waits; left out: in the queue of the conversation or inbox"`
	Agent   string `json:"agent,omitempty" doc:"agents: to whom it is assigned; left out: it waits in the queue"`
}

// Send sends a message or a note.
type Send struct {
	Conv  string `json:"conv"`
	Text  string `json:"text" required:"false" doc:"1 to 10,000 characters unless there are files, a choice or an article"`
	Files []File `json:"files,omitempty"`

	Choices []Choice `json:"choices,omitempty" doc:"agents and programs: at most 10 buttons below the message"`
	Choice  *Chosen  `json:"choice,omitempty" doc:"customers: the button that was pressed. Its label replaces text"`

	Article string `json:"article,omitempty" doc:"agents and programs: a published article of the conversation's inbox, which is sent as a card below the text. Not in a note"`

	Answer string `json:"answer,omitempty" doc:"agents: the canned response that the text came from, to count its uses. Its actions run only if they are in actions"`
	To     string `json:"to,omitempty" doc:"note: the agent who has the conversation or takes part. Only that agent and supervisors read it. From supervisors only"`

	ReplyToSeq uint64 `json:"reply_to_seq,omitempty" doc:"bots: the seq of the message that this one answers or follows. It is refused with overtaken if the customer or the bot has written since"`

	Cc  []string `json:"cc,omitempty" doc:"agents: who gets a copy of the reply to a ticket. An address that has not been in copy of its e-mails needs the permission conversation.forward"`
	Bcc []string `json:"bcc,omitempty" doc:"agents: who gets a blind copy of the reply to a ticket. It needs the permission conversation.forward"`

	OriginalText string `json:"original_text,omitempty" doc:"agents: what the agent has written, if text is its translation. The customer does not get it"`

	Actions        []Action `json:"actions,omitempty" doc:"agents: at most 10 actions that follow the message. If the sender may not run one, nothing is sent, and the error names it as action. Any other refusal is the event action_refused"`
	ResolveAfterMS int64    `json:"resolve_after_ms,omitempty" doc:"after_ms for an action that resolves, as in resolve"`
}

// SendOK is the answer to send and note.
type SendOK struct {
	Seq   uint64 `json:"seq" public:"true"`
	At    int64  `json:"at" public:"true"`
	Moved *Moved `json:"moved,omitempty" public:"true" doc:"the conversation was closed, and the message started this one"`
}

// Moved is the conversation that was started by a message to a closed one.
type Moved struct {
	Conv   string `json:"conv" class:"plain" public:"true"`
	Number uint64 `json:"number" public:"true"`
}

// Announce is the body of announce.
type Announce struct {
	Convs []string `json:"convs" doc:"1 to 50 conversations. If the caller sees none of them, the answer is not_found"`
	Text  string   `json:"text"`
}

// AnnounceOK is the answer to announce.
type AnnounceOK struct {
	Sent     int         `json:"sent"`
	Repeated int         `json:"repeated" doc:"how many conversations were left out, because their customers got the same text in the last 24 hours"`
	Failed   []ConvError `json:"failed,omitempty"`
}

// ConvError is the error of one conversation among several.
type ConvError struct {
	Index int   `json:"index" doc:"its position in convs, from 0"`
	Error Error `json:"error"`
}

// OfConv is the body of commands that need only a conversation.
type OfConv struct {
	Conv string `json:"conv"`
}

// OwnerCondition lets a command act only on a conversation that no other agent has taken since the sender read it.
type OwnerCondition struct {
	ExpectOwner string `json:"expect_owner,omitempty" doc:"an agent, or none; the command is refused with owner_changed if any other agent has the conversation; left out: do not check"`
}

// Delete deletes a conversation.
type Delete struct {
	Conv string `json:"conv"`
	OwnerCondition
}

// Unassign returns a conversation to its queue.
type Unassign struct {
	Conv string `json:"conv"`
	OwnerCondition
}

// Transcript sends the messages of a conversation that its customer can see by e-mail. The event mail has the result.
type Transcript struct {
	Conv string `json:"conv"`
	To   string `json:"to,omitempty" doc:"customer, agent (the assigned one) or, from agents, any address; left out: customer"`
}

// Resolve resolves a conversation.
type Resolve struct {
	Conv       string `json:"conv"`
	AfterMS    int64  `json:"after_ms,omitempty" doc:"delay until it takes effect, at most 60,000; until then reopen or a message of the customer cancels it"`
	ReplyToSeq uint64 `json:"reply_to_seq,omitempty" doc:"bots: as in send, so that a conversation is not resolved over a newer message"`
	OwnerCondition
}

// SetStatus sets the status of a conversation by hand. Open and resolved are the same as reopen and resolve.
type SetStatus struct {
	Conv   string `json:"conv"`
	Status string `json:"status" enum:"open,pending,on_hold,snoozed,resolved,bot"`
	Until  Until  `json:"until,omitempty" doc:"of snoozed, see Statuses; left out: until the customer writes"`
}

// Until is the end of a snooze: a word or a time. In JSON, Unix milliseconds may also be a number.
type Until string

// UnmarshalJSON implements json.Unmarshaler.
func (u *Until) UnmarshalJSON(data []byte) error {
	var ms int64
	if json.Unmarshal(data, &ms) == nil {
		*u = Until(strconv.FormatInt(ms, 10))
		return nil
	}
	return json.Unmarshal(data, (*string)(u))
}

// SetPriority sets the priority with which a conversation waits in its queue.
type SetPriority struct {
	Conv     string `json:"conv"`
	Priority string `json:"priority" enum:"urgent,high,normal,low"`
}

// OfMessage identifies a message of a conversation.
type OfMessage struct {
	Conv string `json:"conv"`
	Seq  uint64 `json:"seq" doc:"of the message"`
}

// Viewing reports that the sender has a conversation on the screen.
type Viewing struct {
	Conv string `json:"conv"`
	On   bool   `json:"on"`
}

// ResolveOK is the answer to resolve.
type ResolveOK struct {
	ResolveAt int64 `json:"resolve_at,omitempty" doc:"when it takes effect; absent: it took effect at once, as it always does until an upgrade is complete"`
}

// Rate rates a conversation.
type Rate struct {
	Conv    string `json:"conv"`
	Score   string `json:"score" enum:"bad,fine,good"`
	Comment string `json:"comment,omitempty" doc:"at most 2,000 characters"`
}

// OfOffer accepts an offer.
type OfOffer struct {
	Conv  string `json:"conv"`
	Offer string `json:"offer"`
}

// Decline declines an offer, or a colleague's request to take over or to take part.
type Decline struct {
	Conv   string `json:"conv"`
	Offer  string `json:"offer"`
	Reason string `json:"reason,omitempty" doc:"for the colleague who asked, at most 200 characters; an offer of the queue ignores it"`
}

// SeqOK is the answer to accept.
type SeqOK struct {
	Seq uint64 `json:"seq"`
}

// Empty is a body or an answer without content.
type Empty struct{}

// Assign assigns a conversation to an agent by hand.
type Assign struct {
	Conv   string `json:"conv"`
	Agent  string `json:"agent"`
	Forced bool   `json:"forced,omitempty" doc:"even if the agent has no free slot"`
	OwnerCondition
}

// Transfer moves a conversation to another queue, or asks another agent to take it over.
type Transfer struct {
	Conv   string `json:"conv"`
	Queue  string `json:"queue,omitempty"`
	Agent  string `json:"agent,omitempty" doc:"instead of a queue"`
	Note   string `json:"note,omitempty" doc:"internal note for whoever gets it"`
	Anyway bool   `json:"anyway,omitempty" doc:"also if the queue is closed or full or no agent serves it at the moment, if the agent does not accept conversations or has no free slot, and if it was transferred there before"`
	OwnerCondition
}

// Invite asks another agent to take part in a conversation.
type Invite struct {
	Conv  string `json:"conv"`
	Agent string `json:"agent"`
	Note  string `json:"note,omitempty" doc:"internal note for the agent"`
}

// Leave ends an agent's part in a conversation.
type Leave struct {
	Conv  string `json:"conv"`
	Agent string `json:"agent,omitempty" doc:"another agent, whose invitation or open transfer is taken back or whose part ends; left out: oneself"`
}

// SetPresence sets an agent's presence. Agents cannot choose offline; they sign out instead.
type SetPresence struct {
	State  string `json:"state" enum:"accepting,not_accepting,break,call"`
	Reason string `json:"reason,omitempty" doc:"of a break"`
	Agent  string `json:"agent,omitempty" doc:"another agent, whom a supervisor sets; with the state call, whose phone call a supervisor or a telephone system reports"`
	Say    string `json:"say,omitempty" doc:"with agent: what the agent is told, up to 500 characters"`
	Call   string `json:"call,omitempty" doc:"name of the phone call, up to 100 characters; a repeated report of the same call changes nothing"`
	Ended  bool   `json:"ended,omitempty" doc:"with the state call: the call has ended, and the state before it returns after the wrap-up; without call, all calls have ended"`
}

// SignOut ends this session, or all sessions of the agent.
type SignOut struct {
	All   bool   `json:"all,omitempty"`
	Agent string `json:"agent,omitempty" doc:"another agent, whom a supervisor signs out everywhere"`
	Say   string `json:"say,omitempty" doc:"with agent: what the agent is told, up to 500 characters"`
}

// History requests a page of events.
type History struct {
	Conv   string  `json:"conv"`
	Before uint64  `json:"before,omitempty" doc:"return the newest events before this seq; without before and after, the newest events"`
	After  *uint64 `json:"after,omitempty" doc:"return the oldest events after this seq; 0 begins with the first event"`
	Limit  int     `json:"limit,omitempty" doc:"1 to 200; default 50"`
}

// HistoryOK is the answer to history. The events are in ascending order.
type HistoryOK struct {
	Events []any `json:"events" class:"plain" public:"true"`
	More   bool  `json:"more" public:"true"`
}

// RowOK is the answer to view, find and open.
type RowOK struct {
	Row Row `json:"row"`
}

// Find identifies a conversation by the number that people see.
type Find struct {
	Number uint64 `json:"number"`
}

// OfContact requests a customer's card.
type OfContact struct {
	Contact string `json:"contact"`
}

// CardOK is a customer's card.
type CardOK struct {
	Contact       Contact         `json:"contact"`
	Conversations []Row           `json:"conversations" doc:"newest first, at most 20"`
	Merged        []MergedContact `json:"merged,omitempty" doc:"records that agents have merged into this one, oldest first"`
	MaybeSame     []Row           `json:"maybe_same" doc:"newest conversations of other contacts with the same unconfirmed e-mail address, at most 20"`
}

// Contact is a customer.
type Contact struct {
	ID          string `json:"id" class:"plain"`
	Name        string `json:"name" class:"name"`
	Email       string `json:"email,omitempty" class:"contact"`
	EmailProven bool   `json:"email_proven"`
	Verified    bool   `json:"verified,omitempty" doc:"the site has signed who it is"`
	SiteID      string `json:"site_id,omitempty" class:"contact" doc:"the site's identifier of a verified customer: the claim sub of the token"`
	Since       int64  `json:"since"`
	MergedInto  string `json:"merged_into,omitempty" class:"plain" doc:"the record that has taken this one over"`

	Labels     []string `json:"labels,omitempty" class:"plain"`
	Attributes Values   `json:"attributes,omitempty" class:"hidden"`
}

// Described names what is labelled or gets attributes.
type Described struct {
	Conv    string `json:"conv,omitempty"`
	Contact string `json:"contact,omitempty" doc:"instead of a conversation. Customers name neither for themselves"`
}

// Relabel adds and removes labels.
type Relabel struct {
	Described
	Add    []string `json:"add,omitempty" doc:"labels by id or name; a conversation or a customer can have 50"`
	Remove []string `json:"remove,omitempty" doc:"labels by id or name"`
}

// SetAttributes sets custom attributes.
type SetAttributes struct {
	Described
	Values Values `json:"values" required:"false" doc:"by key, up to 200; a text has up to 1,000 characters and a link 2,000; null removes the value"`
}

// Watch selects a view.
type Watch struct {
	View   string     `json:"view" enum:"queues,agents"`
	Agents []string   `json:"agents,omitempty" doc:"with the view agents: only these, at most 500. Another watch replaces them"`
	Wall   *WallQuery `json:"wall,omitempty" doc:"with the view agents, for supervisors: sums, and only the agents whom a wall shows and those of the field agents"`

	WaitingOnly bool `json:"waiting_only,omitempty" doc:"with the view queues: totals, estimates and the numbers of agents cause no push, except that the first member accepts or the last one stops"`
}

// Marks reports how far the sender has received and read a conversation, in the sender's own numbers; 0 = unchanged.
type Marks struct {
	Conv      string `json:"conv"`
	Delivered uint64 `json:"delivered,omitempty"`
	Seen      uint64 `json:"seen,omitempty"`
}

// Typing reports that the sender is typing. Customers are not informed about notes.
type Typing struct {
	Conv string `json:"conv"`
	On   bool   `json:"on"`
	Note bool   `json:"note,omitempty"`
}

// Peek is the whole text that the customer has typed so far. An empty text clears it.
type Peek struct {
	Conv string `json:"conv"`
	Text string `json:"text" required:"false"`
}

// Visit names the page that a customer looks at during a conversation.
type Visit struct {
	Conv  string `json:"conv"`
	Page  string `json:"page" doc:"its address, at most 2,000 characters; the fragment and query values that look like secrets are removed"`
	Title string `json:"title,omitempty" doc:"at most 200 characters"`
}

// VersionOK is the answer to a change of the configuration.
type VersionOK struct {
	ID      string `json:"id,omitempty" doc:"of the pool, queue, inbox, agent, label or attribute"`
	Version uint64 `json:"version"`
}

// IssueLink creates a one-time link.
type IssueLink struct {
	Agent   string `json:"agent"`
	ValidMS int64  `json:"valid_ms,omitempty" doc:"1 min to 7 days; default 1 h"`

	Invitation bool `json:"invitation,omitempty" doc:"the console first asks for a password and a required second factor, if the account lacks them"`
}

// InviteAgent sends an agent a one-time link by e-mail.
type InviteAgent struct {
	Agent    string `json:"agent"`
	Language string `json:"language,omitempty" doc:"of the e-mail; left out: English"`
}

// LinkOK is the secret of a link. It is shown only once.
type LinkOK struct {
	Link string `json:"link" class:"plain"`
}

// SetPassword sets the agent's own password. Administrators can set the password of any agent.
type SetPassword struct {
	Agent    string `json:"agent,omitempty"`
	Password string `json:"password" doc:"12 to 128 characters"`
	Present  string `json:"present,omitempty" doc:"the current password; required to change one's own password more than 10 minutes after signing in"`
}

// SubscribePush registers this browser for notifications while no page is open. The fields come from the browser's
// PushSubscription.
type SubscribePush struct {
	Endpoint string `json:"endpoint" doc:"https address at the browser's push service"`
	P256dh   string `json:"p256dh" doc:"base64url"`
	Auth     string `json:"auth" doc:"base64url"`
	Site     string `json:"site" doc:"origin of the page"`
	Offers   bool   `json:"offers,omitempty"`
	Messages bool   `json:"messages,omitempty" doc:"also notify of customers' messages that no agent has seen"`
}

// PushKeyOK is the public key with which a browser subscribes to notifications.
type PushKeyOK struct {
	Key string `json:"key" class:"plain" doc:"base64url, an application server key"`
}

// Login requests a token with a password.
type Login struct {
	Login    string `json:"login"`
	Password string `json:"password"`
	Code     string `json:"code,omitempty" doc:"of the authenticator app, or a recovery code"`
	Setup    string `json:"setup,omitempty" doc:"from the details of second_factor_needed"`
}

// Redeem exchanges a one-time link for a token.
type Redeem struct {
	Link string `json:"link"`
}

// TokenOK is the answer to login and redeem.
type TokenOK struct {
	Token string `json:"token"`
	Agent Person `json:"agent"`

	RecoveryCodes []string           `json:"recovery_codes,omitempty" doc:"if this sign-in has set up a second factor"`
	Invitation    *AccountInvitation `json:"invitation,omitempty" doc:"if the link was an invitation; the token is valid as any other"`
}

// AccountInvitation tells a page to let the agent set up a way to sign in again.
type AccountInvitation struct {
	Login string `json:"login" doc:"the name with which the agent signs in"`
}

// FileOK is the answer to an upload.
type FileOK struct {
	File File `json:"file"`
}
