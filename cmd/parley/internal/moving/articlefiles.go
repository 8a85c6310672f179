package moving

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"unicode/utf8"

	"parley/cmd/parley/internal/articlefolder"
	"parley/engine/id"
	"parley/engine/locale"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// ArticleOptions are those of ImportArticles.
type ArticleOptions struct {
	Inbox     string // name or id; "" = all
	Language  string // of the files that name none
	State     string // of new articles whose files name none; "" = draft
	PublicURL string // of the centre, for links between articles
	Update    bool   // replace the text of an article that differs from its file
	Publish   bool   // publish the drafts whose files name no other state
	DryRun    bool
}

// articleFile is a file and the article that stands for it.
type articleFile struct {
	*articlefolder.Article // without links to other files; nil if the file is left out

	path    string
	saved   *protocol.ArticleRow // nil if the centre has none
	created bool                 // by this run

	part int          // from 0, if the file has several articles
	next *articleFile // the next part, or nil
}

// articleImport is a call of ImportArticles.
type articleImport struct {
	*objects
	options ArticleOptions
	folder  *articlefolder.Folder
	files   map[string]*articleFile // by path; of a file with several parts, the first
	order   []*articleFile          // all files and parts
	inboxID string                  // "" = all
	pages   string                  // the URL that precedes the id of an article; "" without inboxes
}

// ImportArticles creates an article for each Markdown or HTML file of a folder that has none yet.
// Links need the ids of their targets, so they are added in a second step. After an error it can be
// run again, and then writes the rest.
func ImportArticles(ctx context.Context, dir string, to *Centre, o ArticleOptions, s *Summary) error {
	folder, err := articlefolder.Open(dir)
	if err != nil {
		return err
	}
	defer folder.Close()
	run := func(ctx context.Context) error {
		w := &writer{DryRun: o.DryRun, centre: to, summary: s}
		x := &articleImport{objects: &objects{writer: w, ctx: ctx}, options: o, folder: folder}
		return x.run()
	}
	if o.DryRun {
		return run(ctx)
	}
	return to.whileLocked(ctx, run)
}

func (x *articleImport) run() error {
	defer x.summary.showProgress()()
	all, err := x.centre.contents(x.ctx)
	if err != nil {
		return err
	}
	x.rememberArticles(all)
	if err := x.chooseInbox(all.config.Inboxes); err != nil {
		return err
	}
	for _, problem := range x.folder.Problems {
		x.summary.problem("%s", problem)
	}
	x.files = map[string]*articleFile{}
	for _, path := range x.folder.Articles {
		x.files[path] = &articleFile{Article: &articlefolder.Article{}, path: path}
		x.order = append(x.order, x.files[path])
	}
	x.eachFile(func(f *articleFile) {
		x.convert(f, articlefolder.Addresses{})
		x.summary.count("files", "read", 1)
	})
	x.splitLongFiles()
	x.match(all.articleRows)
	x.eachFile(x.create)
	x.eachFile(x.update)
	return cmp.Or(x.err, x.ctx.Err())
}

func (x *articleImport) chooseInbox(inboxes []protocol.InboxConfig) error {
	wanted := x.options.Inbox
	var names, ids []string
	for _, inbox := range inboxes {
		names = append(names, inbox.Name)
		active := inbox.Archived == nil || !*inbox.Archived
		if wanted == "" && active || wanted == inbox.ID || spelling.Login(wanted) == spelling.Login(inbox.Name) {
			ids = append(ids, inbox.ID)
		}
	}
	switch {
	case wanted == "":
	case len(ids) == 0:
		return fmt.Errorf("the centre has no inbox %q, only %q", wanted, names)
	case len(ids) > 1:
		return fmt.Errorf("several inboxes are called %q: name one of %q", wanted, ids)
	default:
		x.inboxID = ids[0]
	}
	if len(ids) > 0 {
		x.pages = pagesURL(x.options.PublicURL, slices.Min(ids))
	}
	return nil
}

