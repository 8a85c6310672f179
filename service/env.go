package service

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/internal/openai"
	"parley/internal/outgoing"
	"parley/internal/panics"
	"parley/service/backend"
	"parley/service/limit"
	"parley/service/sso"
)

// Env is what commands need to run; a gateway has one.
type Env struct {
	Backend   backend.Backend
	Now       func() time.Time
	TextLimit int    // code points of a message
	FileBytes int64  // of an attachment
	PublicURL string // under which customers reach the node, for links
	// Files checks the files that a message names and determines their properties. It reads files and may block.
	Files func(ctx context.Context, who event.Author, v *conv.View, named []protocol.File) ([]*conv.Attachment, *protocol.Error)
	// Attach stores a file that a channel has received. It returns nil for one that no message can have. It may block.
	Attach func(conversation id.ID, by event.Author, name string, content []byte) (*conv.Attachment, error)
	// Sent is called with the files of a message once the message is accepted. It does not block.
	Sent func(conversation id.ID, named []*conv.Attachment)
	// Carry copies files from one conversation to another. It may block.
	Carry func(from, to id.ID, named []*conv.Attachment) *protocol.Error
	// Link derives the secret of a one-time link from the key of its command, so that a repeated command gets the same link.
	Link func(agent, key id.ID, invitation bool) (link string, hash []byte)
	// Password hashes a password. It computes for a while, so it may block. Errors: invalid, weak_password.
	Password func(ctx context.Context, owner *centre.Agent, key id.ID, password string) (encoded string, err *protocol.Error)
	// Confirm checks the current password before an agent replaces it by next. It computes too.
	// Errors: password_needed, wrong_password.
	Confirm func(ctx context.Context, agent id.ID, token []byte, present, next string) *protocol.Error
	// Queries limits the CPU time of queries; nil: it is not limited.
	Queries *cpushare.Scheduler
	// Exporter collects what is stored about a customer.
	Exporter Exporter
	// Uses counts how often canned responses are used.
	Uses *Uses
	// NextChange returns a channel that is closed when the log on this node gets further events; nil: readers that wait only poll.
	NextChange func() <-chan struct{}
	// Closing is closed when the gateway stops. It ends the commands that wait for events.
	Closing <-chan struct{}
	// Bans returns the customers, browsers and addresses that are refused.
	Bans func() *bans.State
	// Starts limits how many conversations a browser begins.
	Starts limit.Buckets[id.ID]
	// Mail connects and tests e-mail accounts; its functions may be nil.
	Mail Mail
	// Outgoing sends requests to integrations.
	Outgoing *outgoing.Client
	// Hooks sends signed requests; nil: there are none.
	Hooks Hooks
	// WhatsApp calls the Cloud API. It is nil only in tests that have no such channel.
	WhatsApp WhatsApp
	// ModelUsed counts a request to a model; nil: they are not counted.
	ModelUsed func(result string, tokens int)
	// Intake reads received e-mails. It is set before the first one is stored.
	Intake Intake
	// PausedMail returns how many e-mails of the cluster wait for the end of the pause. It may block; nil: none.
	PausedMail func(context.Context) int
	// InboxStarts limits how many conversations begin in an inbox that has such a limit.
	InboxStarts limit.Buckets[id.ID]
	// chunks limits the streams of each conversation.
	chunks limit.Buckets[id.ID]
	// impressions counts how often proactive messages are shown.
	impressions impressions
	// Push is needed for notifications while no page is open; nil: there are none.
	Push *Push

	// Logger gets the failures that no client is told about; nil: they are not logged.
	Logger *slog.Logger
	// Panics records the panics of requests; nil: they are not recovered.
	Panics *panics.Reporter

	keyUses       keyUses
	discovery     sso.Discovery
	provisioning  fifoMutex     // held by Provision
	signingIn     fifoMutex     // held by provisionSignIn
	uniques       atomic.Uint64 // counts the calls of unique
	articles      atomic.Uint64 // see ArticleChanges
	simulator     simulator
	directories   directories
	configChanges configChanges
	models        openai.Client
}

// Mail is what commands need of the part that sends e-mail.
type Mail struct {
	// Test may take up to 12 s.
	Test    func(ctx context.Context, inbox id.ID, to, language string) []protocol.MailFinding
	Preview func(inbox id.ID, language, text, signature string) protocol.PreviewMailOK
	// Invite sends an agent a sign-in link, and returns why that has failed, or nil. It may block.
	Invite func(ctx context.Context, inbox id.ID, to *centre.Agent, link, language string) *protocol.MailFinding
	// PasswordReset is like Invite, for a link that sets a new password.
	PasswordReset func(ctx context.Context, inbox id.ID, to *centre.Agent, link, language string) *protocol.MailFinding
	// Authorize begins a sign-in at a provider, and Connect returns the account that results from it. Connect may take up to 20 s.
	Authorize func(by, inbox id.ID, b *protocol.AuthorizeMail) (*protocol.AuthorizeMailOK, *protocol.Error)
	Connect   func(ctx context.Context, by id.ID, b *protocol.ConnectMail) (*centre.Mailbox, *protocol.Error)
}

// Push has the key for subscriptions of browsers, and the check of their push service.
type Push struct {
	Key   string                     // base64url, to subscribe with
	Takes func(endpoint string) bool // whether this node may send requests to that push service
}

// Exec is the execution of one command.
type Exec struct {
	*Env
	Caller *Caller
	Key    id.ID
	// Followed finds a conversation for a volatile command; nil when the caller does not follow it.
	Followed func(conversation id.ID) FollowedConversation

	inbound *conv.Post // the message of a Sender; nil for a command of a client
	loading bool       // the command loads a saved object into a Draft, so it is not checked again

	submitted atomic.Bool
	ended     atomic.Bool
	command   *Command
	done      Done
}

// view reads a conversation that the caller may read.
func (x *Exec) view(ctx context.Context, c id.ID) (*conv.View, *protocol.Error) {
	return x.Conversation(ctx, x.Caller, c)
}
