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
	Text     string `json:"text" class:"text" doc:"1 to 20,000 characters of Markdown"`
	Language string `json:"language,omitempty" class:"plain" doc:"of the text: en, pt-BR; any when left out"`
	Inbox    string `json:"inbox,omitempty" class:"plain" doc:"whose customers it is for; all when left out"`
	State    string `json:"state,omitempty" class:"plain" enum:"published,internal,draft" doc:"who reads it: everybody, agents, or those with article.edit; when it is left out, a new article is published and another one keeps its state"`

	Category  *string   `json:"category,omitempty" class:"plain" doc:"none when empty; unchanged when left out"`
	Questions *[]string `json:"questions,omitempty" class:"text" doc:"up to 50 example questions of 300 characters, which are searched; only those with article.edit read them; unchanged when left out"`
}

// Document is the rendered text of an article.
type Document struct {
	HTML      string `json:"html,omitempty" class:"text" public:"true" doc:"the addresses of pictures are relative to the server's base URL"`
	Direction string `json:"direction,omitempty" class:"plain" public:"true" enum:"ltr,rtl,auto"`
}

// PreviewArticle requests the Document of a text that is not saved.
type PreviewArticle struct {
	Text     string `json:"text"`
	Language string `json:"language,omitempty"`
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
	Article string   `json:"article,omitempty" doc:"only this one, with its html, whatever the other fields say"`
	Query   string   `json:"query,omitempty" doc:"words or a question; the best match comes first, and each article that contains all the words is among the results"`
	Inbox   string   `json:"inbox,omitempty" doc:"only the articles for this inbox, including those for all inboxes"`
	States  []string `json:"states,omitempty" doc:"only the articles in these states: published, internal, draft (needs article.edit); published ones when left out"`
	After   string   `json:"after,omitempty" doc:"cursor of the last article that is known"`
	Limit   int      `json:"limit,omitempty" doc:"1 to 200, 50 when left out"`

	Category string `json:"category,omitempty" doc:"only the articles of this category; none: those without one"`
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
	Helpful   uint64 `json:"helpful,omitempty" doc:"the number of readers who found it helpful"`
	Unhelpful uint64 `json:"unhelpful,omitempty" doc:"the number of readers who did not"`
	Message   string `json:"message,omitempty" class:"text" doc:"the text in the formatting of messages; only if the article was requested by its id"`
	Document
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
	ID       string `json:"article" class:"plain" public:"true"`
	Title    string `json:"title" class:"text" public:"true"`
	Text     string `json:"text" class:"text" public:"true"`
	Language string `json:"language,omitempty" class:"plain" public:"true"`
	Document `public:"true"`
}

// BrowseArticles requests the published articles of a customer's inbox in one language.
type BrowseArticles struct {
	Query    string `json:"query,omitempty" doc:"words or a question; without it, articles are in the order of their titles"`
	Category string `json:"category,omitempty" doc:"only the articles of this category; none: those without one"`
	Language string `json:"language,omitempty" doc:"of the reader: a tag, or a list as in Accept-Language"`
	After    string `json:"after,omitempty" doc:"cursor of the last article that is known"`
	Limit    int    `json:"limit,omitempty" doc:"1 to 200, 50 when left out"`
}

// BrowseOK is the answer to browse_articles.
type BrowseOK struct {
	Articles   []ArticleSummary `json:"articles" public:"true"`
	Categories []Category       `json:"categories" public:"true" doc:"those with articles in the language, in their order"`
	Language   string           `json:"language,omitempty" class:"plain" public:"true" doc:"the chosen one: the reader's, the inbox's, or that of most articles"`
	Languages  []string         `json:"languages" class:"plain" public:"true" doc:"all that have articles"`
	More       bool             `json:"more" public:"true"`
}

// ArticleSummary is an article in a list for readers.
type ArticleSummary struct {
	ID        string `json:"article" class:"plain" public:"true"`
	Title     string `json:"title" class:"text" public:"true"`
	Excerpt   string `json:"excerpt" class:"text" public:"true" doc:"plain text"`
	Language  string `json:"language,omitempty" class:"plain" public:"true"`
	Direction string `json:"direction" class:"plain" public:"true" enum:"ltr,rtl,auto"`
	Category  string `json:"category,omitempty" class:"plain" public:"true"`
	Cursor    string `json:"cursor" class:"plain" public:"true"`
}
