package protocol

// SavedView is a saved list of conversations. Everybody sees in it only the conversations that they may read.
type SavedView struct {
	View    string `json:"view" class:"plain"`
	Name    string `json:"name" class:"mixed"`
	Query   string `json:"query" class:"query" doc:"its filters, columns and order, as in the address of the console's list: status=snoozed&by=-idle"`
	Shared  bool   `json:"shared"`
	Editing bool   `json:"editing" doc:"whether you may change it"`
}

// ViewsOK is the answer to views.
type ViewsOK struct {
	Views   []SavedView `json:"views" doc:"one's own and the shared ones, by name"`
	Columns []string    `json:"columns" class:"plain" doc:"that one has chosen for lists, in their order; empty: the default ones"`
}

// PutView saves a list of conversations, or changes a saved one.
type PutView struct {
	View   string `json:"view,omitempty" doc:"the view that is changed; none: a new one"`
	Name   string `json:"name" doc:"1 to 100 characters"`
	Query  string `json:"query,omitempty" doc:"as in SavedView, at most 2,000 bytes"`
	Shared bool   `json:"shared,omitempty" doc:"everybody has it; for supervisors"`
}

// OfView names a view. It gets another id when it is shared, or not shared any more.
type OfView struct {
	View string `json:"view" class:"plain"`
}

// SetColumns chooses the columns of one's lists.
type SetColumns struct {
	Columns []string `json:"columns" required:"false" doc:"name, subject, due, email, served, started, duration, idle, rating, comment or attribute.KEY, each once; empty: the default ones"`
}
