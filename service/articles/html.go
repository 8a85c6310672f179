package articles

import (
	"context"

	"parley/engine/articles"
	"parley/engine/locale"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/document"
)

// HTML renders an article. root is the path from the reader's page to the server's base URL.
func HTML(env *service.Env, a *art.Article, root string) string {
	text := document.WithoutTitle(a.Text, a.Title)
	return document.HTML(text, document.Options{Picture: PictureURLs(env, a, root)})
}

func previewArticle(_ context.Context, x *service.Exec, b *protocol.PreviewArticle) (*protocol.Document, *protocol.Error) {
	var r service.Reader
	draft := &art.Article{Text: r.LimitText("text", b.Text, articles.MaxText), Language: b.Language, Visibility: art.Visibility_DRAFT}
	if r.Err != nil {
		return nil, r.Err
	}
	preview := documentOf(x.Env, draft)
	return &preview, nil
}

func documentOf(env *service.Env, a *art.Article) protocol.Document {
	return protocol.Document{HTML: HTML(env, a, ""), Direction: locale.Direction(a.Language)}
}
