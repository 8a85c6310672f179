// Package moving exports a centre, and imports an export or the history of another product, through the public API. Sources produce
// records, and Import writes them. docs/reference/export-format.md describes the format.
package moving

import (
	"cmp"
	"context"
	"errors"

	"parley/gateway/protocol"
	"parley/service/htmlconv"
)

// format is the version of the format of exports.
const format = 1

// Record is one line of an export. Exactly one field is set.
type Record struct {
	Export         *Header                    `json:"export,omitempty"`
	Settings       string                     `json:"settings,omitempty"` // YAML, as in package centrefile
	Integrations   *Integrations              `json:"integrations,omitempty"`
	SignIn         *protocol.SignInSettings   `json:"sign_in,omitempty"` // with names in place of ids
	Inbox          string                     `json:"inbox,omitempty"`
	Agent          *Agent                     `json:"agent,omitempty"`
	Team           *Team                      `json:"team,omitempty"`
	Label          string                     `json:"label,omitempty"`
	Attribute      *protocol.Attribute        `json:"attribute,omitempty"`
	CannedResponse *CannedResponse            `json:"canned_response,omitempty"`
	Article        *Article                   `json:"article,omitempty"` // with the names of its inbox and category
	Category       *Category                  `json:"article_category,omitempty"`
	Picture        *Picture                   `json:"article_picture,omitempty"`
	View           *protocol.ArchivedView     `json:"view,omitempty"`
	Conversation   *Conversation              `json:"conversation,omitempty"`
	Customer       *protocol.ArchivedCustomer `json:"customer,omitempty"`
	End            *Trailer                   `json:"end,omitempty"`

	// UnpublishedArticle is a draft or an internal article. It has a key of its own, because an older release would ignore the state of an
	// Article and publish it.
	UnpublishedArticle *Article `json:"unpublished_article,omitempty"`

	// Problem says what a source leaves out. Conversation.Load may emit one too: from any goroutine, and after Source.Read has returned.
	Problem string `json:"-"`
}

// Article is an article, and how other articles of its source link to it.
type Article struct {
	protocol.Article
	// Paths has the paths of its pages in the source, each with the name of its inbox or "".
	Paths map[string]string `json:"paths,omitempty"`

	anchors htmlconv.Anchors // nil if the anchors of its headings stay the same
}

// articleRecord returns the record of an article. That of a published one has no state, so that older releases know all of its fields.
func articleRecord(a Article) Record {
	if a.State != "" && a.State != protocol.ArticlePublished {
		return Record{UnpublishedArticle: &a}
	}
	a.State = ""
	return Record{Article: &a}
}

// anyArticle returns the article of a record in any state, or nil.
func (r Record) anyArticle() *Article { return cmp.Or(r.Article, r.UnpublishedArticle) }

// Header is the first record.
type Header struct {
	Format int `json:"format"`
}

// Trailer is the last record.
type Trailer struct {
	Records int `json:"records"` // before this one
	Files   int `json:"files"`
}

// Agent is an account without a password.
type Agent struct {
	Login       string   `json:"login"`
	Name        string   `json:"name"`
	Email       string   `json:"email,omitempty"`
	Queues      []string `json:"queues,omitempty"`
	Deactivated bool     `json:"deactivated,omitempty"`
}

// Team has the logins of its members.
type Team struct {
	Name    string   `json:"name"`
	Members []string `json:"members,omitempty"`
}

// CannedResponse is for a queue or for everyone. Its actions and mentions have names in place of ids.
type CannedResponse struct {
	protocol.CannedText
	Queue   string            `json:"queue,omitempty"`
	Actions []protocol.Action `json:"actions,omitempty"`
}

// Conversation has any number of events, with texts of any length. The hash of a file is what Source.File takes.
type Conversation struct {
	protocol.ArchivedConversation

	// Load, if it is not nil, adds the events. It is called only if the centre needs them, and for several conversations at once. It returns
	// the authors who may be no agents any more. Errors: ErrGone.
	Load func(ctx context.Context) ([]Agent, error) `json:"-"`
}

// ErrGone is returned for a file or a conversation that a source does not provide. The import reports it and goes on.
var ErrGone = errors.New("not available")

// Source is where an import comes from.
type Source interface {
	// Read calls emit with each record, and returns the first error of emit. Agents and attributes come before what names them, and
	// customers after all conversations.
	Read(ctx context.Context, emit func(Record) error) error
	// File returns the content of a file. Errors: ErrGone.
	File(ctx context.Context, hash string) ([]byte, error)
}

// emitEach emits the records that each function reads.
func emitEach(ctx context.Context, emit func(Record) error, reads ...func(context.Context) ([]Record, error)) error {
	for _, read := range reads {
		records, err := read(ctx)
		if err != nil {
			return err
		}
		for _, r := range records {
			if err := emit(r); err != nil {
				return err
			}
		}
	}
	return nil
}
