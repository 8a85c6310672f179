// Package shopbot is a bot that answers two questions with buttons, looks up orders, and hands the rest to agents.
// It needs only the standard library.
package shopbot

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Bot has the address of parley, and the secret and the token that put_bot has returned.
type Bot struct {
	Parley, Secret, Token string
	Client                *http.Client
}

var (
	menu    = []map[string]string{{"label": "Delivery", "value": "delivery"}, {"label": "Returns", "value": "returns"}, {"label": "Something else", "value": "other"}, {"label": "That is all", "value": "done"}}
	answers = map[string]string{"delivery": "Orders arrive within three working days.", "returns": "Returns are free for 60 days."}
)

// orders stands in for a shop's database. A real bot first checks that the order is the customer's.
var orders = map[string]string{
	"1001": "Order 1001, a Fjell 3 tent, is on its way with Fjordpost. It arrives tomorrow.",
	"1002": "Order 1002, a sleeping bag, is packed. It leaves our warehouse today.",
}

var orderNumber = regexp.MustCompile(`\b\d{4}\b`)

// ServeHTTP takes an event. After any status but 2xx, parley sends it again.
func (b *Bot) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var e struct {
		Data struct {
			Conv, Text, Value string
			Seq               uint64
			Returned, Notice  bool
			From              struct{ Kind string }
		}
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	if err != nil || !b.signed(r.Header, body) || json.Unmarshal(body, &e) != nil {
		http.Error(w, "not an event of parley", http.StatusUnauthorized)
		return
	}
	d, ok := e.Data, true
	topic := cmp.Or(d.Value, strings.ToLower(strings.TrimSpace(d.Text))) // in a channel with few buttons the customer types a label
	order := orders[orderNumber.FindString(d.Text)]
	switch {
	case d.Notice, d.From.Kind != "customer" && !d.Returned: // neither a message of the customer, nor a conversation that an agent has returned
	case order != "":
		ok = b.call("send", map[string]any{"conv": d.Conv, "text": order, "choices": menu, "reply_to_seq": d.Seq})
	case d.Seq == 2 || d.Returned: // the first message has the seq 2; a messaging channel has no button for a person, so the greeting names the word
		ok = b.call("send", map[string]any{"conv": d.Conv, "text": "Hello! I can help with delivery and returns, or tell you where order 1001 is. To reach a person, write “agent”.", "choices": menu, "reply_to_seq": d.Seq})
	case topic == "done" || topic == "that is all":
		ok = b.call("resolve", map[string]any{"conv": d.Conv, "reply_to_seq": d.Seq})
	case answers[topic] == "":
		ok = b.call("handover", map[string]any{"conv": d.Conv, "summary": "The question is not about delivery or returns."})
	default: // reply_to_seq makes parley refuse a second reaction to the same event, and one that comes too late
		ok = b.call("send", map[string]any{"conv": d.Conv, "text": answers[topic], "choices": menu, "reply_to_seq": d.Seq})
	}
	if !ok {
		http.Error(w, "parley has not taken the answer", http.StatusBadGateway)
	}
}

// signed verifies a request as Standard Webhooks prescribes.
func (b *Bot) signed(h http.Header, body []byte) bool {
	key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(b.Secret, "whsec_"))
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(h.Get("webhook-id") + "." + h.Get("webhook-timestamp") + "." + string(body)))
	want := "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
	sent, _ := strconv.ParseInt(h.Get("webhook-timestamp"), 10, 64)
	return len(key) > 0 && time.Since(time.Unix(sent, 0)).Abs() < 5*time.Minute &&
		slices.ContainsFunc(strings.Fields(h.Get("webhook-signature")), func(s string) bool { return hmac.Equal([]byte(s), []byte(want)) })
}

// call runs a command. The status 409 means that the conversation has moved on, so there is nothing left to do.
func (b *Bot) call(command string, body any) bool {
	data, _ := json.Marshal(body)
	req, err := http.NewRequest(http.MethodPost, b.Parley+"/api/v1/"+command, bytes.NewReader(data))
	if err != nil {
		return false
	}
	req.Header = http.Header{"Authorization": {"Bearer " + b.Token}, "Content-Type": {"application/json"}}
	resp, err := b.Client.Do(req)
	return err == nil && resp.Body.Close() == nil && (resp.StatusCode == http.StatusOK || resp.StatusCode == http.StatusConflict)
}
