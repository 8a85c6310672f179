package main

import (
	"context"
	"fmt"

	"parley/cmd/parley/internal/moving"
	"parley/engine/locale"
)

// importArticlesCmd is `parley import articles`.
type importArticlesCmd struct {
	importFlags
	Folder   string `arg:"" help:"The folder. Its subfolders become categories."`
	Inbox    string `help:"The inbox whose customers read the articles. By default, all do." placeholder:"NAME"`
	Language string `help:"Language of the files that name none, such as de or pt-BR." placeholder:"TAG"`
	State    string `help:"State of new articles: published, internal or draft." enum:"published,internal,draft" default:"published"`
	Update   bool   `help:"Replace the text of articles that differ, and unpublish hidden ones."`
}

func (c *importArticlesCmd) Run(ctx context.Context, s streams) error {
	if c.Language != "" && !locale.Valid(c.Language) {
		return usageError{fmt.Errorf("--language must be a tag such as de or pt-BR, not %q", c.Language)}
	}
	public, err := c.publicURL()
	if err != nil {
		return err
	}
	o := moving.ArticleOptions{
		Inbox: c.Inbox, Language: locale.Normalize(c.Language), State: c.State,
		PublicURL: public, Update: c.Update, DryRun: c.DryRun,
	}
	return c.runImport(ctx, s, func(to *moving.Centre, summary *moving.Summary) error {
		return moving.ImportArticles(ctx, c.Folder, to, o, summary)
	})
}
