package protocol

// The states of an article.
const (
	ArticlePublished = "published"
	ArticleInternal  = "internal"
	ArticleDraft     = "draft"
)

// Article is a text of the knowledge base.
type Article struct {
	Title    string `json:"title" class:"text" doc:"1 to 200 characters"`
	Text     string `json:"text" class:"text" doc:"1 to 20,000 characters, formatted as messages are"`
	Language string `json:"language,omitempty" class:"plain" doc:"of the text: en, pt-BR; any when left out"`
	Inbox    string `json:"inbox,omitempty" class:"plain" doc:"whose customers it is for; all when left out"`
	State    string `json:"state,omitempty" class:"plain" enum:"published,internal,draft" doc:"who reads it: everybody, agents, or those with article.edit; when it is left out, a new article is published and another one keeps its state"`
}

// PutArticle adds or changes an article.
type PutArticle struct {
	ID     string `json:"article,omitempty" doc:"the article that is changed; none: a new one"`
	Expect string `json:"expect,omitempty" doc:"version of the article that was read; the change is refused with article_changed if it has another one; left out: do not check"`
	Article
}

// OfArticle names an article.
type OfArticle struct {
	Article string `json:"article" class:"plain"`
}

// FindArticles requests articles: without a query in the order of their titles.
type FindArticles struct {
	Article string   `json:"article,omitempty" doc:"only this one, whatever the other fields say"`
	Query   string   `json:"query,omitempty" doc:"words or a question; the best match comes first, and each article that contains all the words is among the results"`
	Inbox   string   `json:"inbox,omitempty" doc:"only the articles for this inbox, including those for all inboxes"`
	States  []string `json:"states,omitempty" doc:"only the articles in these states: published, internal, draft (needs article.edit); published ones when left out"`
	After   string   `json:"after,omitempty" doc:"cursor of the last article that is known"`
	Limit   int      `json:"limit,omitempty" doc:"1 to 200, 50 when left out"`
}

// ArticlesOK is the answer to articles.
type ArticlesOK struct {
	Articles []ArticleRow `json:"articles"`
	More     bool         `json:"more"`
}

// ArticleRow is an article with its counts.
type ArticleRow struct {
	ID string `json:"article" class:"plain"`
	Article
	Version   string `json:"version" class:"plain" doc:"changes with the article; for expect of put_article"`
	Suggested uint64 `json:"suggested" doc:"to how many questions it was suggested"`
	Solved    uint64 `json:"solved" doc:"how many customers needed no agent after it"`
	Cursor    string `json:"cursor" class:"plain"`
}

// Suggest requests the published articles that may answer a question.
type Suggest struct {
	Text     string `json:"text" doc:"the question, 1 to 10,000 characters"`
	Inbox    string `json:"inbox,omitempty" doc:"agents: whose articles; customers have those of their inbox"`
	Language string `json:"language,omitempty" doc:"of the reader"`
}

// SuggestOK is the answer to suggest: at most three articles, the best first.
type SuggestOK struct {
	Articles []Suggested `json:"articles" public:"true"`
	Arrival  string      `json:"arrival,omitempty" class:"plain" public:"true" doc:"for start, of this customer only; left out if no article fits or the inbox suggests none"`
}

// Suggested is an article for readers.
type Suggested struct {
	ID    string `json:"article" class:"plain" public:"true"`
	Title string `json:"title" class:"text" public:"true"`
	Text  string `json:"text" class:"text" public:"true"`
}
