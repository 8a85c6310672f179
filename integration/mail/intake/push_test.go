package intake_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/intake"
	"parley/integration/mail/receive"
)

func TestPush(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		handler := http.NewServeMux()
		handler.Handle("POST /mail/{inbox}", r.Push())
		raw := r.mail(ann, "help@shop.example", "Hello")
		now := time.Now().Unix()
		for _, c := range []struct {
			name   string
			inbox  id.ID
			at     int64
			secret string
			body   []byte
			want   int
		}{
			{"signed", gatewaytest.Inbox, now, secret, raw, http.StatusNoContent},
			{"again", gatewaytest.Inbox, now + 60, secret, raw, http.StatusNoContent},
			{"another secret", gatewaytest.Inbox, now, "a guess", raw, http.StatusUnauthorized},
			{"an old request", gatewaytest.Inbox, now - 301, secret, raw, http.StatusUnauthorized},
			{"an inbox without a secret", gatewaytest.Other, now, secret, raw, http.StatusUnauthorized},
			{"no message", gatewaytest.Inbox, now, secret, []byte("Hello"), http.StatusNoContent},
			{"nothing", gatewaytest.Inbox, now, secret, nil, http.StatusUnprocessableEntity},
			{"too large", gatewaytest.Inbox, now, secret, make([]byte, receive.MaxSize+1), http.StatusRequestEntityTooLarge},
		} {
			req := httptest.NewRequest(http.MethodPost, "/mail/"+id.Format(id.Inbox, c.inbox), strings.NewReader(string(c.body)))
			req.Header.Set("Parley-Time", strconv.FormatInt(c.at, 10))
			req.Header.Set("Parley-Signature", intake.Sign(c.secret, c.at, c.body))
			w := httptest.NewRecorder()
			handler.ServeHTTP(w, req)
			if w.Code != c.want {
				t.Errorf("%s: %d %s, want %d", c.name, w.Code, w.Body, c.want)
			}
		}
		r.count(ann, 1)

		cut := httptest.NewRequest(http.MethodPost, "/mail/"+id.Format(id.Inbox, gatewaytest.Inbox), iotest.ErrReader(io.ErrUnexpectedEOF))
		cut.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
		cut.Header.Set("Parley-Signature", intake.Sign(secret, now, raw))
		answer := httptest.NewRecorder()
		handler.ServeHTTP(answer, cut)
		if answer.Code != http.StatusServiceUnavailable {
			t.Errorf("a body that cannot be read: %d", answer.Code)
		}

		// Requests that somebody begins and does not end leave room for others.
		slow, end := io.Pipe()
		push := func(from string, body io.Reader) int {
			req := httptest.NewRequest(http.MethodPost, "/mail/"+id.Format(id.Inbox, gatewaytest.Inbox), body)
			req.RemoteAddr = from
			req.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
			req.Header.Set("Parley-Signature", intake.Sign(secret, now, raw))
			w := httptest.NewRecorder()
			handler.ServeHTTP(w, req)
			return w.Code
		}
		for range 10 {
			go push("192.0.2.1:1", slow)
		}
		synctest.Wait()
		if code := push("192.0.2.2:1", bytes.NewReader(raw)); code != http.StatusNoContent {
			t.Errorf("beside slow requests: %d", code)
		}
		_ = end.Close()
	})
}
