package protocol

// Bot is a bot as an administrator sets it up.
type Bot struct {
	ID        string `json:"id,omitempty" doc:"bot_…; left out: a new bot"`
	Name      string `json:"name" doc:"customers and agents see it beside the bot's messages; up to 100 characters"`
	URL       string `json:"url,omitempty" doc:"gets the events of the bot's conversations; not with model"`
	TimeoutMS int64  `json:"timeout_ms,omitempty" doc:"a conversation goes to the queue if the bot does not answer a message in this time; 1 s to 5 min, default 15 s"`
	Disabled  bool   `json:"disabled,omitempty" doc:"it gets no conversations, and its commands are refused"`

	AssistantSettings
}

// PutBot creates or replaces a bot.
type PutBot struct {
	Bot
	Expected
}

// BotsOK lists the bots by name.
type BotsOK struct {
	Bots []Bot `json:"bots"`
}

// ConfigBot is what every agent is told of a bot.
type ConfigBot struct {
	Named
	Disabled bool `json:"disabled,omitempty"`
}

// Handover gives a bot's conversation to agents.
type Handover struct {
	Conv    string `json:"conv"`
	Summary string `json:"summary,omitempty" doc:"becomes a note, and the offer shows its beginning"`
	Queue   string `json:"queue,omitempty" doc:"left out: the queue of the conversation"`
	Text    string `json:"text,omitempty" doc:"of a bot: its last message to the customer"`
}

// BotAssignedBody reports that a bot has the conversation.
type BotAssignedBody struct {
	PublicBot
	Returned bool `json:"returned,omitempty" doc:"an agent has returned the conversation to the bot"`
}

// HandedOverBody reports that the bot has lost the conversation to agents.
type HandedOverBody struct {
	PublicBot
	Why string `json:"why" class:"plain" required:"false" enum:"bot,customer,timeout,failed,disabled,limit,agent,rule" doc:"to agents: who has asked for it, or what was wrong with the bot"`
}
