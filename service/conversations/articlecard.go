package conversations

import (
	"context"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// attachArticle adds an article that the customer of a conversation may read to a message.
// It may block.
func attachArticle(
	ctx context.Context, x *service.Exec, target id.ID, p *conv.Post, name string,
) *protocol.Error {
	if p.Note || x.Caller.Role == service.Customer {
		return service.Invalid("article").Say("Only a message to the customer can have an article.")
	}
	v, err := x.View(ctx, target)
	if err != nil {
		return err
	}
	inbox := id.FromBytes(v.Inbox)
	a, err := service.PublicArticle(ctx, x.Backend, inbox, name)
	switch {
	case err != nil && err.Code == protocol.NotFound:
		return service.Invalid("article").Say("This article is not published for the inbox of the conversation.")
	case err != nil:
		return err
	}
	card := &conv.ArticleCard{Id: a.Id, Title: a.Title, Url: x.ArticleURL(inbox, id.FromBytes(a.Id))}
	var r service.Reader
	text := r.Text(conversation.TextWithArticle(p.Text, card), 0, x.MessageLimit())
	if x.Backend.ClusterVersion() < conversation.ArticleCardsSince {
		p.Text = text // an older node would drop the card
	} else {
		p.Article = card
	}
	return r.Err
}