// eachFile visits the files that are not left out, until the import fails.
func (x *articleImport) eachFile(visit func(*articleFile)) {
	for _, f := range x.order {
		if f.Article != nil && x.err == nil && x.ctx.Err() == nil {
			visit(f)
		}
	}
}

// refuse leaves a file out of the remaining steps.
func (x *articleImport) refuse(f *articleFile, why string) {
	f.Article = nil
	if f.created {
		x.summary.problem("%s: its article lacks the links to other articles: %s", f.path, why)
		return
	}
	x.summary.count("articles", protocol.ImportRefused, 1)
	x.summary.problem("%s: %s", f.path, why)
}

// convert reads a file, and reports whether the import goes on with it.
func (x *articleImport) convert(f *articleFile, addresses articlefolder.Addresses) bool {
	a, err := x.folder.Convert(f.path, addresses)
	if err != nil {
		x.refuse(f, err.Error())
		return false
	}
	if f.isSplit() {
		x.keepPart(f, a)
	}
	if length := utf8.RuneCountInString(a.Text); length > maxArticle {
		const why = "it has %d characters, and an article up to %d: split it"
		x.refuse(f, fmt.Sprintf(why, length, maxArticle))
		return false
	}
	a.Inbox = x.inboxID
	a.Language = cmp.Or(locale.Normalize(a.Language), a.Language, x.options.Language)
	f.Article = a
	return x.err == nil
}

// match finds the article of each file by title, language and inbox. Among several, the category
// decides, and then the order.
func (x *articleImport) match(rows []protocol.ArticleRow) {
	free := map[string][]*protocol.ArticleRow{}
	for _, row := range rows {
		key := articleKey(&row.Article)
		free[key] = append(free[key], &row)
	}
	for _, anyCategory := range []bool{false, true} {
		x.eachFile(func(f *articleFile) {
			key := articleKey(&f.Article.Article)
			category, known := x.categories[spelling.Login(valueOf(f.Category))]
			i := slices.IndexFunc(free[key], func(row *protocol.ArticleRow) bool {
				return anyCategory || (known || f.Category == nil) && valueOf(row.Category) == category
			})
			if f.saved == nil && i >= 0 {
				f.saved = free[key][i]
				free[key] = slices.Delete(free[key], i, i+1)
			}
		})
	}
}

// create stores the pictures of a file, and its article if that is new.
func (x *articleImport) create(f *articleFile) {
	addresses := articlefolder.Addresses{Picture: x.storePicture}
	if f.isSplit() {
		addresses.Article = x.linkStandIn // so that the parts end where they will with links
	}
	if !x.convert(f, addresses) {
		return
	}
	for _, problem := range f.Problems {
		x.summary.problem("%s: %s", f.path, problem)
	}
	if spelling.Blank(f.Text) {
		x.refuse(f, "it has no text beside its title")
		return
	}
	if f.saved != nil {
		return
	}
	a := f.Article.Article
	a.Category = x.categoryID(a.Category)
	a.State = cmp.Or(a.State, x.options.State, protocol.ArticleDraft)
	if article := x.save(f, protocol.PutArticle{Article: a}); article != "" {
		f.saved, f.created = &protocol.ArticleRow{ID: article, Article: a}, true
		x.summary.count("articles", protocol.ImportCreated, 1)
		if a.State == protocol.ArticleDraft && !x.publishes(f) {
			x.summary.count("drafts", protocol.ImportCreated, 1)
		}
	}
}

// save returns the id of the article, or "" if it is not saved.
func (x *articleImport) save(f *articleFile, body protocol.PutArticle) string {
	if x.err != nil {
		return ""
	}
	if x.DryRun {
		return id.Format(id.Articles, newID())
	}
	var ok protocol.OfArticle
	err := x.centre.callOnce(x.ctx, "put_article", body, &ok)
	if why := refusedOrTooOld(err); why != "" {
		x.refuse(f, why)
		return ""
	}
	x.err = err
	return ok.Article
}
