package articlefolder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"parley/cmd/parley/internal/sitemarkup"
	"parley/gateway/protocol"
	"parley/service/htmlconv"
)

// Article is a converted file.
type Article struct {
	protocol.Article          // with the name of its category, and without an inbox
	Linked           bool     // it has links to other articles of the folder
	Problems         []string // what was left out or assumed
	// Withheld says that the file must not be public: its site hides it, or it has marks that are
	// not understood. Its state is then draft.
	Withheld bool
}

// Addresses says what to write for the files that an article names. Without a function, only
// the descriptions of pictures or the texts of links remain.
type Addresses struct {
	// Picture stores a picture and returns its address.
	Picture func(content []byte) (string, error)
	// Article returns the address of the article with a path, or "" if it has none.
	Article func(file string) string
}

// conversion is a call of Convert.
type conversion struct {
	folder    *Folder
	file      string
	addresses Addresses
	article   Article
	included  []string // the paths of the files that it includes
}

// Convert reads one of f.Articles. Its error does not name the file.
//
// The headings and the web address of a file are known once it has been converted. So links are
// complete only after each file has been converted once.
func (f *Folder) Convert(file string, addresses Addresses) (*Article, error) {
	c := &conversion{folder: f, file: file, addresses: addresses}
	matter, text, guessed, err := f.readPage(file)
	if err != nil {
		return nil, err
	}
	if guessed {
		c.problem("it is not in UTF-8, and was read as Windows-1252")
	}
	if why := f.whyHidden(file); why != "" {
		c.withhold("it becomes a draft, because %s", why)
	}
	c.article.Title = strings.TrimSpace(matter.Title)
	converted, unknown, err := c.convert(text)
	if err != nil {
		return nil, err
	}
	c.complete(matter, converted)
	for _, mark := range unknown {
		c.withhold("line %d: %.60q is not understood, so the page becomes a draft",
			mark.Line, mark.Text)
	}
	if strings.Contains(c.article.Title, "{{") || strings.Contains(c.article.Title, "{%") {
		c.withhold("its title is not understood, so the page becomes a draft")
	}
	if c.article.Withheld {
		c.article.State = protocol.ArticleDraft
	} else {
		f.titles[file] = c.article.Title
	}
	f.remember(file, converted)
	return &c.article, nil
}

// convert returns the article for the text of the file, and the marks that are not understood.
func (c *conversion) convert(text string) (htmlconv.Result, []sitemarkup.Mark, error) {
	o := htmlconv.Options{Picture: c.picture, Link: c.link, Title: c.takeTitle, Page: true}
	if hasType(c.file, htmlTypes) {
		converted, err := htmlconv.Convert(c.withoutConfluence(text), o)
		c.article.Problems = append(c.article.Problems, converted.Warnings()...)
		return converted, sitemarkup.Leftovers(text, converted.Text, true), err
	}
	o.Page = false
	markdown, unknown := sitemarkup.Convert(text, sitemarkup.Options{
		MDX:       hasType(c.file, []string{".mdx"}) || c.folder.site.generator == docusaurus,
		Hugo:      c.folder.site.generator == hugo,
		Include:   c.include,
		Title:     c.title,
		Parameter: c.parameter,
	})
	converted, err := htmlconv.ConvertMarkdown(markdown, o)
	if len(unknown) == 0 {
		unknown = sitemarkup.Leftovers(text, converted.Text, false)
	}
	return converted, unknown, err
}

// include returns the text of a Markdown file of the folder.
func (c *conversion) include(name string) (string, bool) {
	for _, file := range c.candidates(name) {
		file = c.folder.find(file)
		if !hasType(file, markdownTypes) {
			continue
		}
		_, text, _, err := c.folder.readPage(file)
		if !slices.Contains(c.included, file) {
			c.included = append(c.included, file)
		}
		return text, err == nil
	}
	return "", false
}

func (c *conversion) complete(matter frontMatter, converted htmlconv.Result) {
	a := &c.article
	language, page := c.folder.languageOf(c.file)
	name := nameOf(page)
	// Editors that export a file write its name as the title.
	if strings.TrimSuffix(converted.Title, ".md") == name && orderPrefix.MatchString(name) {
		converted.Title = ""
	}
	a.Title = cmp.Or(a.Title, converted.Title, readable(name))
	a.Text = converted.Text
	a.Language = cmp.Or(matter.Language, matter.Lang, converted.Language, language)
	a.State = strings.ToLower(matter.State)
	if isDraft(matter) {
		a.Withheld = true // the author expects a draft, so it is no problem
	}
	if category := cmp.Or(matter.Category, c.folder.categoryOf(c.file)); category != "" {
		a.Category = &category
	}
	if len(matter.Questions) > 0 {
		a.Questions = &matter.Questions
	}
}

// takeTitle makes a heading the title, unless the front matter has another one.
func (c *conversion) takeTitle(heading string) bool {
	c.article.Title = cmp.Or(c.article.Title, heading)
	return strings.EqualFold(c.article.Title, heading)
}

func (c *conversion) problem(format string, args ...any) {
	c.article.Problems = append(c.article.Problems, fmt.Sprintf(format, args...))
}

// withhold makes the article a draft, and reports why.
func (c *conversion) withhold(format string, args ...any) {
	c.article.Withheld = true
	c.problem(format, args...)
}
