package report

import (
	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// RatingResponse has one measurement for each conversation, at the time of its first request.
// The rating replaces that measurement, so no period has more answers than requests.
// The widget's form is also counted for the time before the upgrade that brought this metric.
var RatingResponse = &Metric{Name: "rating_response", Unit: Share,
	counts: Kind_RATING_ASKED, good: answered, of: []Kind{Kind_RATING_ASKED}, noTarget: true,
	Means: "conversations that were rated, as a share of those whose customer was asked. " +
		"A conversation counts once, at the time of its first request, so the last 14 days are not final"}

// The values of a measurement of the kind RATING_ASKED, beside withdrawn.
const (
	unanswered = 0
	answered   = 1
)

// beginsInWidget reports whether the customer has begun a conversation in the widget.
// Other tickets have Resolved.Survey too, but their customers do not see the form.
func beginsInWidget(s *conv.Started, by event.Author) bool {
	return s.GetChannel() == conv.Channel_WEB && !by.IsStaff()
}

// postsQuestion reports whether a request comes with a public message, as those of messengers do.
// The message itself cannot be recognised after an erasure.
func postsQuestion(r *conv.RatingRequest) bool {
	return r.GetState() == conv.RatingRequest_ASKED && r.Via != channel.Name(conv.Channel_EMAIL)
}

// followRequest measures a step of a request by e-mail or in a messenger.
// It reports whether the step matters.
func (m *measuring) followRequest(r *conv.RatingRequest) bool {
	if postsQuestion(r) {
		m.Uncounted++
	}
	switch r.State {
	case conv.RatingRequest_ASKED:
		m.RatingSent = m.askForRating()
	case conv.RatingRequest_FAILED:
		m.requestFailed()
	default:
		return false
	}
	return true
}

// askForRating measures a request, and reports whether it counts.
func (m *measuring) askForRating() bool {
	isForBot := m.Bot != nil && len(m.Wrote) == 0
	if isForBot || m.RatedAt != 0 {
		return false
	}
	if m.RatingRequest == nil {
		m.RatingRequest = m.add(Kind_RATING_ASKED, unanswered)
		m.RatingRequest.Wrote = m.Wrote
	}
	m.RatingRequests++
	return true
}

func (m *measuring) requestFailed() {
	if !m.RatingSent {
		return
	}
	m.RatingSent = false
	m.RatingRequests--
	if m.RatingRequests == 0 {
		m.settleRequest(withdrawn)
	}
}

// settleRequest gives the open request, if there is one, its final value.
func (m *measuring) settleRequest(value int64) {
	if m.RatingRequest != nil {
		m.out = append(m.out, m.RatingRequest.withValue(value))
	}
	m.RatingRequest = nil
}
