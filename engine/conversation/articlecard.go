package conversation

import (
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/markup"
	"parley/engine/msg/conv"
	"parley/engine/redact"
	"parley/engine/spelling"
)

// ArticleCardsSince is the cluster version from which a message can have an article.
const ArticleCardsSince = 6

// linkText replaces the characters that would end the text of a link.
var linkText = strings.NewReplacer("[", "(", "]", ")")

// TextWithArticle returns the text of a message with an article, for readers that show no card.
// Its last line has the title and the link.
func TextWithArticle(text string, card *conv.ArticleCard) string {
	title := linkText.Replace(strings.Join(strings.Fields(card.Title), " "))
	link := "[" + title + "](" + card.Url + ")"
	if markup.LooksLikeAddress(title) { // such a title is not accepted as the text of a link
		link = title + ": " + card.Url
	}
	if spelling.Blank(text) {
		return link
	}
	return text + "\n\n" + link
}

// withArticleLink returns a message whose text ends with the link of its article, if it has one.
// The link is added after the inbox's masking, whose patterns could match the digits of a URL.
//
// Errors: entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) withArticleLink(p *conv.Post) (*conv.Post, error) {
	switch {
	case p.GetArticle() == nil:
		return p, nil
	case p.Note || idOf(p.Article.Id).IsZero():
		return nil, entity.Invalid("article")
	case d.env.ClusterVersion < ArticleCardsSince:
		return nil, entity.ErrClusterVersion
	}
	p = proto.CloneOf(p)
	p.Text = TextWithArticle(p.Text, p.Article)
	return p, nil
}

// dropRedactedCard removes the card of a message whose link is masked, because it repeats the link.
func dropRedactedCard(p *conv.Posted) {
	lastLine := p.Text[strings.LastIndexByte(p.Text, '\n')+1:]
	if strings.ContainsRune(lastLine, redact.Block) {
		p.Article = nil
	}
}
