package protocol

// Model is a language model at a server that offers the chat completions API of OpenAI.
type Model struct {
	URL    string  `json:"url" doc:"such as https://api.openai.com/v1"`
	Name   string  `json:"name" doc:"as the server calls the model"`
	Key    *string `json:"key,omitempty" secret:"true" doc:"can be set and never read. Without the field the key stays, unless scheme, host or port of url change. An empty text removes it"`
	HasKey bool    `json:"has_key,omitempty" doc:"in answers: a key is stored"`

	MaxTokens int32  `json:"max_tokens,omitempty" doc:"of one answer, with the model's reasoning: 256 to 128,000; default 2,048"`
	ExtraBody string `json:"extra_body,omitempty" doc:"the text of a JSON object with further fields of each request, such as reasoning_effort; at most 2,000 characters"`
}

// AssistantSettings are the fields of a bot that is an assistant.
type AssistantSettings struct {
	Model        *Model `json:"model,omitempty" doc:"makes the bot an assistant, which has no url of its own"`
	Instructions string `json:"instructions,omitempty" doc:"of an assistant: at most 4,000 characters. Customers may get the model to repeat them"`
	MaxTurns     int32  `json:"max_turns,omitempty" doc:"of an assistant: its answers in a conversation before it hands over; default 10, at most 50"`
	DailyTokens  int64  `json:"daily_tokens,omitempty" doc:"of an assistant: the tokens of a day, for all its uses; default 1,000,000"`
	HelpsAgents  bool   `json:"helps_agents,omitempty" doc:"of an assistant: it drafts, summarizes and translates for agents, in place of the one that did so before"`

	Tools *[]Tool `json:"tools,omitempty" doc:"of an assistant: at most 20. Without the field they stay as they are"`
}

// Source is an article that the model has got.
type Source struct {
	Article string `json:"article" class:"plain"`
	Title   string `json:"title" class:"text"`
	URL     string `json:"url" class:"plain" doc:"of its public page"`
	Used    bool   `json:"used" doc:"the text links it"`
}

// DraftReply asks for a reply that the agent may send.
type DraftReply struct {
	Conv string `json:"conv"`
	Text string `json:"text,omitempty" doc:"what the agent wants to say, such as a few keywords"`
}

// DraftReplyOK is a reply that was not sent.
type DraftReplyOK struct {
	Text    string   `json:"text" class:"text" doc:"ends with the links to its sources"`
	Sources []Source `json:"sources"`
}

// Summarize asks for a summary of a conversation.
type Summarize struct {
	Conv     string `json:"conv"`
	Language string `json:"language,omitempty" doc:"BCP 47; default that of the conversation"`
}

// SummarizeOK is a summary that was not stored.
type SummarizeOK struct {
	Text string `json:"text" class:"text"`
}

// Translate asks for the translation of a message, or of a text that the agent may send.
type Translate struct {
	Conv     string `json:"conv"`
	Seq      uint64 `json:"seq,omitempty" doc:"of a message that is no note"`
	Text     string `json:"text,omitempty" doc:"instead of seq"`
	Language string `json:"language,omitempty" doc:"BCP 47; default that in which the customer writes"`
}

// TranslateOK is a translation that was not stored.
type TranslateOK struct {
	Text     string `json:"text" class:"text"`
	Language string `json:"language" class:"plain" doc:"of the translation"`
}

// TestAssistant asks an assistant a question as a customer would.
type TestAssistant struct {
	ID    string `json:"id" doc:"bot_…"`
	Inbox string `json:"inbox" doc:"whose articles it uses"`
	Text  string `json:"text"`

	Email  string `json:"email,omitempty" doc:"the verified address of the sample customer, which tools get; default customer@example.org"`
	SiteID string `json:"site_id,omitempty" doc:"with it the sample customer is signed in"`
}

// TestAssistantOK is what an assistant would do.
type TestAssistantOK struct {
	Outcome string           `json:"outcome" enum:"answer,handover,failed,confirm" doc:"confirm: the customer would be asked to confirm a change"`
	Text    string           `json:"text" doc:"the answer, the summary of a handover, why the model has failed, or the description of the change"`
	Sources []Source         `json:"sources"`
	Calls   []TestedToolCall `json:"calls,omitempty" doc:"of tools, in their order. Those that change something are not sent"`
	Tokens  int              `json:"tokens"`
}

// AssistantUsageOK is how much an assistant has used its model.
type AssistantUsageOK struct {
	Tokens   int64  `json:"tokens" doc:"today, in the centre's time zone"`
	Limit    int64  `json:"limit"`
	Failure  string `json:"failure,omitempty" doc:"why the last request that failed has done so"`
	FailedAt int64  `json:"failed_at,omitempty"`
}
