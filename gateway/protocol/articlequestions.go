package protocol

// ArticleCard is an article in a message, as it was when the message was sent.
type ArticleCard struct {
	Article string `json:"article" class:"plain" public:"true"`
	Title   string `json:"title" class:"text" public:"true"`
	URL     string `json:"url" class:"plain" public:"true" doc:"of its public page"`
}

// The kinds of customer questions.
const (
	QuestionsProposed   = "proposed"
	QuestionsUnanswered = "unanswered"
)

// CustomerQuestions requests questions from the conversations that the caller may read.
type CustomerQuestions struct {
	Kind    string `json:"kind" enum:"proposed,unanswered" doc:"proposed: an agent has answered it with an article; unanswered: its words find no article"`
	Article string `json:"article,omitempty" doc:"proposed: only those for this article"`
	Inbox   string `json:"inbox,omitempty" doc:"only the conversations of this inbox"`
	Days    int    `json:"days,omitempty" doc:"only the conversations with a message in so many days; 1 to 366, 30 when left out"`
}

// CustomerQuestionsOK is the answer to customer_questions.
type CustomerQuestionsOK struct {
	Questions []CustomerQuestion `json:"questions" doc:"at most 50 that nobody has approved or dismissed, the most frequent first"`
	More      bool               `json:"more" doc:"others follow when these are approved or dismissed"`
	Total     int                `json:"total" doc:"how many conversations the request selects"`
	Read      int                `json:"read" doc:"how many of them were read: all, or an even sample of about 2,000"`
	Partial   bool               `json:"partial,omitempty" doc:"a node did not answer, or its search index is behind"`
}

// CustomerQuestion is a question that customers have asked in the same or in similar words.
type CustomerQuestion struct {
	ID       string   `json:"question" class:"plain" doc:"for approve_question and dismiss_question"`
	Text     string   `json:"text" class:"mixed" doc:"the most frequent wording, without e-mail addresses and phone numbers"`
	Similar  []string `json:"similar,omitempty" class:"mixed" doc:"up to three other wordings"`
	Count    int      `json:"count" doc:"in how many of the conversations that were read it was asked"`
	Conv     string   `json:"conv" class:"plain" doc:"the conversation from which text is taken"`
	Number   uint64   `json:"number" doc:"of that conversation"`
	Inbox    string   `json:"inbox" class:"plain" doc:"of that conversation"`
	Language string   `json:"language,omitempty" class:"plain" doc:"of that conversation"`
	Article  string   `json:"article,omitempty" class:"plain" doc:"proposed: the article that was sent"`
	Title    string   `json:"title,omitempty" class:"text" doc:"of that article"`
}

// ApproveQuestion adds a question of customers to the example questions of an article.
type ApproveQuestion struct {
	Question string `json:"question" doc:"from customer_questions; it is not listed again"`
	Article  string `json:"article"`
	Text     string `json:"text" doc:"the example question. It is then a part of the article, and stays when the customer is erased"`
}

// DismissQuestion takes a question of customers off its list.
type DismissQuestion struct {
	Question string `json:"question" doc:"from customer_questions"`
	Undo     bool   `json:"undo,omitempty" doc:"list it again"`
}
