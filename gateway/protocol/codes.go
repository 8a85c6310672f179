package protocol

import (
	"fmt"
	"maps"
	"net/http"
	"time"
)

// Do tells a client what to do after an error.
type Do string

// What a client does after an error.
const (
	Fix    Do = "fix"     // change the request
	Retry  Do = "retry"   // send it again with the same key, after RetryAfterMS
	SignIn Do = "sign_in" // sign in again
	Stop   Do = "stop"    // do not send it again
)

// Code is one row of the table of errors: the status, the message, and what the client does.
type Code struct {
	Code    string
	Status  int    // over REST
	Do      Do     // what a client does
	Message string // for people: what is wrong and what to do
}

// Error is the error that a client receives. It contains no internal text.
type Error struct {
	Code         string         `json:"code" class:"plain" public:"true"`
	Message      string         `json:"message" class:"plain" public:"true"`
	RetryAfterMS int64          `json:"retry_after_ms,omitempty" public:"true"`
	Details      map[string]any `json:"details,omitempty" class:"plain" public:"true"`
}

// Error returns code and message.
func (e *Error) Error() string { return e.Code + ": " + e.Message }

// Row returns the code's row of the table.
func (e *Error) Row() Code { return rowOf(e.Code) }

// The codes of errors that the gateway finds itself.
const (
	BadJSON          = "bad_json"
	BadUTF8          = "bad_utf8"
	UnknownField     = "unknown_field"
	UnknownCommand   = "unknown_command"
	Invalid          = "invalid"
	KeyMissing       = "key_missing"
	KeyReused        = "key_reused"
	KeyTooOld        = "key_too_old"
	KeyInFuture      = "key_in_future"
	TooLarge         = "too_large"
	NotFound         = "not_found"
	Forbidden        = "forbidden"
	NotSignedIn      = "not_signed_in"
	WrongPassword    = "wrong_password"
	PasswordNeeded   = "password_needed"
	OriginRefused    = "origin_refused"
	RateLimited      = "rate_limited"
	TooManyConns     = "too_many_connections"
	Busy             = "busy"
	Unknown          = "unknown"
	Internal         = "internal"
	Quarantined      = "quarantined"
	DiskFull         = "disk_full"
	Draining         = "draining"
	FileRefused      = "file_refused"
	FileGone         = "file_gone"
	FilesUnavailable = "files_unavailable"
	UnsentFiles      = "unsent_files"
	Unstaffed        = "queue_unstaffed"
	QueueClosed      = "queue_closed"
	QueueFull        = "queue_full"
	NoAssistant      = "no_assistant"
	ModelFailed      = "model_failed"
	ChannelFailed    = "channel_failed"
	OnlySocket       = "only_socket"
	HelloFirst       = "hello_first"
	TextEmpty        = "text_empty"
	TextTooLong      = "text_too_long"
	OfferTaken       = "offer_taken"
	LinkInvalid      = "link_invalid"

	SSOOff             = "sso_off"
	SSOFailed          = "sso_failed"
	SSORequired        = "sso_required"
	NoAccount          = "no_account"
	AccountNotLinked   = "account_not_linked"
	CodeNeeded         = "code_needed"
	WrongCode          = "wrong_code"
	SecondFactorNeeded = "second_factor_needed"
	WeakPassword       = "weak_password"

	SecondFactorExpired = "second_factor_expired"

	PushOff     = "push_off"
	PushUnknown = "push_service_unknown"

	IdentityRequired = "identity_required"
	IdentityInvalid  = "identity_invalid"

	PanelFailed   = "panel_failed"
	CursorExpired = "cursor_expired"

	Banned     = "banned"
	OwnAddress = "own_address"

	NoHistory         = "no_history"
	PeriodTooLarge    = "period_too_large"
	SimulationRunning = "simulation_running"
)

