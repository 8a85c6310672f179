package whatsapp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/integration/whatsapp/cloudapi"
	"parley/service/channels"
)

const (
	storeWithin    = 2 * time.Minute // for all of one webhook
	downloadWithin = time.Minute     // for one file
	waitForFile    = 6 * time.Hour   // after this time a message is stored without a file that cannot be fetched
	waitForChannel = time.Hour       // after this time a message to a phone number that no channel has is dropped
)

// Webhook returns the handler of the callback URL. It answers 200 only when everything is stored, because Meta repeats any other request.
func (c *Channel) Webhook(svc *channels.Service) http.Handler { return receiver{c, svc} }

type receiver struct {
	*Channel
	svc *channels.Service
}

func (h receiver) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	switch r.Method {
	case http.MethodGet:
		challenge, ok := cloudapi.Challenge(r.URL.Query(), h.svc.WhatsAppVerifyToken())
		if !ok {
			http.Error(w, "The verify token is wrong.", http.StatusForbidden)
			return
		}
		_, _ = io.WriteString(w, challenge) // Meta reports it if the answer does not arrive
	case http.MethodPost:
		result, status, sentence := h.post(w, r)
		h.received.WithLabelValues(result).Inc()
		if status != http.StatusOK {
			http.Error(w, sentence, status)
		}
	default:
		w.Header().Set("Allow", "GET, POST")
		w.WriteHeader(http.StatusMethodNotAllowed)
	}
}

// post handles a webhook. result is the label of the metric.
func (h receiver) post(w http.ResponseWriter, r *http.Request) (result string, status int, sentence string) {
	config, secrets := h.Backend.Config(), map[string]bool{}
	for _, i := range config.IntegrationsOf(id.Channel) {
		if settings := i.GetConnector().GetWhatsapp(); settings != nil {
			secrets[settings.AppSecret] = true
		}
	}
	if len(secrets) == 0 {
		return "invalid", http.StatusNotFound, "There is no WhatsApp channel."
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, cloudapi.MaxWebhook))
	if err != nil {
		return "invalid", http.StatusRequestEntityTooLarge, "The body is incomplete, or larger than 3 MB."
	}
	var signedWith string
	for secret := range secrets {
		if cloudapi.Signed(body, r.Header.Get(cloudapi.SignatureHeader), secret) {
			signedWith = secret
			break
		}
	}
	if signedWith == "" {
		return "wrong_signature", http.StatusUnauthorized, "The signature does not match the app secret."
	}
	all, err := cloudapi.Parse(body)
	if err != nil {
		return "invalid", http.StatusBadRequest, "The body is not a webhook of a WhatsApp Business Account."
	}
	// A large file may take longer than Meta waits. Its next request then finds the message stored.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), storeWithin)
	defer cancel()
	result = "stored"
	for _, n := range all {
		switch channel := config.WhatsAppChannel(n.PhoneNumberID); {
		case channel == nil:
			h.Logger.Warn("a webhook of WhatsApp is for a phone number that no channel has", "phone_number_id", n.PhoneNumberID)
			// The channel may be about to be created, or this node may not know it yet.
			if result = "unknown_number"; slices.ContainsFunc(n.Messages, func(m cloudapi.Message) bool { return h.Now().Sub(m.At) < waitForChannel }) {
				err = errNoChannel
			}
		case channel.GetConnector().Whatsapp.AppSecret != signedWith:
			return "wrong_signature", http.StatusUnauthorized, "The signature does not match the app secret."
		default:
			err = cmp.Or(h.store(ctx, channel, n), err)
		}
	}
	if err != nil {
		h.Logger.Warn("a webhook of WhatsApp was not stored completely, and Meta will repeat it", "err", err)
		return "deferred", http.StatusServiceUnavailable, "Not everything was stored. Send it again."
	}
	return result, http.StatusOK, ""
}

var errNoChannel = errors.New("no channel has the phone number")

// store stores as much as it can. After an error, only the later messages of the same customer wait.
func (h receiver) store(ctx context.Context, channel *centre.Integration, n cloudapi.Notification) (last error) {
	for _, problem := range n.Problems {
		h.Logger.Warn("WhatsApp reports a problem", "channel", channel.Ref(), "err", problem)
	}
	waiting := map[string]bool{}
	for _, m := range n.Messages {
		from := cmp.Or(m.From.UserID, m.From.Phone)
		if !waiting[from] {
			if err := h.message(ctx, channel, m); err != nil {
				waiting[from], last = true, err
			}
		}
		if waiting[from] { // a message from the new id would begin another customer
			waiting[cmp.Or(m.Moved.UserID, m.Moved.Phone, from)] = true
		}
	}
	for _, s := range n.Statuses {
		if err := h.status(ctx, channel, s); err != nil && err.Code != protocol.NotFound { // other programs may send by the same number
			last = err
		}
	}
	return last
}

