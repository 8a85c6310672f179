package demo

import (
	"context"
	"encoding/json"
	"fmt"
	mathrand "math/rand/v2"
	"strings"
	"time"

	"parley/bench/people"
	"parley/client"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// simulatedAt is the end of every simulated customer's e-mail address.
const simulatedAt = "@nordlicht.example"

// isSimulated reports whether an e-mail address is that of a simulated customer.
func isSimulated(email string) bool { return strings.HasSuffix(email, simulatedAt) }

// longestTyping is how long a customer takes for a line at most.
const longestTyping = 8 * time.Second

// Each customer picks one of these inboxes and one of these ratings.
var (
	inboxes = []id.ID{ShopInbox, ShopInbox, OpenInbox}
	scores  = []string{"good", "good", "good", "good", "good", "fine", "bad"}
)

var names = []string{"Anna-Lena Vogel", "Tomasz Wiśniewski", "مريم الحسيني", "Oluwaseun Adébáyọ̀", "Jürgen Krämer", "Priya Raghunathan", "Lucía Fernández", "Hotel Alpenblick"}

// customer is one visit of one simulated person.
type customer struct {
	name  string
	email string // one per name: who comes again is known by it
	dice  *mathrand.Rand
	lines people.Dialogue
}

// somebody comes with a dialogue of their own.
func somebody(dice *mathrand.Rand, corpus []people.Dialogue) customer {
	who := dice.IntN(len(names))
	return customer{name: names[who], email: fmt.Sprintf("visitor%d%s", who+1, simulatedAt), dice: dice, lines: corpus[dice.IntN(len(corpus))]}
}

// visit starts a conversation, answers each line of the agent with the next one, and rates it when it
// was resolved. The customer leaves after ten minutes.
func (c customer) visit(ctx context.Context, gateways []string) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	answered, ended := make(chan struct{}, 1), make(chan struct{}, 1)
	inbox := inboxes[c.dice.IntN(len(inboxes))]
	hello := map[string]any{"role": "customer", "inbox": id.Format(id.Inbox, inbox), "secret": client.NewSecret()}
	events := func(f client.Frame) {
		switch f.Ev {
		case "message":
			var m protocol.PublicMessage
			if json.Unmarshal(f.Body, &m) == nil && m.From.Kind == "agent" {
				signal(answered)
			}
		case "resolved", "closed":
			signal(ended)
		}
	}
	session, err := client.Open(ctx, client.SessionOptions{Gateways: gateways, Hello: hello, Events: events}, nil)
	if err != nil {
		return err
	}
	defer session.Close()
	var started struct {
		Conv string `json:"conv"`
	}
	if err := session.Do(ctx, "start", map[string]any{"name": c.name, "email": c.email, "text": c.lines.Turns[0].Text}, &started); err != nil {
		return err
	}
	for _, turn := range c.lines.Turns[1:] {
		if turn.By != "customer" {
			continue
		}
		if !next(ctx, answered, ended) {
			return nil
		}
		session.Tell("typing", map[string]any{"conv": started.Conv, "on": true})
		if !backoff.Sleep(ctx, longestTyping-seconds(c.dice, 0, 6)) {
			return nil
		}
		if err := session.Do(ctx, "send", map[string]any{"conv": started.Conv, "text": turn.Text}, nil); err != nil {
			return err
		}
	}
	if !next(ctx, ended, nil) {
		return nil
	}
	return session.Do(ctx, "rate", protocol.Rate{Conv: started.Conv, Score: scores[c.dice.IntN(len(scores))]}, nil)
}

// next waits for what is to come and reports whether it came: not when something ended or the visit is over.
func next(ctx context.Context, comes, ended <-chan struct{}) bool {
	select {
	case <-comes:
		return true
	case <-ended:
	case <-ctx.Done():
	}
	return false
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func seconds(dice *mathrand.Rand, least, most int) time.Duration {
	return time.Duration(least+dice.IntN(most-least+1)) * time.Second
}