// Codes is the table of errors. It also has the codes of the engine; a test compares it with the engine's refusals.
var Codes = []Code{
	// The request is wrong.
	{BadJSON, http.StatusBadRequest, Fix, "The request is not valid JSON. Nothing was changed."},
	{BadUTF8, http.StatusBadRequest, Fix, "The text is not valid UTF-8. It was not sent."},
	{UnknownField, http.StatusBadRequest, Fix, "The request has a field that this server does not know."},
	{UnknownCommand, http.StatusNotFound, Fix, "This server does not know this command."},
	{Invalid, http.StatusUnprocessableEntity, Fix, "A value is missing or not allowed."},
	{KeyMissing, http.StatusBadRequest, Fix, "This command needs a key. Send one with it."},
	{KeyReused, http.StatusConflict, Fix, "This key was used for another request. Use a new one."},
	{KeyTooOld, http.StatusConflict, Fix, "This key is older than 24 hours. Use a new one."},
	{KeyInFuture, http.StatusConflict, Fix, "The time in this key is in the future. Correct the clock of this device."},
	{TooLarge, http.StatusRequestEntityTooLarge, Fix, "This is too large."},
	{OnlySocket, http.StatusMethodNotAllowed, Fix, "This command is available only over the WebSocket."},
	{HelloFirst, http.StatusBadRequest, Fix, "The first command of a connection must be hello."},
	{FileRefused, http.StatusUnsupportedMediaType, Fix, "This file was not accepted."},
	{FileGone, http.StatusUnprocessableEntity, Fix, "This file is no longer on the server. Attach it again."},
	{FilesUnavailable, http.StatusServiceUnavailable, Fix, "Files are not available at the moment. Messages without files can be sent."},
	{UnsentFiles, http.StatusTooManyRequests, Fix, "Too many files were attached but not sent. Send them first, or attach this one tomorrow."},
	{NotFound, http.StatusNotFound, Stop, "This does not exist, or you have no access to it."},
	{Forbidden, http.StatusForbidden, Stop, "You are not allowed to do this."},
	{OriginRefused, http.StatusForbidden, Stop, "The chat is not allowed on this site."},

	// Messages and files.
	{TextEmpty, http.StatusUnprocessableEntity, Fix, "There is nothing to send yet."},
	{TextTooLong, http.StatusUnprocessableEntity, Fix, "This is longer than 10,000 characters. Shorten it, or send it as a file."},
	{"text_invalid", http.StatusUnprocessableEntity, Fix, "The text is not valid UTF-8. It was not sent."},
	{"too_many_attachments", http.StatusUnprocessableEntity, Fix, "A message can have up to 10 files."},
	{"attachment_invalid", http.StatusUnprocessableEntity, Fix, "This file was not accepted. Attach it again."},
	{"set_aside_full", http.StatusConflict, Stop, "An inbox can hold 10,000 suspended e-mails or 2 GiB, and a centre five times as much. Erase some of them."},
	{"set_aside_sender_limit", http.StatusConflict, Stop, "Up to 1,000 e-mails or 200 MiB from or about one sender can be suspended."},
	{"too_many_senders", http.StatusConflict, Stop, "An inbox can always accept up to 1,000 senders. Remove one first."},
	{"rating_invalid", http.StatusUnprocessableEntity, Fix, "A rating is bad, fine or good, with a comment of at most 2,000 characters."},
	{"rating_not_asked", http.StatusConflict, Stop, "This conversation cannot be rated."},
	{"rating_over", http.StatusConflict, Stop, "The time to rate this conversation is over."},

	// Conversations.
	{"conversation_open", http.StatusConflict, Stop, "There is already an open conversation. Write there."},
	{"conversation_ended", http.StatusConflict, Stop, "This conversation has ended."},
	{"unknown_inbox", http.StatusNotFound, Stop, "This chat no longer exists."},
	{"name_required", http.StatusUnprocessableEntity, Fix, "Fill in your name."},
	{"name_invalid", http.StatusUnprocessableEntity, Fix, "A name has at most 200 characters."},
	{"email_required", http.StatusUnprocessableEntity, Fix, "Fill in your e-mail address."},
	{"email_invalid", http.StatusUnprocessableEntity, Fix, "This is not an e-mail address."},
	{"form_invalid", http.StatusUnprocessableEntity, Fix, "Fields of the form are missing or not allowed."},
	{"consent_required", http.StatusUnprocessableEntity, Fix, "Agree to the text before the start of the chat."},
	{"agent_answers", http.StatusConflict, Stop, "An agent is answering this conversation. Write there."},
	{"owner_changed", http.StatusConflict, Stop, "An agent has taken this conversation in the meantime."},
	{"not_owner", http.StatusConflict, Stop, "This conversation is not assigned to you. A supervisor can assign it to you."},
	{"cannot_reply", http.StatusConflict, Stop, "This person's role does not allow answering customers."},
	{"not_member", http.StatusForbidden, Stop, "Only members of the queue can do this."},
	{"attributes_required", http.StatusConflict, Fix, "The queue requires attributes that the conversation does not have."},
	{"too_many_sessions", http.StatusConflict, Stop, "A chat can be open in 16 places, and a console in 64. Close one of them."},

	// Offers and assignments.
	{OfferTaken, http.StatusConflict, Stop, "Somebody else has taken this conversation."},
	{"offer_lapsed", http.StatusConflict, Stop, "This offer has expired."},
	{"offer_void", http.StatusConflict, Stop, "This offer is not valid any more."},
	{"not_author", http.StatusForbidden, Stop, "Only its author or a supervisor can delete a message."},
	{"delete_over", http.StatusConflict, Stop, "Messages can be deleted for 15 minutes. Ask a supervisor."},
	{"too_many_deleted", http.StatusConflict, Stop, "Up to 1,000 messages of a conversation can be deleted."},
	{"snooze_invalid", http.StatusUnprocessableEntity, Fix, "Choose a time in the future, at most a year ahead."},
	{QueueClosed, http.StatusConflict, Fix, "This queue is closed at the moment. Choose another one, or transfer it anyway."},
	{QueueFull, http.StatusConflict, Fix, "As many conversations wait in this queue as it allows. Choose another one, or transfer it anyway."},
	{Unstaffed, http.StatusConflict, Fix, "No agent serves this queue at the moment. Choose another one, or transfer it anyway."},
	{"transfer_loop", http.StatusConflict, Fix, "This conversation was transferred there before. Choose somebody else, or transfer it anyway."},
	{"to_oneself", http.StatusUnprocessableEntity, Fix, "Choose another agent: you cannot transfer a conversation to yourself or invite yourself."},
	{"already_invited", http.StatusConflict, Stop, "This agent has already been asked or takes part."},
	{"not_invited", http.StatusConflict, Stop, "This agent does not take part in the conversation."},
	{"too_many_mentioned", http.StatusConflict, Fix, "The teams that a note mentions can have up to 50 members together. Mention a smaller team or single agents."},
	{"too_many_invited", http.StatusConflict, Stop, "Up to 5 other agents can take part in a conversation."},
	{"assigning", http.StatusConflict, Retry, "The conversation is being assigned. Trying again."},
	{"unknown_agent", http.StatusNotFound, Stop, "This agent does not exist or is deactivated."},
	{"unknown_reservation", http.StatusConflict, Stop, "This offer is not valid any more."},
	{"released", http.StatusConflict, Stop, "This offer is not valid any more."},
	{"gone", http.StatusNotFound, Stop, "This has been removed from the contact centre."},
	{"full", http.StatusConflict, Stop, "The agent has no free slot. Assign over capacity, or leave the conversation in the queue."},
	{"not_accepting", http.StatusConflict, Stop, "The agent is away and takes no new conversations."},
	{"offline", http.StatusConflict, Stop, "The agent is not connected."},
	{"on_break", http.StatusConflict, Stop, "The agent is on a break."},
	{"on_call", http.StatusConflict, Stop, "The agent is on a call."},
	{"unknown_reason", http.StatusUnprocessableEntity, Fix, "This reason for a break does not exist."},

	// Rules.
	{"rule_skipped", http.StatusConflict, Stop, "The rule was skipped, because its patterns need too much time for this text."},

	// Customers.
	{"same_contact", http.StatusUnprocessableEntity, Fix, "This is the same customer. Choose another one."},
	{"contact_merged", http.StatusConflict, Fix, "One of the records has been merged already. Merge the other one into it, or undo that merge first."},
	{"contact_verified", http.StatusConflict, Fix, "The website has confirmed who this customer is. Merge the other record into this one. Two confirmed customers cannot be merged."},
	{"merge_over", http.StatusConflict, Stop, "A merge can be undone for 30 days."},
	{"different_customers", http.StatusConflict, Fix, "The conversations belong to different customers. Merge their records first."},
	{"conversation_merged", http.StatusConflict, Stop, "One of the conversations has been merged into another one. Undo that merge first."},
	{"merge_in_progress", http.StatusConflict, Stop, "One of the conversations is being merged at this moment."},
	{"conversation_muted", http.StatusConflict, Fix, "A muted conversation cannot be merged. Unmute it first."},
	{"too_many_merged", http.StatusConflict, Stop, "At most 50 conversations can be merged into one."},
	{"not_merged", http.StatusConflict, Stop, "The conversation is not merged into another one."},
	{"target_unreachable", http.StatusConflict, Fix, "The customer has left that chat, and would get no reply. Merge in the other direction."},
	{"target_closed", http.StatusConflict, Stop, "The target of the merge is closed."},

	// E-mail.
	{"mail_off", http.StatusConflict, Stop, "This inbox sends no e-mail. An administrator can set up its e-mail account."},
	{"address_missing", http.StatusConflict, Fix, "No e-mail address is known. Enter one."},
	{"recipient_own", http.StatusUnprocessableEntity, Fix, "This is the address of one of your inboxes. Transfer the conversation or create a ticket instead."},
	{"recipient_customer", http.StatusUnprocessableEntity, Fix, "This is the customer's address. Write to the customer in a reply."},
	{"recipient_domain", http.StatusUnprocessableEntity, Fix, "This inbox does not allow e-mail to this domain. An administrator can add it."},
	{"too_many_sides", http.StatusConflict, Stop, "A conversation can have 20 side conversations. Continue one of them."},
	{"forward_limit", http.StatusConflict, Stop, "You have reached this inbox's hourly limit of third-party recipients. Try again later."},
	{"too_many_transcripts", http.StatusTooManyRequests, Stop, "This conversation was sent 5 times in the last hour. Try again later."},
	{"transcript_over", http.StatusConflict, Stop, "The conversation ended more than a day ago. It cannot be sent any more."},

	// Messaging channels.
	{"reply_window_closed", http.StatusConflict, Stop, "The reply window of this channel is closed. It opens when the customer writes again."},
	{"channel_gone", http.StatusConflict, Stop, "The channel of this conversation was deleted, so no reply can be sent."},
	{ChannelFailed, http.StatusBadGateway, Stop, "The messaging channel has not answered, or has refused the request."},
	{"ticket_internal", http.StatusConflict, Stop, "This ticket is internal until an agent writes to the customer."},
	{"not_failed", http.StatusConflict, Stop, "Only a reply that has failed, or whose delivery is unknown, can be sent again."},

	// Bans.
	{Banned, http.StatusForbidden, Stop, "You cannot use this chat at the moment."},
	{OwnAddress, http.StatusUnprocessableEntity, Fix, "This is the address from which you work. A ban would refuse customers in your own network."},
	{"too_many_bans", http.StatusConflict, Fix, "A centre can have 10,000 bans. Lift some that are not needed."},

	// Canned responses.
	{"short_taken", http.StatusConflict, Fix, "Another response has this short name."},
	{"picture_unknown", http.StatusUnprocessableEntity, Fix, "A picture in this text is not stored here. Remove it, or add it again."},
	{"too_many_pictures", http.StatusConflict, Fix, "5,000 uploaded pictures are in no article. Each is removed after 7 days."},
	{"article_changed", http.StatusConflict, Fix, "Somebody else has changed this article. Load it again."},
	{"too_many_categories", http.StatusConflict, Fix, "A centre can have 200 categories of articles. Delete one first."},
	{"too_many_articles", http.StatusConflict, Fix, "A centre can have 5,000 articles. Delete some that help nobody."},
	{"too_many_answers", http.StatusConflict, Fix, "There can be 10,000 shared canned responses, and as many personal ones. Delete some that nobody uses."},
	{"too_many_views", http.StatusConflict, Fix, "There can be 200 shared views, and as many personal ones. Delete some that nobody uses."},

	// Simulations.
	{NoHistory, http.StatusUnprocessableEntity, Fix, "No agent had a chat in this time, so there is nothing to simulate."},
	{PeriodTooLarge, http.StatusUnprocessableEntity, Fix, "Too much happened in this time to simulate it. Choose a shorter time, or replay only one queue on its page."},
	{SimulationRunning, http.StatusServiceUnavailable, Retry, "This server is running another simulation. Try again in a moment."},

	// Configuration.
	{"too_many_rules", http.StatusConflict, Stop, "A centre can have 1,000 rules and policies, 100 of them with a delay. Delete one first."},
	{"no_bot", http.StatusConflict, Stop, "No bot can take this conversation. Its inbox has no active bot, or it is a ticket."},
	{"not_with_bot", http.StatusConflict, Stop, "The bot no longer has this conversation. It was handed over or has ended."},
	{"no_tool_call", http.StatusConflict, Stop, "This call of a tool does not wait for approval any more."},
	{"overtaken", http.StatusConflict, Stop, "The conversation has a newer message than the one that this answers."},
	{"too_many_bot_messages", http.StatusTooManyRequests, Stop, "A bot can send 20 messages until the customer writes again."},
	{"too_many_replies", http.StatusConflict, Stop, "Rules have replied too often since an agent last wrote."},
	{"no_reply_address", http.StatusConflict, Stop, "Rules do not reply to an address such as no-reply@."},
	{NoAssistant, http.StatusConflict, Stop, "No assistant helps agents. An administrator can choose one."},
	{"token_limit", http.StatusTooManyRequests, Stop, "The assistant has used its tokens for today. An administrator can raise the limit."},
	{ModelFailed, http.StatusBadGateway, Stop, "The model has not answered."},
	{"too_many_api_keys", http.StatusConflict, Stop, "The centre has 200 API keys. Revoke one of them first."},
	{CursorExpired, http.StatusGone, Stop, "The events after this cursor are no longer kept, or it is from another cluster or from before a restore. Start again without a cursor."},
	{PanelFailed, http.StatusFailedDependency, Stop, "The system behind this sidebar app has not given a usable answer."},
	{"too_many_integrations", http.StatusConflict, Stop, "A centre can have 20 webhooks, 100 bots, 500 channels and 10 sidebar apps. Delete one of this kind first."},
	{"login_taken", http.StatusConflict, Fix, "Another agent has this login name."},
	{"queue_name_taken", http.StatusConflict, Fix, "Another queue has this name."},
	{"team_name_taken", http.StatusConflict, Fix, "Another team has this name. It may be archived."},
	{"not_supervisor", http.StatusConflict, Fix, "A supervisor of a team needs the role supervisor or administrator."},
	{"role_name_taken", http.StatusConflict, Fix, "Another role has this name. It may be archived."},
	{"role_base", http.StatusConflict, Fix, "The role of an agent must be the one on which the agent's custom role is based."},
	{"role_scope", http.StatusConflict, Fix, "A role that is based on administrator needs the scope all."},
	{"label_name_taken", http.StatusConflict, Fix, "Another label has this name."},
	{"attribute_key_taken", http.StatusConflict, Fix, "Another attribute has this key."},
	{"attribute_fixed", http.StatusConflict, Fix, "Key, type and subject of an attribute cannot change. Create a new attribute."},
	{"pool_fixed", http.StatusConflict, Fix, "A queue cannot change its pool. Create a new queue."},
	{"unknown_reference", http.StatusUnprocessableEntity, Fix, "A pool, queue or attribute that this refers to does not exist."},
	{"queue_archived", http.StatusConflict, Fix, "An archived queue cannot have members, and no inbox or other queue can lead to it."},
	{"inbox_archived", http.StatusConflict, Fix, "An inbox cannot be archived while it has open conversations, incoming e-mail or a messaging channel."},
	{"invitation_not_sent", http.StatusUnprocessableEntity, Fix, "The invitation was not sent. The details have the reason, as test_mail names it."},
	{"unknown_skill", http.StatusUnprocessableEntity, Fix, "No agent has this skill. Give it to an agent first."},
	{"overflow_cycle", http.StatusUnprocessableEntity, Fix, "The overflow of this queue leads back to it. Remove a step."},
	{"config_changed", http.StatusConflict, Fix, "Somebody else has changed the settings. Load them again."},
	{"last_administrator", http.StatusConflict, Fix, "This is the last administrator. Make somebody else an administrator first."},

	// Signing in.
	{NotSignedIn, http.StatusUnauthorized, SignIn, "You are signed out. Sign in again."},
	{WrongPassword, http.StatusUnauthorized, Fix, "The name or the password is wrong."},
	{PasswordNeeded, http.StatusForbidden, Fix, "Enter your current password as well, because you signed in more than 10 minutes ago."},
	{LinkInvalid, http.StatusUnauthorized, Fix, "This link is invalid or has expired. Ask for a new one."},
	{WeakPassword, http.StatusUnprocessableEntity, Fix, "This password is too easy to guess. Use several unrelated words."},
	{CodeNeeded, http.StatusUnauthorized, Fix, "Enter the code of your authenticator app, or a recovery code."},
	{WrongCode, http.StatusForbidden, Fix, "This code is wrong or was used before. Enter the next one."},
	{SecondFactorNeeded, http.StatusUnauthorized, Fix, "Your role needs two-factor authentication. Set up an authenticator app."},
	{SecondFactorExpired, http.StatusForbidden, Stop, "The codes of your authenticator app are no longer accepted. Ask an administrator for a sign-in link, then set up the app again."},
	{"second_factor_exists", http.StatusConflict, Stop, "This account already has two-factor authentication."},
	{"second_factor_required", http.StatusConflict, Stop, "Your role needs two-factor authentication. You can replace it, but not remove it."},
	{SSOOff, http.StatusConflict, Stop, "Single sign-on is not enabled."},
	{SSOFailed, http.StatusBadRequest, Fix, "Single sign-on has failed."},
	{SSORequired, http.StatusForbidden, Fix, "Passwords are turned off. Use single sign-on."},
	{NoAccount, http.StatusForbidden, Stop, "You have no account here. Ask an administrator for access."},
	{AccountNotLinked, http.StatusConflict, Stop, "An account with your name or e-mail address exists. Sign in with its password or a link from an administrator, then link it in My settings."},
	{"identity_taken", http.StatusConflict, Stop, "This identity belongs to another account."},
	{"emergency_administrator", http.StatusConflict, Fix, "This is the emergency administrator. Choose another one in the sign-in settings first."},
	{"group_name_taken", http.StatusConflict, Fix, "Another group has this name."},
	{"too_many_groups", http.StatusConflict, Stop, "The centre has 2,000 groups. Delete one of them first."},
	{"team_full", http.StatusConflict, Stop, "A group maps to a team that would have more than 1,000 members. An administrator has to change the mapping."},
	{IdentityRequired, http.StatusForbidden, Stop, "This chat is for customers who are signed in on the site."},
	{IdentityInvalid, http.StatusForbidden, Fix, "The site's token is not valid. The details say why."},
	{"identity_used", http.StatusForbidden, Fix, "Another browser has used this token. The site has to make one for each visitor."},
	{"identity_joined", http.StatusForbidden, Stop, "You have signed in. Load the page again."},
	{"deactivated", http.StatusForbidden, Stop, "This account is deactivated."},

	// Notifications while no page is open.
	{PushOff, http.StatusConflict, Stop, "This server sends no notifications while parley is closed."},
	{PushUnknown, http.StatusUnprocessableEntity, Stop, "This server sends no notifications to this browser. The operator can allow its push service with the setting push_services."},
	{"cluster_version", http.StatusConflict, Stop, "This is available after the upgrade of the server is complete. The operator completes it with parley cluster raise-version."},

	// Try again.
	{RateLimited, http.StatusTooManyRequests, Retry, "Too many requests in a short time. Wait a moment."},
	{TooManyConns, http.StatusTooManyRequests, Retry, "Too many connections from this network. Close one, or wait a moment."},
	{Busy, http.StatusServiceUnavailable, Retry, "The server is busy. Trying again."},
	{Unknown, http.StatusGatewayTimeout, Retry, "The server has not answered yet. Trying again; nothing is done twice."},
	{Draining, http.StatusServiceUnavailable, Retry, "This server is about to restart. Reconnecting."},
	{DiskFull, http.StatusInsufficientStorage, Retry, "The server has no free disk space. Nothing was changed."},
	{Internal, http.StatusInternalServerError, Stop, "The server failed to do this. Nothing was changed."},
	{Quarantined, http.StatusServiceUnavailable, Stop, "This is blocked because of an error on the server. The operator can release it."},
	{"parked", http.StatusServiceUnavailable, Retry, "This takes longer than usual and continues by itself."},
}

