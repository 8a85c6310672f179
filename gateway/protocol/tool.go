package protocol

import "encoding/json"

// Tool is an endpoint of the company that an assistant can call.
type Tool struct {
	Name        string          `json:"name" doc:"up to 64 letters, digits, _ and -, such as look_up_order"`
	Description string          `json:"description" doc:"tells the model what the tool does and when to use it; up to 1,000 characters"`
	URL         string          `json:"url" doc:"gets a signed POST for each call"`
	Parameters  json.RawMessage `json:"parameters,omitempty" doc:"the JSON schema of an object, up to 4,000 characters; default: no arguments. Customers read its titles when they confirm a change"`
	Public      bool            `json:"public,omitempty" doc:"customers can use it without signing in or entering a code"`
	Changes     *bool           `json:"changes,omitempty" doc:"true: it changes something, so the customer has to confirm each call; false: it only reads. Left out: as in the stored tool of this name, and true for a new tool"`
	Approval    bool            `json:"approval,omitempty" doc:"with changes: an agent has to approve each call too"`
}

// ToolStep is a step in the call of a tool.
type ToolStep struct {
	Name    string `json:"name,omitempty" class:"plain" doc:"left out: the model has named a tool that does not exist"`
	State   string `json:"state" class:"plain" enum:"proposed,awaiting_approval,running,done,failed,unknown,cancelled,rejected,followed_up"`
	Reason  string `json:"reason,omitempty" class:"plain" enum:"no_such_tool,invalid_arguments,masked_arguments,repeated,declined,not_approved,other_message,expired,handed_over,ended,customer_changed,no_buttons,removed,refused,server_error,no_answer,interrupted,truncated"`
	Changes bool   `json:"changes,omitempty" doc:"the tool changes something"`
	Status  int32  `json:"status,omitempty" doc:"of the HTTP answer"`
	TookMS  int64  `json:"took_ms,omitempty"`
}

// ToolNote makes a note a step in the call of a tool.
type ToolNote struct {
	Call uint64 `json:"call" doc:"seq of the call's first note, whose quoted has the arguments. That of a later one has the result"`
	ToolStep
	Title  string      `json:"title,omitempty" class:"text" doc:"of a change: what customers read for it, as the tool has it now"`
	Labels []ToolLabel `json:"labels,omitempty" doc:"in the first note of a change: what customers read for its parameters"`
	Proof  string      `json:"proof,omitempty" class:"plain" enum:"none,sign_in,code" doc:"in the first note of a change: how the customer was verified"`
	Email  string      `json:"email,omitempty" class:"contact" doc:"with the proof code: where the code was sent"`
}

// ToolLabel is the title of a parameter.
type ToolLabel struct {
	Name  string `json:"name" class:"text"`
	Title string `json:"title" class:"text"`
}

// TestedToolCall is a call that an assistant has made in a test.
type TestedToolCall struct {
	ToolStep
	Arguments string `json:"arguments" doc:"the text of a JSON object, unless the call is rejected"`
	Result    string `json:"result,omitempty" doc:"the answer of the tool, or what is wrong with the call"`
}

// ReviewToolCall approves or declines a change that the customer has confirmed.
type ReviewToolCall struct {
	Conv    string `json:"conv"`
	Call    uint64 `json:"call" doc:"as in the tool of its notes"`
	Approve bool   `json:"approve"`
}

// ToolCalled is the type of a request to a tool.
const ToolCalled = "tool.called"

// ToolRequest is the body of a request to a tool.
type ToolRequest struct {
	Type      string          `json:"type"`
	Timestamp string          `json:"timestamp" doc:"when the call became due"`
	Data      ToolRequestData `json:"data"`
}

// ToolRequestData says what is called, and for whom.
type ToolRequestData struct {
	Key          string             `json:"key" doc:"the same in each attempt at a call, as the header Webhook-Id is"`
	Bot          string             `json:"bot"`
	Tool         string             `json:"tool"`
	Arguments    json.RawMessage    `json:"arguments" doc:"from the model, and valid by the schema. The customer can choose them"`
	Customer     PanelCustomer      `json:"customer" doc:"from parley. It has an address only if that is verified, by the site or by a code"`
	Conversation *PanelConversation `json:"conversation,omitempty" doc:"left out in a test"`
	Test         bool               `json:"test,omitempty" doc:"an administrator tries the assistant, with a sample customer"`
}
