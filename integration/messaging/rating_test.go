package messaging_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

const question = "How was our support?"

// askForRatings turns the buttons on, and lets conversations close after a minute.
func (r *rig) askForRatings(more map[string]any) {
	settings := map[string]any{
		"id": inbox, "name": "Shop", "queue": queue, "style": "live",
		"close_messaging_ms": 60_000, "rating_in_messengers": true,
	}
	maps.Copy(settings, more)
	done[any](r, "put_inbox", settings)
}

// answered returns a conversation whose reply the connector has got.
func (r *rig) answered(m protocol.Receive) string {
	r.t.Helper()
	conv := r.receive(m)
	r.reply(conv, "Done")
	r.expect(time.Second, "Done")
	return conv
}

func (r *rig) resolve(conv string) string {
	r.t.Helper()
	done[any](r, "resolve", protocol.OfConv{Conv: conv})
	return conv
}

// expectRequests checks the states of a conversation's requests for a rating, with their reasons.
func (r *rig) expectRequests(conv string, want ...string) {
	r.t.Helper()
	synctest.Wait()
	type step struct {
		Ev   string
		Body protocol.RatingRequestBody
	}
	var got []string
	for _, e := range done[struct{ Events []step }](r, "history", protocol.History{Conv: conv}).Events {
		if e.Ev == "rating_request" {
			got = append(got, strings.TrimSpace(e.Body.State+" "+e.Body.Reason))
		}
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("the requests are %q, want %q", got, want)
	}
}

func (r *rig) expectRating(conv, status, score string) {
	r.t.Helper()
	if row := r.row(conv); row.Status != status || row.Score != score {
		r.t.Errorf("it is %s and rated %q, want %s and %q", row.Status, row.Score, status, score)
	}
}

func press(messageID string, c protocol.Choice) protocol.Receive {
	m := message(c.Label)
	m.ID, m.Value = messageID, c.Value
	return m
}

func TestAPressRatesAndIsNoMessage(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		conv := r.resolve(r.answered(message("Hello")))
		buttons := r.expect(time.Second, question)[0].Data.Choices
		done[any](r, "put_rule", protocol.Rule{
			Name: "Echo", On: "customer_message", Actions: []protocol.Action{{Do: "reply", Value: "Echo"}},
		})
		stranger := press("0", buttons[0])
		stranger.From.ID = "43"
		r.receive(stranger)
		r.expectRating(conv, "resolved", "")

		r.receive(press("1", buttons[0]))
		r.expectRating(conv, "resolved", "bad")
		r.receive(press("2", buttons[2]))
		r.expect(50 * time.Minute)
		r.receive(press("1", buttons[0])) // the channel repeats it
		r.expectRating(conv, "closed", "good")

		r.expect(time.Hour)
		if got := r.receive(press("3", buttons[1])); got != conv {
			t.Errorf("a late press went to %s", got)
		}
		r.expectRating(conv, "closed", "good")
		r.expectMessages(conv, "Hello", "Done", question)
		r.expectRequests(conv, "asked")
	})
}

func TestAPressAfterADeletionIsIgnored(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		conv := r.resolve(r.answered(message("Hello")))
		buttons := r.expect(time.Second, question)[0].Data.Choices
		done[any](r, "delete", protocol.OfConv{Conv: conv})
		if got := r.receive(press("1", buttons[0])); got != conv {
			t.Errorf("the press went to %s", got)
		}
	})
}

func TestABanEndsTheButtonsOfAClosedConversation(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		older := r.resolve(r.answered(message("Hello")))
		buttons := r.expect(time.Second, question)[0].Data.Choices
		r.expect(time.Hour)
		contact := r.row(r.receive(message("Buy now"))).Contact
		done[any](r, "ban", protocol.PutBan{Contact: contact, Reason: "spam"})
		r.expectRequests(older, "asked", "cancelled banned")
		done[any](r, "unban", protocol.Unban{Contact: contact})
		synctest.Wait()
		r.receive(press("1", buttons[0]))
		r.expectRating(older, "closed", "")
	})
}

func TestACustomerIsAskedOnceInTheInterval(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(map[string]any{"rating_interval_ms": time.Hour.Milliseconds()})
		first := r.resolve(r.answered(message("Hello")))
		buttons := r.expect(time.Second, question)[0].Data.Choices
		r.resolve(r.answered(message("Thanks")))
		r.expect(2 * time.Minute)
		r.expectRequests(first, "asked", "skipped asked_recently")

		second := r.answered(message("Again"))
		r.receive(press("1", buttons[1]))
		r.expectRating(first, "closed", "fine")
		r.expectMessages(second, "Again", "Done")
		r.expectRequests(r.resolve(second), "skipped asked_recently")

		r.expect(time.Hour)
		r.expectRequests(r.resolve(r.answered(message("Later"))), "asked")
	})
}

