package channels

import (
	"context"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/internal/langdetect"
)

// pressRating gives the press of a rating's button to the conversation that has asked. records are
// the contacts of the sender. A press that no conversation takes has no effect, and is no error:
// the buttons stay in the customer's app after a ban, a deletion or an erasure.
//
// Errors: those of the backend.
func (svc *Service) pressRating(ctx context.Context, records []id.ID, rated, key id.ID, score int32) *protocol.Error {
	target := id.Ref{Kind: id.Conversation, ID: rated}
	rate := &conv.Command{Body: &conv.Command_Rate{Rate: &conv.Rate{Score: score, ByButton: true}}}
	for _, record := range records {
		_, err := svc.AskAs(ctx, event.Customer(record), target, key, rate)
		if err == nil {
			return nil
		}
		switch err.Code {
		case string(conversation.ErrRatingOver.Code), protocol.KeyReused:
			return nil
		case string(conversation.ErrNotAsked.Code), protocol.NotFound:
		default:
			return err
		}
	}
	return nil
}

// detectLanguage guesses the language of a message if a request for a rating will need it.
func (svc *Service) detectLanguage(start *ctc.Start) {
	inbox := svc.Backend.Config().Inbox(id.FromBytes(start.Inbox))
	if start.Language != "" || !inbox.GetRatingInMessengers() {
		return
	}
	p := start.Message
	words := conversation.OwnWords(&conv.Posted{Text: p.Text, Additions: p.Additions})
	p.DetectedLanguage, _ = langdetect.Detect(words)
}
