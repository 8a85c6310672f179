package conv

import "google.golang.org/protobuf/proto"

// Repeats is what a repeat of this command's key must say again, encoded: all of it but the resolved conversations that a
// message names, the transfers that are refused, the access to a card, and the title and URL of an
// article, which the service determines again each time.
func (x *Command) Repeats() ([]byte, error) {
	if x.article() != nil {
		x = proto.CloneOf(x)
		x.article().Title, x.article().Url = "", ""
	}
	switch {
	case x.GetPost().GetBeside() != nil:
		x = proto.CloneOf(x)
		x.GetPost().Beside = nil
	case x.GetPostWithActions().GetRefused() != nil:
		x = proto.CloneOf(x)
		x.GetPostWithActions().Refused = nil
	case x.GetCreateTicket() != nil:
		x = proto.CloneOf(x)
		x.GetCreateTicket().CardAccess = 0
	}
	return x.MarshalVT()
}

// article returns the article that the command sends, or nil.
func (x *Command) article() *ArticleCard {
	if p := x.GetPost(); p != nil {
		return p.Article
	}
	return x.GetPostWithActions().GetPost().GetArticle()
}
