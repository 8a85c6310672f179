package report_test

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

func resolvedWithForm() *conv.Event {
	return &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{Survey: true}}}
}

func askedVia(via string) *conv.Event {
	request := &conv.RatingRequest{State: conv.RatingRequest_ASKED, Via: via}
	return &conv.Event{Body: &conv.Event_RatingRequest{RatingRequest: request}}
}

func requestFailed() *conv.Event {
	request := &conv.RatingRequest{State: conv.RatingRequest_FAILED}
	return &conv.Event{Body: &conv.Event_RatingRequest{RatingRequest: request}}
}

func wokenBySide() *conv.Event {
	return &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{SideReply: true}}}
}

// then adds events of the system, one each second.
func (l *log) then(bodies ...*conv.Event) *log {
	for _, body := range bodies {
		l.after(1, event.System, body)
	}
	return l
}

// repliedIn returns a conversation in which Ana has written one message.
func repliedIn(channel conv.Channel, kind conv.Kind) *log {
	first := started()
	first.GetStarted().Channel, first.GetStarted().Kind = channel, kind
	return newLog().then(first, queued(sales), assigned(ana)).after(1, event.Agent(ana), posted(false))
}

// firstHour returns a metric for the hour in which the conversation began; nil if it is empty.
func firstHour(t *testing.T, l *log, metric string) *report.Row {
	t.Helper()
	q := &report.Query{Metric: metric, Bounds: []int64{start, start + 3_600_000}}
	table := report.NewTable(q, report.Scope{Config: &centre.Config{}})
	for _, m := range same(t, l) {
		table.Add(id.ID{}, m)
	}
	if table.Len() == 0 {
		return nil
	}
	return table.Rows()[0]
}

func TestRatingResponse(t *testing.T) {
	chat := func() *log { return repliedIn(conv.Channel_WEB, conv.Kind_KIND_LIVE).then(resolvedWithForm()) }
	mail := func() *log { return repliedIn(conv.Channel_EMAIL, conv.Kind_KIND_TICKET).then(resolvedWithForm()) }
	sent := askedVia("email")
	for _, c := range []struct {
		name            string
		log             *log
		asked, answered uint64
	}{
		{"the widget's form", chat(), 1, 0},
		{"a changed rating", chat().then(rated(1), rated(3)), 1, 1},
		{"resolved twice", chat().then(reopened(true), resolvedWithForm(), rated(3)), 1, 1},
		{"a chat from before channels", repliedIn(0, conv.Kind_KIND_LIVE).then(resolvedWithForm()), 1, 0},
		{"a ticket from the widget", repliedIn(conv.Channel_WEB, conv.Kind_KIND_TICKET).then(resolvedWithForm()), 1, 0},
		{"an e-mail has no form", mail(), 0, 0},
		{"rated 14 days after closing", mail().then(closed(), sent).after(14*86_400, customer, rated(3)), 1, 1},
		{"a program's own survey", mail().after(1, event.Program(id.ID{8}), rated(3)), 0, 0},
		{"a bounce", mail().then(sent, requestFailed()), 0, 0},
		{"a bounce after the form", chat().then(sent, requestFailed()), 1, 0},
		{"asked again after a bounce", mail().then(sent, requestFailed(), sent, rated(2)), 1, 1},
		{"only a bot", newLog().then(started(), botAssigned(false), resolvedWithForm(), rated(3)), 0, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := firstHour(t, c.log, "rating_response")
			if got.GetOf() != c.asked || got.GetCount() != c.answered {
				t.Errorf("%v, want %d of %d", got, c.answered, c.asked)
			}
		})
	}
}

func TestQuestionsAndSideMessagesAreNoDialogue(t *testing.T) {
	question, side := posted(false), posted(true)
	question.GetPosted().AsksRating = true
	side.GetPosted().Side = &conv.Side{Id: 1, Incoming: true}
	l := repliedIn(conv.Channel_WHATSAPP, conv.Kind_KIND_LIVE).
		then(resolved(), askedVia("whatsapp"), question, side, wokenBySide(), assigned(ana)).
		after(1, event.Agent(ana), posted(false)).then(resolved())
	messages, reopenings := firstHour(t, l, "messages").Sum, firstHour(t, l, "reopened").Count
	responses := firstHour(t, l, "first_response").Count
	if messages != 2 || reopenings != 0 || responses != 1 {
		t.Errorf("%d messages, %d reopenings, %d first responses", messages, reopenings, responses)
	}
}
