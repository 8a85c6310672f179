package protocol

// ArticleHistory requests the changes of an article, the newest first.
type ArticleHistory struct {
	Article string `json:"article" doc:"it may be deleted"`
	After   string `json:"after,omitempty" doc:"cursor of the last entry of the page before"`
	Limit   int    `json:"limit,omitempty" doc:"at most 20 versions are returned"`
}

// DeletedArticles requests the deletions of articles that were not restored, the newest first.
type DeletedArticles struct {
	After string `json:"after,omitempty" doc:"cursor of the last entry of the page before"`
	Limit int    `json:"limit,omitempty" doc:"1 to 200; left out: 50"`
}
