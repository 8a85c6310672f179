package protocol

// ArchivedView is a saved list of conversations in an export or an import.
type ArchivedView struct {
	Name  string `json:"name"`
	Query string `json:"query,omitempty" doc:"as in put_view, with names and logins in place of ids"`
	Agent string `json:"agent,omitempty" doc:"login of the only agent who has it; left out: it is shared"`
}

// ExportViewsOK has the views of some agents. The first page also has the shared ones.
type ExportViewsOK struct {
	Views []ArchivedView `json:"views"`
	Next  string         `json:"next,omitempty" doc:"left out: this is the last page"`
}

// ImportViews adds views, unless their agent or the centre has one of that name.
type ImportViews struct {
	Views   []ArchivedView `json:"views" doc:"1 to 100"`
	Check   bool           `json:"check,omitempty" doc:"only say what would become of them"`
	Version uint64         `json:"version,omitempty" doc:"as in import_conversations"`
}
