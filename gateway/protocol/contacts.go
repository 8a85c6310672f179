package protocol

// FindContacts is the body of contacts.
type FindContacts struct {
	Query string `json:"query,omitempty" doc:"part of the name or the e-mail address, or the beginnings of their words in any order; also from before a merge"`
	Page
}

// ContactsOK is the answer to contacts.
type ContactsOK struct {
	Contacts []ContactRow `json:"contacts"`
	More     bool         `json:"more"`
	Next     string       `json:"next,omitempty" class:"plain" doc:"send it as after to search on, also if nobody was found so far; left out: everything was searched"`
	Partial  bool         `json:"partial,omitempty" doc:"part of the cluster did not answer, so customers may be missing"`
}

// ContactRow is a customer in a list.
type ContactRow struct {
	Contact  string `json:"contact" class:"plain"`
	Name     string `json:"name" class:"mixed" doc:"empty: anonymous"`
	Email    string `json:"email,omitempty" class:"contact"`
	ActiveAt int64  `json:"active_at" doc:"last message in a conversation that one may read"`
	Cursor   string `json:"cursor" class:"plain" doc:"send it as after to get the customers that follow; a customer may be listed again"`
}

// EditContact is the body of edit_contact. Fields that are left out stay as they are.
type EditContact struct {
	Contact string `json:"contact"`
	Name    string `json:"name,omitempty"`
	Email   string `json:"email,omitempty"`
}

// OfSiteID names a customer by the user id of an inbox's site.
type OfSiteID struct {
	Inbox  string `json:"inbox"`
	SiteID string `json:"site_id" doc:"your id of the user, as in the claim sub of a sign-in; 1 to 255 bytes"`
}

// PutContact is the body of put_contact. Fields that are left out stay as they are.
type PutContact struct {
	Inbox        string   `json:"inbox"`
	SiteID       string   `json:"site_id" doc:"your id of the user, as in the claim sub of a sign-in; 1 to 255 bytes"`
	Name         string   `json:"name,omitempty" doc:"at most 200 characters"`
	Email        string   `json:"email,omitempty" doc:"a new address is not proven until the customer signs in with it"`
	AddLabels    []string `json:"add_labels,omitempty" doc:"by id or name; a customer can have 50"`
	RemoveLabels []string `json:"remove_labels,omitempty"`
	Attributes   Values   `json:"attributes,omitempty" doc:"by key, up to 200; a text has up to 1,000 characters and a link 2,000; null removes the value"`
}

// PutContactOK is the answer to put_contact.
type PutContactOK struct {
	Contact string `json:"contact"`
}

// MergeContacts is the body of merge_contacts. The remaining record takes from the other one what it does not have, all labels, and the fields that are
// named here.
type MergeContacts struct {
	Contact    string   `json:"contact" doc:"the record that remains; a verified customer always remains"`
	With       string   `json:"with"`
	Name       bool     `json:"name,omitempty" doc:"take the name of the other record"`
	Email      bool     `json:"email,omitempty" doc:"take the e-mail address of the other record"`
	Attributes []string `json:"attributes,omitempty" doc:"keys of the attributes to take from the other record"`
}

// SeparateContacts is the body of separate_contacts.
type SeparateContacts struct {
	Contact string `json:"contact"`
	From    string `json:"from" doc:"the record that was merged into it"`
}

// MergedContact is a record that was merged into a customer's.
type MergedContact struct {
	Contact   string `json:"contact" class:"plain"`
	Name      string `json:"name" class:"mixed"`
	Email     string `json:"email,omitempty" class:"contact"`
	At        int64  `json:"at"`
	By        Named  `json:"by"`
	UndoUntil int64  `json:"undo_until,omitempty" doc:"left out: the merge can no longer be undone"`
}
