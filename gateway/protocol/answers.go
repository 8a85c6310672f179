package protocol

// PutAnswer adds or changes a canned response.
type PutAnswer struct {
	Answer string `json:"answer,omitempty" doc:"the response that is changed; none: a new one"`
	CannedText
	AnswerScope
	Actions []Action `json:"actions,omitempty" doc:"at most 10"`
}

// Action is done to a conversation after a message or a note.
// It needs the permission of the command of that name, or of label or set_attributes.
type Action struct {
	Do    string `json:"do" class:"plain" enum:"add_label,remove_label,assign,set_status,transfer,set_priority,require_skill,set_style,set_attribute,reply,note,notify" doc:"require_skill, set_style, reply, note and notify only in rules"`
	Value string `json:"value" class:"action" doc:"the label, the agent, the status (pending, on_hold, snoozed or resolved), the queue, the priority (urgent, high, normal or low), or KEY=VALUE of an attribute of conversations, which an empty VALUE removes. In rules also the status closed; the name of the skill; the style; the text; the agent to notify, or assignee or supervisors"`
}

// CannedText is what agents type behind "/", and what stands in the message.
type CannedText struct {
	Short string `json:"short" class:"plain" doc:"1 to 50 characters without spaces"`
	Text  string `json:"text" class:"text" doc:"1 to 10,000 characters, with variables such as {{customer.name|there}}"`
}

// AnswerScope is who has a canned response.
type AnswerScope struct {
	Scope string `json:"scope" class:"plain" enum:"own,queue,everyone"`
	Queue string `json:"queue,omitempty" class:"plain" doc:"of the scope queue"`
}

// OfAnswer names a canned response.
type OfAnswer struct {
	Answer string `json:"answer" class:"plain"`
}

// ImportAnswers adds canned responses, or replaces the texts of those with the same short names: all or none.
type ImportAnswers struct {
	AnswerScope
	Answers []CannedText `json:"answers" doc:"1 to 200"`
}

// ImportedOK is the answer to import_answers.
type ImportedOK struct {
	Added   int `json:"added"`
	Changed int `json:"changed"`
}

// FindAnswers requests canned responses: the most used first, or those that match best.
type FindAnswers struct {
	Query string `json:"query,omitempty" doc:"words in the short name or the text"`
	Sort  string `json:"sort,omitempty" enum:"match,short" doc:"match when left out"`
	After string `json:"after,omitempty" doc:"cursor of the last response that is known"`
	Limit int    `json:"limit,omitempty" doc:"1 to 200, 50 when left out"`
}

// AnswersOK is the answer to answers.
type AnswersOK struct {
	Answers []Canned `json:"answers"`
	More    bool     `json:"more"`
}

// Canned is a canned response.
type Canned struct {
	Answer string `json:"answer" class:"plain"`
	CannedText
	AnswerScope
	Actions []Action `json:"actions,omitempty" class:"text"`
	Uses    uint64   `json:"uses" doc:"messages that came from it"`
	Editing bool     `json:"editing" doc:"whether you may change it"`
	Cursor  string   `json:"cursor" class:"plain"`
}