func TestMergedRecordsShareTheInterval(t *testing.T) {
	for _, keep := range []int{0, 1} {
		inRig(t, unlimited, func(r *rig) {
			r.askForRatings(nil)
			other := message("From my other phone")
			other.From.ID = "43"
			convs := []string{r.answered(message("Hello")), r.answered(other)}
			r.expectRequests(r.resolve(convs[0]), "asked")
			done[any](r, "merge_contacts", map[string]any{
				"contact": r.row(convs[1-keep]).Contact, "with": r.row(convs[keep]).Contact,
			})
			synctest.Wait()
			r.expectRequests(r.resolve(convs[1]), "skipped asked_recently")
		})
	}
}

func TestAMergedConversationIsNotRated(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		other := message("From my other phone")
		other.From.ID = "43"
		source, target := r.answered(message("Hello")), r.answered(other)
		done[any](r, "merge_contacts", protocol.MergeContacts{Contact: r.row(target).Contact, With: r.row(source).Contact})
		synctest.Wait()
		done[any](r, "merge_conversations", map[string]any{"conv": source, "into": target})
		r.expect(time.Minute)
		r.refused(r.call(r.admin, "rate", protocol.Rate{Conv: source, Score: "good"}), "rating_not_asked")
		r.expectRequests(r.resolve(target), "asked")
	})
}

func TestTheTimelineSaysWhyNoButtonsWereSent(t *testing.T) {
	for reason, limits := range map[string]protocol.Capabilities{
		"window_closed": {WindowMS: time.Minute.Milliseconds()},
		"no_buttons":    {MaxButtons: new(uint32(2))},
		"text_too_long": {MaxLength: new(uint32(10))},
	} {
		inRig(t, limits, func(r *rig) {
			r.askForRatings(nil)
			conv := r.answered(message("Hello"))
			time.Sleep(time.Minute)
			r.expectRequests(r.resolve(conv), "skipped "+reason)
			r.expect(time.Second)
		})
	}
}

func TestAQuestionThatDoesNotArriveAlertsNobody(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(map[string]any{"rating_text": "Happy?\n[pl]\nZadowolona?"})
		hello := message("Hello")
		hello.From.Language = "pl-PL"
		conv := r.answered(hello)
		r.fails(http.StatusGone, "")
		r.resolve(conv)
		r.expect(time.Second, "Zadowolona?")
		if n := r.row(conv).Messaging.Undelivered; n != 0 {
			t.Errorf("%d replies count as undelivered", n)
		}

		r.fails(http.StatusBadGateway, "")
		r.resolve(r.receive(message("Thanks")))
		synctest.Wait()
		r.receive(message("One more thing"))
		r.expect(time.Minute, "Zadowolona?") // it is not repeated
		r.expectRequests(conv, "asked", "failed undelivered", "asked", "failed reopened")
	})
}

func TestAProgramSubmitsARating(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		key := done[protocol.CreateAPIKeyOK](r, "create_api_key", protocol.CreateAPIKey{
			Name: "Survey", Role: "agent", Permissions: []string{"conversation.label"},
		}).Token
		rating := protocol.Rate{Conv: r.answered(message("Hello")), Score: "good", Comment: "Quick"}
		r.refused(r.call(key, "rate", rating), "rating_not_asked")
		r.close(rating.Conv)
		r.expectRequests(rating.Conv)
		r.refused(r.call(r.Token(gatewaytest.Adam, 0, time.Hour), "rate", rating), protocol.Forbidden)
		must[any](r, r.call(key, "rate", rating))
		time.Sleep(time.Hour + time.Second)
		must[any](r, r.call(key, "rate", rating))
		rating.Score = "bad"
		r.refused(r.call(key, "rate", rating), "rating_over")
		r.expectRating(rating.Conv, "closed", "good")
	})
}

func TestAnImportKeepsRequestsAndSendsNone(t *testing.T) {
	var exported protocol.ArchivedConversation
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		r.resolve(r.answered(message("Hello")))
		r.expect(time.Second, question)
		exported = done[protocol.ExportConversationsOK](r, "export_conversations", protocol.ExportPage{}).Conversations[0]
	})
	inRig(t, unlimited, func(r *rig) {
		r.askForRatings(nil)
		time.Sleep(time.Minute)
		exported.Revision = "1"
		for i := range exported.Events {
			exported.Events[i].N = uint32(i)
		}
		body := protocol.ImportConversations{Conversations: []protocol.ArchivedConversation{exported}}
		result := done[protocol.ImportOK](r, "import_conversations", body).Results[0]
		if result.Outcome != protocol.ImportCreated {
			t.Fatalf("%+v", result)
		}
		r.expectRequests(result.Conv, "asked")
		r.expect(time.Minute)
	})
}
