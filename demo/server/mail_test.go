package server

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"parley/integration/mail/sink"
)

func TestMailPageShowsTheNewestWithoutTheirMarkup(t *testing.T) {
	m := &Mail{}
	for n := range keptMails + 1 {
		m.take(sink.Message{
			Subject: fmt.Sprintf("Order %d.", n),
			HTML:    `"></iframe><b>bold</b>`,
			Text:    "<b>bold</b>\r\nmailto:a@b.example\r\nhttp://127.0.0.1/rate/t?score=good\r\n",
		})
	}
	w := httptest.NewRecorder()
	m.ServeHTTP(w, httptest.NewRequest(http.MethodGet, MailPath, nil))
	for text, want := range map[string]int{
		"Order 0.": 0, "Order 100.<": 1, "<b>": 0, `href="mailto`: 0,
		"&lt;b&gt;bold": 2 * keptMails, "</iframe>": keptMails, "allow-scripts": 0,
		` sandbox="`: keptMails, `href="http://127.0.0.1/rate/t?score=good"`: keptMails,
	} {
		if got := strings.Count(w.Body.String(), text); got != want {
			t.Errorf("the page has %q %d times, want %d", text, got, want)
		}
	}
}

func TestOtherSitesCannotWriteAsTheCustomer(t *testing.T) {
	r := httptest.NewRequest(http.MethodPost, MailPath, nil)
	r.Header.Set("Sec-Fetch-Site", "cross-site")
	w := httptest.NewRecorder()
	new(Mail).ServeHTTP(w, r)
	if w.Code != http.StatusForbidden {
		t.Errorf("status %d", w.Code)
	}
}
