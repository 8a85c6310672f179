package whatsapp_test

import (
	"fmt"
	"net/http"
	"regexp"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func (r *rig) askForRatings() {
	done[any](r, "put_inbox", map[string]any{
		"id": inbox, "name": "Shop", "queue": id.Format(id.Queue, gatewaytest.Queue), "style": "live",
		"rating_in_messengers": true,
	})
}

func TestButtonsAskForARatingInTheCustomersLanguage(t *testing.T) {
	inRig(t, func(r *rig) {
		r.askForRatings()
		conv := r.begin(mia)
		r.post(http.StatusOK, mia.Text("wamid.2", "Wo ist mein Paket? Es ist noch nicht da."))
		r.reply(protocol.Send{Conv: conv, Text: "Unterwegs"})
		done[any](r, "resolve", protocol.OfConv{Conv: conv})
		sent := r.expectSent("Unterwegs", "Wie war unser Service?")
		buttons := regexp.MustCompile(`"reply":(\{.*?\})`).FindAllStringSubmatch(sent[1].Content, -1)
		if len(buttons) != 3 {
			t.Fatalf("the question is %s", sent[1].Content)
		}
		good := fmt.Sprintf(`{"button_reply":%s}`, buttons[2][1])
		r.post(http.StatusOK, mia.Message("wamid.3", "interactive", good))
		if row := r.only(); row.Score != "good" || row.Status != "resolved" || row.Language != "" {
			t.Errorf("%+v", row)
		}

		done[any](r, "erase", protocol.OfConv{Conv: conv})
		r.post(http.StatusOK, mia.Message("wamid.4", "interactive", good))
		if rows := r.rows(); len(rows) != 0 {
			t.Errorf("a press has begun %+v", rows)
		}
	})
}

func TestNoRatingIsAskedOutsideTheWindow(t *testing.T) {
	inRig(t, func(r *rig) {
		r.askForRatings()
		wrote := time.Now().Add(time.Minute - 24*time.Hour)
		r.post(http.StatusOK, mia.MessageAt(wrote, "wamid.1", "text", `{"body":"Hello"}`))
		conv := r.only().Conv
		r.reply(protocol.Send{Conv: conv, Text: "Done"})
		time.Sleep(time.Minute)
		done[any](r, "resolve", protocol.OfConv{Conv: conv})
		r.expectSent("Done")
		if got := r.events(conv, "rating_request"); len(got) != 1 || got[0].Reason != "window_closed" {
			t.Errorf("%+v", got)
		}
	})
}
