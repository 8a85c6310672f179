package protocol

// PutBan is the body of ban.
type PutBan struct {
	Contact string `json:"contact"`
	Until   int64  `json:"until,omitempty" doc:"unix ms; left out: until it is lifted"`
	Reason  string `json:"reason" doc:"for the team, 1 to 500 characters"`
	Device  bool   `json:"device,omitempty" doc:"also the browser, in every inbox"`
	Range   string `json:"range,omitempty" doc:"also an address or a range such as 203.0.113.0/24; last: the address from which the customer wrote last"`
}

// BanOK is the answer to ban.
type BanOK struct {
	Ban string `json:"ban" class:"plain"`
}

// Unban is the body of unban, with one of its fields.
type Unban struct {
	Ban     string `json:"ban,omitempty"`
	Contact string `json:"contact,omitempty"`
}

// Page is the body of commands that list something.
type Page struct {
	After string `json:"after,omitempty" doc:"the last one that is known"`
	Limit int    `json:"limit,omitempty" doc:"1 to 200, 50 when left out"`
}

// BansOK is the answer to bans.
type BansOK struct {
	Bans []Ban `json:"bans"`
	More bool  `json:"more"`
}

// Ban is a ban as supervisors see it.
type Ban struct {
	Ban     string `json:"ban"`
	Contact string `json:"contact"`
	Name    string `json:"name" doc:"of the customer; empty: anonymous"`
	Device  bool   `json:"device,omitempty" doc:"the browser too"`
	Address bool   `json:"address,omitempty" doc:"the address from which the customer wrote last too"`
	Range   string `json:"range,omitempty"`
	Until   int64  `json:"until,omitempty"`
	Reason  string `json:"reason"`
	At      int64  `json:"at"`
	By      Named  `json:"by"`
}
