package helpcentre

import (
	"bytes"
	"net/http"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// The codes with which a conversation refuses a rating.
const (
	ratingOver    = "rating_over"
	ratingInvalid = "rating_invalid"
)

// ratingPage is what rating.html shows. E-mails are forwarded, so it has nothing of the
// conversation, not even an earlier score or comment.
type ratingPage struct {
	Brand    brand
	Language string
	Words    ratingWords

	Title, Text string // Text is empty on the page with the form
	Problem     string // why the form is shown again
	Rated       bool

	Score, Comment string // as the request has them
	accepted       string // the languages of the browser
	sent           bool   // the form has led here
}

func newRatingPage(config *centre.Config, r *http.Request) *ratingPage {
	query := r.URL.Query()
	p := &ratingPage{
		Brand:    brandOf(config, &centre.Inbox{}),
		Score:    query.Get("score"),
		accepted: requestOf(r).accepted,
		sent:     query.Has("sent"),
	}
	p.Brand.Name = "" // the reader may know the centre only by the name of one of its brands
	p.Language = wordsFor(p.accepted).Tag
	return p
}

func (p *ratingPage) setConversation(config *centre.Config, v *conv.View) {
	inbox := config.Inbox(id.FromBytes(v.Inbox))
	if inbox != nil {
		p.Brand = brandOf(config, inbox)
	}
	p.Language = wordsFor(v.Language, p.accepted, inbox.GetLanguage()).Tag
	p.Rated = v.Score != 0
}

// explain chooses the texts for the result of a request, and returns its status. err may be nil.
func (p *ratingPage) explain(err *protocol.Error) int {
	w := ratingCatalogues[p.Language]
	p.Words = w
	p.Title = conversation.RatingWordsIn(p.Language).Question
	if err == nil {
		if p.sent && p.Rated {
			p.Title, p.Text = w.Thanks, w.Saved
		}
		return http.StatusOK
	}
	row := err.Row()
	switch {
	case err.Code == ratingInvalid:
		p.Problem = w.Incomplete
	case err.Code == ratingOver && p.Rated:
		p.Title, p.Text = w.AlreadyRated, w.Final
		return http.StatusGone
	case err.Code == ratingOver:
		p.Title, p.Text = w.Expired, w.TooLate
		return http.StatusGone
	case row.Do == protocol.Retry, row.Status >= http.StatusTooManyRequests:
		p.Problem = w.TryAgain
	default:
		p.Title, p.Text = w.Invalid, w.CheckLink
		return http.StatusNotFound
	}
	return row.Status
}

// Faces returns the choices.
func (p *ratingPage) Faces() []conversation.Face {
	return conversation.RatingWordsIn(p.Language).Faces()
}

// Mouth returns the mouth of a face as a path of SVG.
func (*ratingPage) Mouth(score string) string { return mouths[score] }

var mouths = map[string]string{"bad": "M8 16.5q4-4 8 0", "fine": "M8 15h8", "good": "M8 14.5q4 4 8 0"}

// writeRating sends the page. failed may be nil.
func (s *server) writeRating(w http.ResponseWriter, p *ratingPage, failed *protocol.Error) {
	status := p.explain(failed)
	var html bytes.Buffer
	if err := templates.ExecuteTemplate(&html, "rating.html", p); err != nil {
		s.refuse(w, service.Fault(err))
		return
	}
	result := "rendered"
	if failed != nil {
		result = failed.Code
		protocol.SetRetryAfter(w.Header(), failed)
	}
	s.answers.WithLabelValues(result).Inc()
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write(html.Bytes()) // the reader may have left
}
