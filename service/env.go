package service

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"parley/actors/stages"
	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/redact"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/internal/panics"
	"parley/service/admission"
	"parley/service/backend"
	"parley/service/limit"
	"parley/service/meaning"
	"parley/service/tracing"
)

// Env is what all commands need; a gateway has one. The packages of the commands get their other dependencies in their constructors.
type Env struct {
	Table     *Table // set by commands.New
	Backend   backend.Backend
	Now       func() time.Time
	TextLimit int    // code points of a message
	PublicURL string // under which customers reach the node, for links
	// NoPublicURL is set if none is configured. PublicURL is then where the node listens.
	NoPublicURL bool
	// Queries limits the CPU time of queries; nil: it is not limited.
	Queries *cpushare.Scheduler
	// Admission limits new work while the cluster is overloaded; nil: it is not limited.
	Admission *admission.Controller
	// Meaning finds the articles that are similar to a question; nil: words alone decide.
	Meaning *meaning.Search
	// Bans returns the customers, browsers and addresses that are refused.
	Bans func() *bans.State
	// RecentSeq returns the seq of a public number if this node has it in memory; nil: it is always read from the log.
	RecentSeq func(conversation id.ID, pub uint64) (seq uint64, known bool)
	// ConfigConfirmed reports whether the node may trust its copy of the configuration, and may block; nil: it may.
	ConfigConfirmed func(context.Context) bool
	// InboxStarts limits how many conversations begin in an inbox that has such a limit.
	InboxStarts limit.Buckets[id.ID]
	// CustomerMessages limits the messages of each customer, whatever their transport is.
	CustomerMessages *limit.Customers

	// Logger gets the failures that no client is told about.
	Logger *slog.Logger
	// Tracer logs slow commands and exports traces; nil: commands are not measured.
	Tracer *tracing.Tracer
	// Panics records the panics of requests; nil: they are not recovered.
	Panics *panics.Reporter

	uses       uses
	uniques    atomic.Uint64 // counts the calls of Unique
	thresholds thresholdLog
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

// Exec is the execution of one command.
type Exec struct {
	*Env
	Caller *Caller
	Key    id.ID
	// Followed finds a conversation for a volatile command; nil when the caller does not follow it.
	Followed func(conversation id.ID) FollowedConversation
	// Target, Conv and Follow are the object of the command, if its Scope sets them.
	Target id.Ref
	Conv   *conv.View
	Follow FollowedConversation

	Inbound *conv.Post // the message of a Sender; nil for a command of a client
	Entered bool       // the caller of a Sender is an entered record
	Loading bool       // the command loads a saved object into a Draft, so it is not checked again

	Timer stages.Timer // started by Command.BeginTrace

	submitted atomic.Bool
	ended     atomic.Bool
	command   *Command
	done      Done
	slot      *admission.Slot // of a start that has not ended
}

// View reads a conversation that the caller may read.
func (x *Exec) View(ctx context.Context, c id.ID) (*conv.View, *protocol.Error) {
	return x.Conversation(ctx, x.Caller, c)
}

// MessageLimit returns how many code points the text of a message can have.
func (e *Env) MessageLimit() int { return min(e.TextLimit, conversation.MaxText) }

// ArticleURL returns the address of the public page of an article.
func (e *Env) ArticleURL(inbox, article id.ID) string {
	return e.PublicURL + "/articles/" + id.Format(id.Inbox, inbox) + "/" + id.Format(id.Articles, article)
}

// Masker returns what masks the texts of a conversation that do not pass through its entity.
func (e *Env) Masker(v *conv.View) *redact.Masker {
	return e.Backend.Config().Masker(id.FromBytes(v.GetInbox()))
}

// Files stores the attachments of conversations. It is implemented by gateway/files.
type Files interface {
	// Named checks the files that a message names and determines their properties. It reads files and may block.
	Named(ctx context.Context, who event.Author, v *conv.View, named []protocol.File) ([]*conv.Attachment, *protocol.Error)
	// Attach stores a file that a channel has received. It returns nil for one that no message can have. It may block.
	Attach(conversation id.ID, by event.Author, name string, content []byte) (*conv.Attachment, error)
	// Sent is called with the files of a message once the message is accepted. It does not block.
	Sent(conversation id.ID, named []*conv.Attachment)
	// Carry copies files from one conversation to another. It may block.
	Carry(from, to id.ID, named []*conv.Attachment) *protocol.Error
}
