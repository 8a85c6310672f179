// Package articles has the commands about the knowledge base, and what the public pages read of it.
package articles

import (
	"sync/atomic"

	"parley/engine/articles"
	"parley/gateway/protocol"
	"parley/service"
)

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Pictures Pictures

	hasArticles    hasArticlesCache // which inboxes have published articles
	publicPictures pictureCache     // which pictures everybody may see
	changes        atomic.Uint64    // see ArticleChanges
}

// New returns a Service.
func New(env *service.Env, pictures Pictures) *Service {
	return &Service{Env: env, Pictures: pictures, publicPictures: pictureCache{MaxAge: publicPicturesTTL}}
}

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewRead(service.Command{Name: "articles", Needs: service.ArticleRead, Query: true,
			Summary: "Search the articles of the knowledge base."}, findArticles),
		service.NewWrite[protocol.PutArticle, protocol.OfArticle](service.Command{Name: "put_article",
			Needs: service.ArticleEdit, Summary: "Create or change an article."}, svc.putArticle),
		service.NewWrite[protocol.OfArticle, protocol.Empty](service.Command{Name: "delete_article",
			Needs: service.ArticleEdit, Summary: "Delete an article."}, svc.deleteArticle),
		service.NewRead(service.Command{Name: "preview_article", Needs: service.ArticleEdit, Query: true,
			Summary: "Render the text of an article without saving it."}, previewArticle),
		service.NewRead(service.Command{Name: "article_categories", Needs: service.ArticleRead, Query: true,
			Summary: "Return the categories of articles."}, articleCategories),
		service.NewWrite[protocol.PutCategory, protocol.OfCategory](service.Command{Name: "put_article_category",
			Needs: service.ArticleEdit, Since: articles.HelpCentreSince,
			Summary: "Create, change or move a category of articles."}, svc.putCategory),
		service.NewWrite[protocol.OfCategory, protocol.Empty](service.Command{Name: "delete_article_category",
			Needs: service.ArticleEdit, Since: articles.HelpCentreSince,
			Summary: "Delete a category. Its articles stay, without a category."}, svc.deleteCategory),
		service.NewRead(service.Command{Name: "browse_articles", Customers: true, Query: true,
			Summary: "List or search the published articles of one's inbox."}, browseArticles),
		service.NewRead(service.Command{Name: "read_article", Customers: true, Query: true,
			Summary: "Return a published article of one's inbox."}, readArticle),
		service.NewRead(service.Command{Name: "suggest", Customers: true, Needs: service.ArticleRead, Query: true,
			Summary: "Find articles that may answer a question."}, svc.suggest),
		service.NewRead(service.Command{Name: "solved", Customers: true,
			Summary: "Say that a suggested article has answered the question, so that no agent is needed."}, solved),
		service.NewRead(service.Command{Name: "customer_questions", Needs: service.ArticleEdit, Also: needsRead,
			Scope: service.ByResult, Query: true, Since: articles.HelpCentreSince,
			Summary: "List questions that agents have answered with an article, or that find none. " +
				"Also needs conversation.read."}, customerQuestions),
		service.NewWrite[protocol.ApproveQuestion, protocol.Empty](service.Command{Name: "approve_question",
			Needs: service.ArticleEdit, Since: articles.HelpCentreSince,
			Summary: "Add a question of customers to the example questions of an article."}, svc.approveQuestion),
		service.NewWrite[protocol.DismissQuestion, protocol.Empty](service.Command{Name: "dismiss_question",
			Needs: service.ArticleEdit, Since: articles.HelpCentreSince,
			Summary: "Stop listing a question of customers, or undo that."}, dismissQuestion),
		service.NewRead(service.Command{Name: "upload_article_picture", Needs: service.ArticleEdit,
			Since: articles.HelpCentreSince, Within: uploadWithin, LargeBody: svc.uploadLimit,
			Summary: "Store a picture for articles. Use REST, which takes a larger body."}, svc.uploadPicture),
		service.NewExport[protocol.OfPicture, protocol.ArticlePictureOK](service.Command{
			Name: "article_picture", Needs: service.ArticleEdit, Since: articles.HelpCentreSince,
			Summary: "Read a stored picture of the articles."}, svc.readPicture),
		service.NewRead(service.Command{Name: "convert_article", Needs: service.ArticleEdit,
			Within: uploadWithin, LargeBody: convertLimit,
			Summary: "Convert HTML to the text of an article, and store the pictures in it. " +
				"Use REST, which takes a larger body."}, svc.convertArticle),
	}
}
