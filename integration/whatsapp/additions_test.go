package whatsapp_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	meta "parley/integration/whatsapp/whatsapptest"
)

// fromMia returns a message that has the fields of a JSON object.
func (r *rig) fromMia(id, fields string) meta.Object {
	r.t.Helper()
	value := mia.Text(id, "")
	m := value["messages"].([]meta.Object)[0]
	delete(m, "text")
	if err := json.Unmarshal([]byte(fields), &m); err != nil {
		r.t.Fatal(err)
	}
	return value
}

// quote sends a message that quotes another one, and returns what it says of that.
func (r *rig) quote(conv, quoted string) protocol.Addition {
	r.t.Helper()
	r.post(http.StatusOK, r.fromMia("about "+quoted, fmt.Sprintf(`{"text":{"body":"This one"},"context":{"id":%q}}`, quoted)))
	all := r.events(conv, "message")
	return all[len(all)-1].Additions[0]
}

// words returns the customer's own words in the newest message.
func (r *rig) words(of string) (words string) {
	r.t.Helper()
	c, _ := id.Parse(id.Conversation, of)
	events, err := r.History(r.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 1000})
	if err != nil {
		r.t.Fatal(err)
	}
	for _, e := range events {
		if p := e.Body.(*conv.Event).GetPosted(); p != nil {
			words = p.Words()
		}
	}
	return words
}

func TestAdditionsAreApartFromTheWords(t *testing.T) {
	tests := []struct{ fields, text, additions, words, value string }{
		{`{"text":{"body":"Is *this* in stock?"},"context":{"id":"wamid.1","referred_product":{"catalog_id":"11","product_retailer_id":"TENT-2P-GREEN"}}}`,
			"[Product] TENT-2P-GREEN\nIs **this** in stock?", "product=TENT-2P-GREEN", "Is **this** in stock?", ""},
		{`{"text":{"body":"It was *destroyed*."},"context":{"forwarded":true}}`, "[Forwarded]\nIt was **destroyed**.", "forward=It was **destroyed**.", "", ""},
		{`{"type":"contacts","contacts":[{"name":{"formatted_name":"Bo"}}],"context":{"frequently_forwarded":true}}`, "[Forwarded]\n[Contact] Bo", "forward= contact=Bo", "", ""},
		{`{"text":{"body":"STOP"},"context":{"id":"unknown"}}`, "[In reply to an earlier message]\nSTOP", "quotation=", "STOP", ""},
		{`{"text":{"body":"*Hi* 👋"},"referral":{"source_url":"https://ads.example/1","headline":"Tents"}}`,
			"**Hi** 👋\n[From an advertisement or a post]\nTents\nhttps://ads.example/1", "advertisement=Tents\nhttps://ads.example/1", "**Hi** 👋", ""},
		{`{"type":"interactive","interactive":{"nfm_reply":{"body":"Sent","response_json":"{\"street\": \"M\\u00fchlenweg 3\", \"flow_token\": \"t1\", \"floor\": 2}"}}}`,
			"street: Mühlenweg 3\nfloor: 2", "formstreet=Mühlenweg 3 formfloor=2", "Mühlenweg 3\n2", "t1"},
		{`{"type":"button","button":{"text":"Yes","payload":"confirm-7"},"context":{"id":"wamid.1"}}`, "Yes", "", "Yes", "confirm-7"},
		{`{"type":"order","order":{"text":"Quickly","product_items":[{"product_retailer_id":"MUG","quantity":2,"item_price":1.375,"currency":"KWD"}]}}`,
			"[Order]\n2 × MUG, 1.375 KWD each\nQuickly", "order=2 × MUG, 1.375 KWD each", "Quickly", ""},
		{`{"type":"edit","edit":{"message":{"type":"text","text":{"body":"Tuesday"}}}}`, "[Edited] Tuesday", "edit=Tuesday", "Tuesday", ""},
		{`{"type":"image","image":{"id":"1","caption":"Broken"}}`, "Broken\n[The customer sent the file image", "system=[The customer sent the file image", "Broken", ""},
		{`{"text":{"body":"[Order] typed"}}`, "[Order] typed", "", "[Order] typed", ""},
	}
	inRig(t, func(r *rig) {
		conv := r.begin(mia)
		for i, tt := range tests {
			r.post(http.StatusOK, r.fromMia(fmt.Sprint("wamid.", 100+i), tt.fields))
			m := r.events(conv, "message")[i+1]
			var additions []string
			for _, a := range m.Additions {
				if additions = append(additions, a.Kind+a.Name+"="+a.Text); !strings.HasSuffix(string([]rune(m.Text)[a.Start:a.End]), a.Text) {
					t.Errorf("%+v is not in %q", a, m.Text)
				}
			}
			if words := r.words(conv); !strings.HasPrefix(m.Text, tt.text) || !strings.HasPrefix(strings.Join(additions, " "), tt.additions) || words != tt.words || m.Value != tt.value {
				t.Errorf("%s:\n%q, %q, %q, %q", tt.fields, m.Text, additions, words, m.Value)
			}
		}
	})
}

func TestAQuotationHasTheBeginningOfItsMessage(t *testing.T) {
	inRig(t, func(r *rig) {
		conv, long := r.begin(mia), strings.Repeat("Green tent. ", 30)
		r.post(http.StatusOK, mia.Text("wamid.2", "Second"))
		seq := r.reply(protocol.Send{Conv: conv, Text: long})
		if got := r.quote(conv, "wamid.out1"); got.MessageSeq != seq || got.Excerpt != long[:200] {
			t.Errorf("of a reply: %+v", got)
		}
		for _, tt := range [][2]string{{"wamid.hello", "Hello"}, {"wamid.2", "Second"}, {"about wamid.2", "This one"}, {"unknown", ""}} {
			if got := r.quote(conv, tt[0]); got.Excerpt != tt[1] {
				t.Errorf("of %s: %+v", tt[0], got)
			}
		}
		done[any](r, "delete_message", protocol.OfMessage{Conv: conv, Seq: seq})
		if got := r.events(conv, "message")[3].Additions[0]; got.MessageSeq != seq || got.Excerpt != "" {
			t.Errorf("of a deleted reply: %+v", got)
		}
	})
}

func TestOpeningTheChatBeginsNothing(t *testing.T) {
	inRig(t, func(r *rig) {
		r.post(http.StatusOK, r.fromMia("wamid.1", `{"type":"request_welcome"}`))
		if rows := r.rows(); len(rows) > 0 {
			t.Errorf("%+v", rows)
		}
	})
}

func TestAMessageMayFollowItsPlaceholder(t *testing.T) {
	inRig(t, func(r *rig) {
		placeholder := r.fromMia("wamid.1", `{"type":"unsupported","errors":[{"code":131060,"title":"This message is unavailable"}]}`)
		r.post(http.StatusOK, placeholder, placeholder, mia.Text("wamid.1", "Hello"))
		all := r.events(r.only().Conv, "message")
		if len(all) != 2 || !slices.ContainsFunc(all, func(m logged) bool { return m.Text == "Hello" }) {
			t.Errorf("%+v", all)
		}
	})
}