var byCode = func() map[string]Code {
	m := make(map[string]Code, len(Codes))
	for _, c := range Codes {
		if _, twice := m[c.Code]; twice {
			panic("protocol: code " + c.Code + " is in the table twice")
		}
		m[c.Code] = c
	}
	return m
}()

// Known reports whether the table has a row for the code.
func Known(code string) bool {
	_, ok := byCode[code]
	return ok
}

// rowOf returns the row of any code. An unknown code comes from a newer engine and gets a general message.
func rowOf(code string) Code {
	if c, ok := byCode[code]; ok {
		return c
	}
	return Code{Code: code, Status: http.StatusConflict, Do: Stop, Message: "This is not possible at the moment."}
}

// NewError returns the error with a code and its message from the table.
func NewError(code string) *Error { return &Error{Code: code, Message: rowOf(code).Message} }

// With returns a copy of the error with one more detail.
func (e *Error) With(name string, value any) *Error {
	c := *e
	c.Details = make(map[string]any, len(e.Details)+1)
	maps.Copy(c.Details, e.Details)
	c.Details[name] = value
	return &c
}

// Say returns a copy of the error with another message.
func (e *Error) Say(format string, args ...any) *Error {
	c := *e
	c.Message = fmt.Sprintf(format, args...)
	return &c
}

// After returns a copy of the error with the time until the next attempt.
func (e *Error) After(d time.Duration) *Error {
	c := *e
	c.RetryAfterMS = max(1, d.Milliseconds())
	return &c
}
