package articlefolder

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"parley/gateway/protocol"
	"parley/service/htmlconv"
)

// Article is a converted file.
type Article struct {
	protocol.Article          // with the name of its category, and without an inbox
	Linked           bool     // it has links to other articles of the folder
	Problems         []string // what was left out or assumed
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
}

// Convert reads one of f.Articles. Its error does not name the file.
//
// The headings and the web address of a file are known once it has been converted. So links are
// complete only after each file has been converted once.
func (f *Folder) Convert(file string, addresses Addresses) (*Article, error) {
	c := &conversion{folder: f, file: file, addresses: addresses}
	data, err := f.read(file, htmlconv.MaxBytes)
	if err != nil {
		return nil, err
	}
	text, guessed, err := decode(data)
	if err != nil {
		return nil, err
	}
	if guessed {
		c.problem("it is not in UTF-8, and was read as Windows-1252")
	}
	matter, text, err := cutFrontMatter(text)
	if err != nil {
		return nil, err
	}
	c.article.Title = strings.TrimSpace(matter.Title)
	o := htmlconv.Options{Picture: c.picture, Link: c.link, Title: c.takeTitle}
	convert := htmlconv.ConvertMarkdown
	if hasType(file, htmlTypes) {
		convert, o.Page = htmlconv.Convert, true
	}
	converted, err := convert(text, o)
	if err != nil {
		return nil, err
	}
	f.remember(file, converted)
	c.complete(matter, converted)
	return &c.article, nil
}

func (c *conversion) complete(matter frontMatter, converted htmlconv.Result) {
	a := &c.article
	name := strings.TrimSuffix(path.Base(c.file), path.Ext(c.file))
	// Editors that export a file write its name as the title.
	if strings.TrimSuffix(converted.Title, ".md") == name && orderPrefix.MatchString(name) {
		converted.Title = ""
	}
	a.Title = cmp.Or(a.Title, converted.Title, readable(name))
	a.Text = converted.Text
	a.Language = cmp.Or(matter.Language, matter.Lang, converted.Language)
	a.State = strings.ToLower(matter.State)
	published := strings.ToLower(fmt.Sprint(matter.Published))
	if matter.Draft || published == "false" || published == "no" {
		a.State = protocol.ArticleDraft
	}
	if category := cmp.Or(matter.Category, categoryOf(c.file)); category != "" {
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

// resolve returns the path for an address in the file. One that begins with "/" starts at the folder.
func (c *conversion) resolve(address string) string {
	if end := strings.IndexAny(address, "?#"); end >= 0 {
		address = address[:end]
	}
	if unescaped, err := url.PathUnescape(address); err == nil {
		address = unescaped
	}
	address = strings.ReplaceAll(address, `\`, "/")
	if strings.HasPrefix(address, "/") {
		return path.Join(".", address)
	}
	return path.Join(path.Dir(c.file), address)
}

func (c *conversion) picture(src string) string {
	if htmlconv.IsWebURL(src) {
		c.problem("the picture %.100q is at another host, and becomes a link", src)
		return src
	}
	if c.addresses.Picture == nil {
		return ""
	}
	address, err := c.storePicture(src)
	if err != nil {
		c.problem("the picture %.100q is left out: %v", src, err)
	}
	return address
}

var pictureTypes = []string{"image/png", "image/jpeg", "image/gif", "image/webp"}

func (c *conversion) storePicture(src string) (_ string, err error) {
	content, embedded := htmlconv.DecodeDataURL(src)
	if !embedded {
		file := c.resolve(src)
		content, err = c.folder.read(cmp.Or(c.folder.find(file), file), protocol.MaxPictureBytes)
		if err != nil {
			return "", err
		}
	}
	// The centre checks this too, but a dry run does not ask it.
	if !slices.Contains(pictureTypes, http.DetectContentType(content)) {
		return "", errors.New("it is not a PNG, JPEG, GIF or WebP file")
	}
	return c.addresses.Picture(content)
}
