package scenario

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"parley/bench/measure"
	"parley/client"
	"parley/internal/backoff"
)

// WebhookReport has the figures of a webhook that gets every message.
type WebhookReport struct {
	Requests int               `json:"requests"`
	Rate     float64           `json:"rate_per_s"` // from the first request to the last, which may come after the end of the chats
	Delay    measure.Quantiles `json:"delay_ms"`   // from the event to its arrival
}

func (r *WebhookReport) write(w io.Writer) {
	if r != nil {
		fmt.Fprintf(w, "  webhook         %d requests (%.0f/s)\n", r.Requests, r.Rate)
		r.Delay.Write(w, "event to webhook")
	}
}

// receiver is the endpoint of that webhook, on loopback.
type receiver struct {
	delays *measure.Latencies

	mu          sync.Mutex
	requests    int
	first, last time.Time
	seqs        map[string]uint64 // the last one of each conversation
}

func (r *receiver) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	var event struct {
		Timestamp time.Time
		Data      struct {
			Conv string
			Seq  uint64
		}
	}
	if err := json.NewDecoder(req.Body).Decode(&event); err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	r.delays.Add(time.Since(event.Timestamp))
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.last = time.Now(); r.requests == 0 {
		r.first = r.last
	}
	if before := r.seqs[event.Data.Conv]; event.Data.Seq > before { // otherwise a new leader repeats it
		r.requests, r.seqs[event.Data.Conv] = r.requests+1, event.Data.Seq
	}
}

// webhookDrainsWithin is how long deliveries may take after the end of the chats.
const webhookDrainsWithin = 2 * time.Minute

// subscribe creates the webhook. finish waits for its deliveries and adds them to a report, and stop deletes it.
func (c Chats) subscribe(ctx context.Context, name string) (finish func(*Report) error, stop func() error, _ error) {
	l, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, err
	}
	r := &receiver{delays: measure.NewLatencies(), seqs: map[string]uint64{}}
	server := &http.Server{Handler: r, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(l) }() // it ends with ErrServerClosed
	var hook struct {
		ID string `json:"id"`
	}
	put := map[string]any{"name": name, "url": "http://" + l.Addr().String(), "events": []string{"message.created"}}
	if err := client.REST(ctx, c.Gateways[0], c.Token, "put_webhook", put, &hook); err != nil {
		return nil, nil, errors.Join(fmt.Errorf("create the webhook: %w", err), server.Close())
	}
	stop = func() error {
		err := client.REST(context.WithoutCancel(ctx), c.Gateways[0], c.Token, "delete_integration", hook, nil)
		return errors.Join(err, server.Close())
	}
	finish = func(rep *Report) error {
		state := struct{ Waiting int }{1}
		for began := time.Now(); state.Waiting > 0; backoff.Sleep(ctx, 200*time.Millisecond) {
			if time.Since(began) > webhookDrainsWithin {
				return fmt.Errorf("%d deliveries to the webhook still wait after %v", state.Waiting, webhookDrainsWithin)
			}
			c.Progress("waiting for the webhook", 0, 0)
			if err := client.REST(ctx, c.Gateways[0], c.Token, "attempts", hook, &state); err != nil {
				return err
			}
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if int64(r.requests) < rep.Messages {
			return fmt.Errorf("the webhook has got %d of %d messages in their order", r.requests, rep.Messages)
		}
		rep.Webhook = &WebhookReport{Requests: r.requests, Rate: measure.Ratio(float64(r.requests), r.last.Sub(r.first).Seconds()), Delay: r.delays.Quantiles()}
		return nil
	}
	return finish, stop, nil
}
