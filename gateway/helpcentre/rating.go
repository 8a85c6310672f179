package helpcentre

import (
	"context"
	"net/http"
	"strings"
	"unicode/utf8"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
	"parley/service/ratinglink"
	"parley/service/wire"
)

const (
	maxRatingBytes = 64 << 10 // the longest comment takes 24 kB in a form
	ratingsAtOnce  = 5        // of one conversation, and then one a minute
)

// serveRating answers the link of a rating e-mail. Only POST stores anything, because mail scanners
// open every link.
func (s *server) serveRating(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	setPolicies(h)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Robots-Tag", "noindex, nofollow")
	ctx, cancel := context.WithTimeout(r.Context(), pageWithin)
	defer cancel()

	p := newRatingPage(s.svc.Backend.Config(), r)
	if r.Method != http.MethodPost {
		_, err := s.openRating(ctx, r, p)
		s.writeRating(w, p, err)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxRatingBytes)
	if err := s.storeRating(ctx, r, p); err != nil {
		s.writeRating(w, p, err)
		return
	}
	s.answers.WithLabelValues("rated").Inc()
	h.Set("Location", withQuery(r.PathValue("token"), "sent", "1"))
	w.WriteHeader(http.StatusSeeOther)
}

// openRating checks the link of a request, and gives the page the brand and the language of its
// conversation. Errors: not_found, rating_over, rate_limited, and those of the backend.
func (s *server) openRating(ctx context.Context, r *http.Request, p *ratingPage) (id.Ref, *protocol.Error) {
	if _, err := s.admit(r); err != nil {
		return id.Ref{}, err
	}
	now := s.svc.Now()
	link, signed := ratinglink.Parse(r.PathValue("token"), backend.ValidSecretKeys(s.svc.Backend, now))
	if !signed {
		return id.Ref{}, protocol.NewError(protocol.NotFound)
	}
	ref := id.Ref{Kind: id.Conversation, ID: link.Conversation}
	v, err := service.ViewOf[*conv.View](ctx, s.svc.Backend, ref)
	if err != nil {
		return ref, err
	}
	if v == nil || !conversation.TakesRatingLink(v) {
		return ref, protocol.NewError(protocol.NotFound)
	}
	p.setConversation(s.svc.Backend.Config(), v)
	if now.After(link.Expires) || conversation.RatingFinal(v, now) {
		return ref, protocol.NewError(ratingOver)
	}
	return ref, nil
}

// storeRating gives the form to the conversation. It copies the form to the page first, so that
// the customer does not have to write the comment again after an error.
func (s *server) storeRating(ctx context.Context, r *http.Request, p *ratingPage) *protocol.Error {
	unreadable := r.ParseForm()
	// Browsers count a line break as one character, but send two.
	comment := strings.ReplaceAll(r.PostForm.Get("comment"), "\r\n", "\n")
	p.Score = r.PostForm.Get("score")
	p.Comment = clean(comment)

	ref, err := s.openRating(ctx, r, p)
	if err != nil {
		return err
	}
	score, chosen := wire.ScoreOf(p.Score)
	if unreadable != nil || !chosen || !utf8.ValidString(comment) {
		return protocol.NewError(ratingInvalid)
	}
	wait, ok := s.ratings.Take(ref.ID, s.svc.Now())
	if !ok {
		return protocol.NewError(protocol.RateLimited).After(wait)
	}
	rate := &conv.Rate{Score: score, Comment: comment, ByLink: true}
	_, err = s.svc.AskAsSystem(ctx, ref, id.ID{}, &conv.Command{Body: &conv.Command_Rate{Rate: rate}})
	return err
}
