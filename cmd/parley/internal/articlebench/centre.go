package articlebench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/articles"
	"parley/gateway/protocol"
)

// FindInbox returns the inbox with a name or an id.
func FindInbox(inboxes []protocol.InboxConfig, inbox string) (*protocol.InboxConfig, error) {
	at := slices.IndexFunc(inboxes, func(i protocol.InboxConfig) bool {
		return i.ID == inbox || fold(i.Name) == fold(inbox)
	})
	if at < 0 {
		return nil, fmt.Errorf("the centre has no inbox %q; its inboxes are %s", inbox, InboxNames(inboxes))
	}
	return &inboxes[at], nil
}

// ActiveInboxes returns the inboxes that are not archived.
func ActiveInboxes(all []protocol.InboxConfig) []protocol.InboxConfig {
	return slices.DeleteFunc(slices.Clone(all), func(i protocol.InboxConfig) bool { return i.Archived != nil && *i.Archived })
}

// InboxNames lists inboxes for an error.
func InboxNames(inboxes []protocol.InboxConfig) string {
	var names []string
	for _, i := range ActiveInboxes(inboxes) {
		names = append(names, strconv.Quote(i.Name))
	}
	return strings.Join(names, ", ")
}

// ErrNoArticles is the error of FromCentre if it finds none.
var ErrNoArticles = errors.New("the centre has no published articles for these customers")

// FromCentre reads the published articles for an inbox, which is given by its name or id, and says what they are. The inbox may be empty if
// the customers of all inboxes have the same articles. Nothing in the centre changes.
func FromCentre(ctx context.Context, api centrefile.API, inbox string) (source string, all []Article, _ error) {
	var config protocol.ConfigOK
	if err := api(ctx, "config", protocol.Empty{}, &config); err != nil {
		return "", nil, err
	}
	source = "the centre's published articles"
	find := protocol.FindArticles{Limit: articles.MaxFound}
	if inbox != "" {
		found, err := FindInbox(config.Inboxes, inbox)
		if err != nil {
			return "", nil, err
		}
		source, find.Inbox = "the published articles for the inbox "+strconv.Quote(found.Name), found.ID
	}
	for more := true; more; {
		var ok protocol.ArticlesOK
		if err := api(ctx, "articles", find, &ok); err != nil {
			return "", nil, err
		}
		for _, a := range ok.Articles {
			if a.Inbox != "" && inbox == "" && len(ActiveInboxes(config.Inboxes)) > 1 {
				return "", nil, fmt.Errorf("the inboxes have different articles; choose one with --inbox: %s", InboxNames(config.Inboxes))
			}
			article := Article{ID: a.ID, Title: a.Title, Text: a.Text, Language: a.Language}
			if a.Questions != nil {
				article.Questions = *a.Questions
			}
			all = append(all, article)
			find.After = a.Cursor
		}
		more = ok.More && len(ok.Articles) > 0
	}
	if len(all) == 0 {
		return "", nil, ErrNoArticles
	}
	return source, all, nil
}
