package intake

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	"parley/engine/id"
	"parley/integration/mail/receive"
)

// Limits of pushed messages. Several copies of a message are in memory while it is taken.
const (
	maxTaken   = 4
	maxPushes  = 8 // requests that are read
	maxFrom    = 4 // of them from one address
	readWithin = time.Minute
	maxSkew    = 5 * time.Minute // between the clocks of the sender and of this node
	takeWithin = time.Minute
)

// pushes counts the requests that are read. Anybody can begin one, because the signature is checked at its end.
type pushes struct {
	sync.Mutex
	all  int
	from map[string]int
}

// begin reports whether there is room for another request of an address.
func (p *pushes) begin(address string) bool {
	p.Lock()
	defer p.Unlock()
	if p.all == maxPushes || p.from[address] == maxFrom {
		return false
	}
	p.all++
	p.from[address]++
	return true
}

func (p *pushes) end(address string) {
	p.Lock()
	defer p.Unlock()
	p.all--
	if p.from[address]--; p.from[address] == 0 {
		delete(p.from, address)
	}
}

// Push serves POST /mail/{inbox}, by which a mail server delivers a message. The body is the message as it came. The headers Parley-Time
// (Unix seconds) and Parley-Signature (HMAC-SHA256 of the time, a dot and the body, in hex) prove that the sender has the inbox's secret.
//
// Answers: 204 taken · 401 not signed, or too old · 413 too large · 422 refused: a repetition is useless · 503 try again later.
func (i *Intake) Push() http.Handler {
	reading, taking := &pushes{from: map[string]int{}}, make(chan struct{}, maxTaken)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		inbox, err := id.Parse(id.Inbox, r.PathValue("inbox"))
		push := i.Service.Backend.Config().Mailboxes[inbox].GetPush()
		seconds, wrong := strconv.ParseInt(r.Header.Get("Parley-Time"), 10, 64)
		if off := i.Now().Sub(time.Unix(seconds, 0)).Abs(); err != nil || push == nil || wrong != nil || off > maxSkew {
			http.Error(w, "the request is not signed, or its time is wrong", http.StatusUnauthorized)
			return
		}
		address, _, _ := net.SplitHostPort(r.RemoteAddr)
		if !reading.begin(address) {
			later(w)
			return
		}
		defer reading.end(address)
		_ = http.NewResponseController(w).SetReadDeadline(i.Now().Add(readWithin))
		raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, receive.MaxSize))
		var large *http.MaxBytesError
		switch {
		case errors.As(err, &large):
			http.Error(w, "the message is too large", http.StatusRequestEntityTooLarge)
			return
		case err != nil: // without a status, a sender that was only slow would take it as delivered
			later(w)
			return
		case !hmac.Equal([]byte(r.Header.Get("Parley-Signature")), []byte(Sign(push.Secret, seconds, raw))):
			http.Error(w, "the signature is wrong", http.StatusUnauthorized)
			return
		}
		ctx, cancel := context.WithTimeout(r.Context(), takeWithin)
		defer cancel()
		select {
		case taking <- struct{}{}:
			defer func() { <-taking }()
		case <-ctx.Done():
			later(w)
			return
		}
		err = i.Take(ctx, inbox, raw, push.CheckedBy)
		var refused *Refused
		switch {
		case errors.As(err, &refused) && !refused.Temporary:
			i.Logger.Warn("an e-mail was refused", "inbox", id.Format(id.Inbox, inbox), "err", err)
			http.Error(w, refused.Reason, http.StatusUnprocessableEntity)
		case err != nil:
			i.Logger.Warn("an e-mail has to wait", "inbox", id.Format(id.Inbox, inbox), "err", err)
			later(w)
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	})
}

func later(w http.ResponseWriter) {
	w.Header().Set("Retry-After", "10")
	http.Error(w, "try again later", http.StatusServiceUnavailable)
}

// Sign returns the signature of a message that is delivered at a time.
func Sign(secret string, seconds int64, message []byte) string {
	h := hmac.New(sha256.New, []byte(secret))
	h.Write([]byte(strconv.FormatInt(seconds, 10) + "."))
	h.Write(message)
	return hex.EncodeToString(h.Sum(nil))
}
