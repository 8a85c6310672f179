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
	Folder   string  `arg:"" help:"The folder. Its subfolders become categories."`
	Inbox    string  `help:"The inbox whose customers read the articles. By default, all do." placeholder:"NAME"`
	Language string  `help:"Language of the files that name none, such as de or pt-BR." placeholder:"TAG"`
	State    *string `help:"State of new articles: draft (default), internal or published." enum:"draft,internal,published"`
	Update   bool    `help:"Replace the text of articles that differ, and unpublish hidden ones."`
	Publish  bool    `help:"Publish the drafts of the folder, except those that their files hide."`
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
		Inbox: c.Inbox, Language: locale.Normalize(c.Language), PublicURL: public,
		Update: c.Update, Publish: c.Publish, DryRun: c.DryRun,
	}
	if c.State != nil {
		o.State = *c.State
	}
	return c.runImport(ctx, s, func(to *moving.Centre, summary *moving.Summary) error {
		return moving.ImportArticles(ctx, c.Folder, to, o, summary)
	})
}
