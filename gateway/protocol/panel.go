package protocol

// Panel is the body of put_panel, and a row of panels.
type Panel struct {
	ID       string   `json:"id,omitempty" doc:"pnl_…; left out: a new panel"`
	Name     string   `json:"name" doc:"its heading beside the conversation, up to 100 characters"`
	URL      string   `json:"url" doc:"gets a signed POST, and answers with fields, links and buttons"`
	Inboxes  []string `json:"inboxes,omitempty" doc:"in which it is shown; left out: all"`
	Disabled bool     `json:"disabled,omitempty" doc:"agents do not see it, but it can be tested"`
}

// PanelsOK is the answer to panels.
type PanelsOK struct {
	Panels []Panel `json:"panels"`
}

// ShownPanel is what agents know of a panel.
type ShownPanel struct {
	ID      string   `json:"id" class:"plain"`
	Name    string   `json:"name" class:"name"`
	Inboxes []string `json:"inboxes,omitempty" class:"plain" doc:"in which it is shown; left out: all"`
}

// OfPanel names a panel beside a conversation.
type OfPanel struct {
	ID   string `json:"id" doc:"pnl_…"`
	Conv string `json:"conv"`
}

// PressPanelButton is the body of press_panel_button.
type PressPanelButton struct {
	OfPanel
	Button string `json:"button" doc:"the id of the button"`
	Value  string `json:"value,omitempty" doc:"the value of the button"`
	Token  string `json:"token" doc:"the token of the button"`
}

// TestPanel is the body of test_panel.
type TestPanel struct {
	ID     string `json:"id" doc:"pnl_…"`
	Email  string `json:"email,omitempty" doc:"of the sample customer; default customer@example.org"`
	SiteID string `json:"site_id,omitempty" doc:"with it the sample customer and the address are verified"`
}

// PanelOK is what a panel shows. All of it is plain text.
type PanelOK struct {
	Message  string         `json:"message,omitempty" doc:"a sentence above the sections, such as the result of a button"`
	Sections []PanelSection `json:"sections"`
	Repeated bool           `json:"repeated,omitempty" doc:"the key was used before, so the press was not sent again, and the panel was only loaded"`
}

// PanelSection is a part of a panel, such as one order.
type PanelSection struct {
	Title   string        `json:"title,omitempty"`
	Fields  []PanelField  `json:"fields,omitempty"`
	Links   []PanelLink   `json:"links,omitempty"`
	Buttons []PanelButton `json:"buttons,omitempty"`
}

// PanelField is a value with its label.
type PanelField struct {
	Label string `json:"label"`
	Value string `json:"value"`
	URL   string `json:"url,omitempty" doc:"makes the value a link: http, https, mailto or tel"`
}

// PanelLink is a link of a panel.
type PanelLink struct {
	Label string `json:"label"`
	URL   string `json:"url" doc:"http, https, mailto or tel"`
}

// PanelButton is a button of a panel.
type PanelButton struct {
	ID      string `json:"id"`
	Label   string `json:"label"`
	Value   string `json:"value,omitempty"`
	Confirm string `json:"confirm,omitempty" doc:"a question that the agent has to answer before the press"`
	Token   string `json:"token,omitempty" doc:"proves that the panel has offered the button to this caller in this conversation; left out in a test"`
}

// The types of requests to a panel.
const (
	PanelRequested     = "panel.requested"
	PanelButtonPressed = "panel.button_pressed"
)

// PanelRequest is the body of a request to a panel. docs/integrate/panels.md describes it.
type PanelRequest struct {
	Type      string           `json:"type"`
	Timestamp string           `json:"timestamp"`
	Data      PanelRequestData `json:"data"`
}

// PanelRequestData says who asks about whom.
type PanelRequestData struct {
	Panel        string             `json:"panel"`
	Test         bool               `json:"test,omitempty"`
	Customer     PanelCustomer      `json:"customer"`
	Conversation *PanelConversation `json:"conversation,omitempty"` // nil in a test
	Agent        PanelAgent         `json:"agent"`
	Button       *PressedButton     `json:"button,omitempty"`
}

// PanelCustomer is the identity of a customer.
type PanelCustomer struct {
	ID            string `json:"id,omitempty"`
	Verified      bool   `json:"verified"`          // the site has signed who writes in this conversation
	SiteID        string `json:"site_id,omitempty"` // only if Verified
	Name          string `json:"name,omitempty"`
	Email         string `json:"email,omitempty"`
	EmailVerified bool   `json:"email_verified"`        // the site has also signed this address
	ExternalID    string `json:"external_id,omitempty"` // in the messaging channel of this conversation, as the channel reports it
	ExternalAlias string `json:"external_alias,omitempty"`
	Attributes    Values `json:"attributes,omitempty"`
}

// PanelConversation is the conversation beside which a panel is shown. It has no messages.
type PanelConversation struct {
	ID         string `json:"id"`
	Number     uint64 `json:"number"`
	Status     string `json:"status"`
	Channel    string `json:"channel,omitempty"`
	Inbox      string `json:"inbox"`
	Queue      Named  `json:"queue"`
	Language   string `json:"language,omitempty"`
	Attributes Values `json:"attributes,omitempty"`
}

// PanelAgent is the agent or the program that asks for a panel.
type PanelAgent struct {
	Named
	Login string `json:"login,omitempty"`
	Role  string `json:"role"`
}

// PressedButton is the button that an agent has pressed.
type PressedButton struct {
	ID    string `json:"id"`
	Value string `json:"value,omitempty"`
}
