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

// FromCentre reads the published articles for an inbox, which is given by its name or id, and says what they are. The inbox may be empty if
// the customers of all inboxes have the same articles. Nothing in the centre changes.
func FromCentre(ctx context.Context, api centrefile.API, inbox string) (source string, all []Article, _ error) {
	var config protocol.ConfigOK
	if err := api(ctx, "config", protocol.Empty{}, &config); err != nil {
		return "", nil, err
	}
	var names []string
	for _, i := range config.Inboxes {
		names = append(names, strconv.Quote(i.Name))
	}
	source = "the centre's published articles"
	find := protocol.FindArticles{Limit: articles.MaxFound}
	if inbox != "" {
		at := slices.IndexFunc(config.Inboxes, func(i protocol.InboxConfig) bool { return i.ID == inbox || fold(i.Name) == fold(inbox) })
		if at < 0 {
			return "", nil, fmt.Errorf("the centre has no inbox %q; its inboxes are %s", inbox, strings.Join(names, ", "))
		}
		source, find.Inbox = "the published articles for the inbox "+names[at], config.Inboxes[at].ID
	}
	for more := true; more; {
		var ok protocol.ArticlesOK
		if err := api(ctx, "articles", find, &ok); err != nil {
			return "", nil, err
		}
		for _, a := range ok.Articles {
			if a.Inbox != "" && inbox == "" && len(names) > 1 {
				return "", nil, fmt.Errorf("the inboxes have different articles; choose one with --inbox: %s", strings.Join(names, ", "))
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
		return "", nil, errors.New("the centre has no published articles for these customers")
	}
	return source, all, nil
}
