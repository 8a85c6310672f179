package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"maps"
	"slices"
	"strings"
	"uuid"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Options are those of an import.
type Options struct {
	DryRun       bool                // write nothing, and count what would be written
	SkipSettings bool                // ignore the settings of an export, except for names
	Getenv       func(string) string // returns the secrets that the settings name
	Plan         io.Writer           // gets the changes of the settings
	PublicURL    string              // of the centre, for links between articles
}

// writer is an import in progress. Except for the settings of an export and the links between
// articles, it only creates what the centre lacks, and changes nothing.
type writer struct {
	Options
	centre  *Centre
	source  Source
	summary *Summary

	version       uint64            // of the configuration after the last write
	pool          string            // for new queues
	fileBytes     int64             // the largest file that the centre takes
	ids           map[string]string // by nameKey; "" for an object that the centre has refused
	responses     map[string]bool   // by queue and short name
	takesSettings bool              // the centre had no conversations when the settings came
	skipped       map[string]names  // by nameKey: of the settings that are not applied

	choices map[string][]string // of the centre's choice attributes, by key

	articles map[string][]existingArticle // by articleKey: those that no record has matched yet
	links    articleLinks

	categories     map[string]string // ids by folded key; "" for one that the centre has refused
	pictures       map[string]string // the source's, by name: what Source.File takes
	storedPictures map[string]bool   // the centre's, by name

	largeUpload chan struct{} // large files take turns, because on a slow connection they would all miss their deadlines

	pending          []*Conversation
	pendingCustomers []protocol.ArchivedCustomer

	seed             maphash.Seed
	withConversation map[uint64]struct{} // hashes of the ids of the customers who came with a conversation
}

// Import writes the records of a source to a centre. After an error it can be run again, and then writes the rest.
func Import(ctx context.Context, from Source, to *Centre, o Options, s *Summary) error {
	w := &writer{Options: o, centre: to, source: from, summary: s, seed: maphash.MakeSeed(), withConversation: map[uint64]struct{}{},
		pictures: map[string]string{}, largeUpload: make(chan struct{}, 1)}
	w.links = articleLinks{targets: map[string]linkedPage{}, sources: map[string]bool{}}
	if o.DryRun {
		return w.run(ctx)
	}
	return to.whileLocked(ctx, w.run)
}

func (w *writer) run(ctx context.Context) error {
	defer w.summary.showProgress()()
	if err := w.readCentre(ctx); err != nil {
		return err
	}
	// A missing permission or an old cluster version is found before anything is created.
	if _, err := w.request(ctx, []protocol.ArchivedConversation{{}}, true); err != nil {
		return err
	}
	if err := w.source.Read(ctx, func(r Record) error { return w.write(ctx, r) }); err != nil {
		return err
	}
	if err := w.flushCustomers(ctx); err != nil {
		return err
	}
	return w.relinkArticles(ctx) // last, because the first inbox may come with a conversation
}

func nameKey(prefix, name string) string { return prefix + " " + spelling.Login(name) }

func articleKey(a *protocol.Article) string {
	return spelling.Login(a.Title) + "\n" + strings.ToLower(a.Language) + "\n" + spelling.Login(a.Inbox)
}

func responseKey(r *CannedResponse) string { return nameKey(spelling.Login(r.Queue), r.Short) }

func newID() id.ID { return id.ID(uuid.NewV7()) }

// readCentre reads what the centre has, from a node that knows of the writes so far.
func (w *writer) readCentre(ctx context.Context) error {
	all, err := w.centre.contents(ctx)
	for attempt := 1; err == nil && all.config.Version < w.version; attempt++ {
		if attempt == attempts {
			return errors.New("a node of the centre does not get the new settings")
		}
		backoff.Sleep(ctx, retryDelay(attempt))
		if err = ctx.Err(); err == nil {
			all, err = w.centre.contents(ctx)
		}
	}
	if err != nil {
		return err
	}
	w.version, w.ids, w.responses = all.config.Version, map[string]string{}, map[string]bool{}
	if len(all.config.Pools) > 0 {
		w.pool = all.config.Pools[0].ID
	}
	for i, name := range all.names {
		w.remember(i, name)
	}
	w.choices = map[string][]string{}
	for _, a := range all.config.Attributes {
		if a.Type == "choice" {
			w.choices[a.Key] = a.Choices
		}
	}
	for _, r := range all.responses {
		w.responses[responseKey(&r)] = true
	}
	w.rememberArticles(all)
	return nil
}

func (w *writer) remember(object, name string) {
	prefix, _, _ := strings.Cut(object, "_")
	w.ids[nameKey(prefix, name)] = object
}

func (w *writer) write(ctx context.Context, r Record) error {
	o := &objects{writer: w, ctx: ctx}
	switch {
	case r.Conversation != nil:
		w.withConversation[maphash.String(w.seed, r.Conversation.Customer.ID)] = struct{}{}
		if w.pending = append(w.pending, r.Conversation); len(w.pending) == batchRecords {
			return w.flush(ctx)
		}
	case r.Customer != nil:
		return w.customer(ctx, r.Customer)
	case r.Settings != "" && w.SkipSettings:
		w.readNames(r.Settings)
	case r.Settings != "":
		return w.settings(ctx, r.Settings)
	case r.Integrations != nil && w.takesSettings:
		o.integrations(r.Integrations)
	case r.SignIn != nil && w.takesSettings:
		o.signIn(r.SignIn)
	case r.Inbox != "":
		o.inbox(r.Inbox, r.Inbox)
	case r.Agent != nil:
		o.agent(*r.Agent)
	case r.Team != nil:
		o.team(r.Team)
	case r.Label != "":
		o.label(r.Label)
	case r.Attribute != nil:
		o.attribute(*r.Attribute)
	case r.CannedResponse != nil:
		response := *r.CannedResponse
		w.checkMentions(fmt.Sprintf("the canned response %.60q", response.Short), response.Text)
		response.Text = centrefile.MentionsByID(response.Text, func(k id.Kind, name string) string {
			if w.ids[nameKey(k.Prefix(), name)] == "" {
				w.summary.problem("the canned response %.60q no longer mentions %.60q, whom the centre lacks", response.Short, name)
			}
			return o.existing(k, name)
		})
		o.response(&response)
	case r.View != nil:
		return w.view(ctx, *r.View)
	case r.Category != nil:
		o.category(*r.Category)
	case r.Picture != nil:
		w.pictures[r.Picture.Name] = r.Picture.Hash
	case r.Article != nil:
		o.article(*r.Article)
	case r.UnpublishedArticle != nil:
		a := *r.UnpublishedArticle
		a.State = cmp.Or(a.State, protocol.ArticleDraft)
		o.article(a)
	case r.Problem != "":
		w.summary.problem("%s", r.Problem)
	}
	return o.err
}

// checkMentions reports the mentions that have the id of another centre. Exports of earlier releases do not say whose it is.
func (w *writer) checkMentions(where, text string) {
	for _, object := range centrefile.MentionedIDs(text) {
		if !slices.Contains(slices.Collect(maps.Values(w.ids)), object) {
			w.summary.problem("%s mentions @%s, which is nobody in this centre: enter the mention again", where, object)
		}
	}
}