func (h receiver) status(ctx context.Context, channel *centre.Integration, s cloudapi.Status) *protocol.Error {
	key := channels.MessageKey(h.Backend, channel, s.ID)
	news := &conv.Delivery{State: channels.ReportedStates[s.State], Detail: s.Reason, Keys: [][]byte{key}}
	reply, part := strings.CutSuffix(s.Reference, partSuffix)
	if part {
		if news.State != conv.DeliveryState_DELIVERY_FAILED {
			return nil
		}
		news.Detail, news.Incomplete = "A part of it did not arrive. "+s.Reason, true
	}
	return h.svc.ReportDelivery(ctx, channel.Ref().ID, reply, news)
}

// message stores a message. It returns an error if Meta should send it again.
func (h receiver) message(ctx context.Context, channel *centre.Integration, m cloudapi.Message) error {
	in := incoming(m)
	if m.Media != nil {
		select {
		case h.downloads <- struct{}{}:
			defer func() { <-h.downloads }()
		case <-ctx.Done():
			return ctx.Err()
		}
		switch data, err := h.download(ctx, channel, m.Media); {
		case err == nil:
			in.Files = []channels.IncomingFile{{Name: m.Media.Name, Content: data}}
		case errors.Is(err, errPaused) || cloudapi.OutcomeOf(err) == cloudapi.Retry && h.Now().Sub(m.At) < waitForFile:
			return err
		default:
			in = incoming(withoutFile(m, err.Error()))
		}
	}
	_, err := h.svc.Receive(ctx, channel, in)
	if err != nil && (err.Code == protocol.FileRefused || err.Code == protocol.TooLarge || err.Code == protocol.TextEmpty) {
		if m.Media != nil {
			m = withoutFile(m, "It is empty, too large or not allowed.")
		} else {
			m.Parts = []cloudapi.Part{{Kind: conv.Addition_SYSTEM, Text: "[The customer sent an empty message]"}}
		}
		_, err = h.svc.Receive(ctx, channel, incoming(m))
	}
	switch {
	case err == nil || err.Code == protocol.Banned:
		return nil
	case err.Code == protocol.Invalid:
		h.Logger.Warn("a message from WhatsApp is not valid, and is dropped", "channel", channel.Ref(), "err", err)
		return nil
	}
	return err
}

// incoming returns a message without its file. The user id is preferred to the phone number, because every customer has one.
func incoming(m cloudapi.Message) *channels.Incoming {
	var p conv.Post
	for _, part := range m.Parts {
		if part.Kind == conv.Addition_NONE || part.Kind == conv.Addition_FORWARD || part.Kind == conv.Addition_EDIT {
			part.Text = markup.FromWhatsApp(part.Text)
		}
		p.Append(part.Kind, part.Label, part.Text, conversation.MaxText)
	}
	in := &channels.Incoming{
		ID: m.ID, From: cmp.Or(m.From.UserID, m.From.Phone), Alias: m.From.Phone, Name: m.From.Name, At: m.At, Notice: m.Notice, Reaction: m.Reaction, AliasMayPass: true,
		Text: p.Text, Additions: p.Additions, RefersTo: m.RefersTo, Value: fmt.Sprintf("%.*s", conversation.MaxChoiceValue, m.Choice),
	}
	if moved := cmp.Or(m.Moved.UserID, m.Moved.Phone); moved != "" {
		in.From, in.Alias, in.AliasMayPass = moved, in.From, false
	}
	if in.Alias == in.From {
		in.Alias = ""
	}
	return in
}

// withoutFile returns a message with a line in place of its file. A caption has at most 1,024 characters, so the line fits.
func withoutFile(m cloudapi.Message, reason string) cloudapi.Message {
	line := fmt.Sprintf("[The customer sent the file %.200s, which is missing. %s]", m.Media.Name, reason)
	m.Parts = append(slices.Clip(m.Parts), cloudapi.Part{Kind: conv.Addition_SYSTEM, Text: line})
	return m
}

var errPaused = errors.New("the centre is paused after a restore, and contacts no other system")

func (c *Channel) download(ctx context.Context, channel *centre.Integration, m *cloudapi.Media) ([]byte, error) {
	if c.Paused() {
		return nil, errPaused
	}
	ctx, cancel := context.WithTimeout(ctx, downloadWithin)
	defer cancel()
	return c.api(channel).Download(ctx, m.ID, c.FileBytes)
}
