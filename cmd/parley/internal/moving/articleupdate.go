package moving

import (
	"cmp"

	"parley/cmd/parley/internal/articlefolder"
	"parley/gateway/protocol"
)

// update gives an article the text of its file with all links, and the state that the file asks for.
func (x *articleImport) update(f *articleFile) {
	mayReplace := x.options.Update || f.saved.Text == f.Text // then the article lacks at most its links
	addresses := articlefolder.Addresses{Picture: x.storePicture, Article: x.linker(f)}
	if f.Linked && !x.convert(f, addresses) {
		return
	}
	a := protocol.Article{Title: f.Title, Text: f.Text, Language: f.Language, Inbox: f.Inbox}
	named := cmp.Or(f.State, x.options.State)
	write := false
	switch {
	case f.restricts() && (x.options.Update || f.created):
		x.summary.problem("%s: the article %.60q was %s, and becomes %s",
			f.path, f.Title, f.saved.State, stateWords[f.State])
		a.State = f.State
		write = true
	case f.restricts():
		x.summary.problem("%s: the article %.60q is still %s; --update makes it %s",
			f.path, f.Title, f.saved.State, stateWords[f.State])
	case f.saved.Text == f.Text:
	case f.saved.State == protocol.ArticlePublished && named != "" && named != f.saved.State:
		x.summary.problem("%s: its state is %s, so it does not replace the published article", f.path, named)
	case !mayReplace:
		x.summary.problem("%s: the article %.60q has another text; --update replaces it", f.path, f.Title)
	default:
		write = true
	}
	switch {
	case x.publishes(f) && !write && f.saved.Text != f.Text: // the stored text may be that of a hidden page
		x.summary.problem("%s: the article %.60q stays a draft, because its text differs", f.path, f.Title)
	case x.publishes(f):
		a.State = protocol.ArticlePublished
		write = true
	case f.saved.State == protocol.ArticleDraft && named == protocol.ArticlePublished:
		x.summary.problem("%s: the article %.60q stays a draft; --publish publishes it", f.path, f.Title)
	}
	outcome := protocol.ImportUnchanged
	if write {
		body := protocol.PutArticle{ID: f.saved.ID, Expect: f.saved.Version, Article: a}
		if x.save(f, body) == "" {
			return
		}
		outcome = protocol.ImportUpdated
	}
	if !f.created {
		x.summary.count("articles", outcome, 1)
	}
}

// stateWords has the states to which a file can restrict its article, as a sentence names them.
var stateWords = map[string]string{protocol.ArticleDraft: "a draft", protocol.ArticleInternal: "internal"}

// restricts reports whether a file has a state with fewer readers than its article has. The state of the options
// does not count, because it is for new articles. A page that its site only hides from the public can stay internal.
func (f *articleFile) restricts() bool {
	if f.saved.State == protocol.ArticleInternal {
		return f.State == protocol.ArticleDraft && !f.Withheld
	}
	return f.saved.State == protocol.ArticlePublished && stateWords[f.State] != ""
}

// publishes reports whether the article of a file is a draft that this import publishes.
func (x *articleImport) publishes(f *articleFile) bool {
	allowed := f.State == "" || f.State == protocol.ArticlePublished
	return x.options.Publish && allowed && f.saved.State == protocol.ArticleDraft
}

// linker returns the function that gives the links of a file their addresses.
func (x *articleImport) linker(f *articleFile) func(path string) string {
	named := map[string]bool{}
	return func(path string) string {
		target := x.files[path]
		first := !named[path] && f.part == 0
		named[path] = true
		if target.saved == nil || x.pages == "" {
			if first {
				x.summary.problem("%s: the link to %s cannot lead to its article, "+
					"because that has no page", f.path, path)
			}
			return ""
		}
		if first && !f.Withheld && target.Article != nil && target.Withheld {
			x.summary.problem("%s: the link to %s works once that is published", f.path, path)
		}
		return x.pages + target.saved.ID
	}
}
