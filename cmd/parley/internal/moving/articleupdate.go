package moving

import (
	"parley/cmd/parley/internal/articlefolder"
	"parley/gateway/protocol"
)

// update gives an article the text of its file with all links.
func (x *articleImport) update(f *articleFile) {
	lacksOnlyLinks := f.saved.Text == f.Text
	addresses := articlefolder.Addresses{Picture: x.storePicture, Article: x.linker(f)}
	if f.Linked && !x.convert(f, addresses) {
		return
	}
	a := protocol.Article{Title: f.Title, Text: f.Text, Language: f.Language, Inbox: f.Inbox}
	published := f.saved.State == protocol.ArticlePublished
	write := false
	switch {
	case published && f.Withheld && (x.options.Update || f.created):
		x.summary.problem("%s: the article %.60q was published, and becomes a draft",
			f.path, f.Title)
		a.State = protocol.ArticleDraft
		write = true
	case published && f.Withheld:
		x.summary.problem("%s: the article %.60q is still published; --update makes it a draft",
			f.path, f.Title)
	case published && f.State != "" && f.State != f.saved.State:
		x.summary.problem("%s: its state is %s, so it does not replace the published article",
			f.path, f.State)
	case f.saved.Text == f.Text:
	case !lacksOnlyLinks && !x.options.Update:
		x.summary.problem("%s: the article %.60q has another text; --update replaces it",
			f.path, f.Title)
	default:
		write = true
		if f.saved.State == protocol.ArticleDraft && f.State == protocol.ArticlePublished {
			x.summary.problem("%s: the article %.60q stays a draft; publish it in the console",
				f.path, f.Title)
		}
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
