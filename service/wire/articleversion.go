package wire

import (
	"strconv"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// ArticleVersion is AuditEntry for those who may edit the article: it includes the version.
func ArticleVersion(e *audit.Entry, c *centre.Config) protocol.AuditEntry {
	out := AuditEntry(e, c)
	a := e.Article
	if a == nil || e.DeletesArticle() {
		return out
	}
	out.Article = &protocol.Article{
		Title:    a.Title,
		Text:     a.Text,
		Language: a.Language,
		Inbox:    id.Format(id.Inbox, id.FromBytes(a.Inbox)),
		State:    protocol.Word(a.Visibility.String()),
		Category: new(id.Format(id.Category, id.FromBytes(a.Category))),
	}
	return out
}

// changedContent returns the changed fields of an article or a category.
func changedContent(content *audit.Content) (changes []protocol.AuditChange) {
	for _, f := range content.Fields {
		change := protocol.AuditChange{Field: f.Name}
		if f.From != "" {
			change.From = f.From
		}
		if f.To != "" {
			change.To = f.To
		}
		if f.Name == "position" {
			change.To, _ = strconv.Atoi(f.To) // the index has written a number
		}
		changes = append(changes, change)
	}
	return changes
}
