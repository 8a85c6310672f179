package audit

import (
	"parley/engine/event"
	"parley/engine/msg/ans"
	"parley/engine/msg/art"
)

// ContentChanged returns the entries of an event of the knowledge base, or of the shared views and canned responses. An event does not say
// whether something is new, or what a deleted one was called: the caller completes each entry with Content.After.
func ContentChanged(e *event.Event) (entries []*Entry) {
	add := func(t Content_Type, change Content_Change, of []byte, name string) {
		entry := entryOf(e, EntryKind_CONTENT)
		entry.Entity, entry.Content = of, &Content{Type: t, Change: change, Name: name}
		entries = append(entries, entry)
	}
	switch body := e.Body.(type) {
	case *art.Event:
		if a := body.GetArticlePut().GetArticle(); a != nil {
			add(Content_ARTICLE, Content_CHANGED, a.Id, a.Title)
		}
		if a := body.GetArticleRemoved(); a != nil {
			add(Content_ARTICLE, Content_DELETED, a.Id, "")
		}
		if c := body.GetCategoryPut().GetCategory(); c != nil {
			add(Content_CATEGORY, Content_CHANGED, c.Id, c.Name)
		}
		if c := body.GetCategoryRemoved(); c != nil {
			add(Content_CATEGORY, Content_DELETED, c.Id, "")
		}
	case *ans.Event:
		if v := body.GetViewPut(); v != nil {
			add(Content_VIEW, Content_CHANGED, v.Id, v.Name)
		}
		if v := body.GetViewRemoved(); v != nil {
			add(Content_VIEW, Content_DELETED, v.Id, "")
		}
		for _, a := range body.GetAnswersPut().GetAnswers() {
			add(Content_ANSWER, Content_CHANGED, a.Id, a.Short)
		}
		if a := body.GetAnswerRemoved(); a != nil {
			add(Content_ANSWER, Content_DELETED, a.Id, "")
		}
	}
	return entries
}

// After completes a change by the name that the thing had before it; "" if it did not exist.
func (x *Content) After(name string) {
	switch {
	case x.Change == Content_DELETED:
		x.Name = name
	case name == "":
		x.Change = Content_CREATED
	}
}
