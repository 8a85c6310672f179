package demo

import (
	"context"
	"encoding/json"
	"hash/crc32"
	"log/slog"
	mathrand "math/rand/v2"
	"slices"
	"sync"
	"time"

	"parley/bench/fixture"
	"parley/bench/people"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

const signOutWithin = 2 * time.Second

// Staff plays the Colleagues through the public protocol. They answer simulated customers, and
// decline all other offers, which so reach the people who try the demo.
type Staff struct {
	Gateways   Gateways
	SignInLink func(ctx context.Context, p Person) (string, error) // "" for a deactivated agent
	Log        *slog.Logger
}

// Work keeps the Colleagues online until ctx ends. They say the agent's lines of the dialogues.
func (s Staff) Work(ctx context.Context, dialogues []people.Dialogue) {
	replies := repliesOf(dialogues)
	var agents sync.WaitGroup
	for n, p := range Colleagues {
		agents.Go(func() {
			err := s.play(ctx, n, p, replies)
			if err != nil && ctx.Err() == nil {
				s.Log.Warn("a simulated agent cannot work", "agent", p.Name, "err", err)
			}
		})
	}
	agents.Wait()
}

// repliesOf returns the agent's reply to each line of a customer that has one.
func repliesOf(dialogues []people.Dialogue) map[string]string {
	replies := map[string]string{}
	for _, d := range dialogues {
		for i, turn := range d.Turns[1:] {
			if turn.By == "agent" {
				replies[d.Turns[i].Text] = turn.Text
			}
		}
	}
	return replies
}

// play signs the nth agent in, and out again when ctx ends.
func (s Staff) play(ctx context.Context, n int, p Person, replies map[string]string) error {
	link, err := s.SignInLink(ctx, p)
	if link == "" {
		return err
	}
	gateways, err := s.Gateways.of(n)
	if err != nil {
		return err
	}
	token, err := fixture.Administrator(ctx, gateways[0], link) // it redeems the link of any role
	if err != nil {
		return err
	}
	pushed := make(chan json.RawMessage, 1) // the newest state of the agent
	session, err := client.Open(context.WithoutCancel(ctx), client.SessionOptions{
		Gateways: gateways,
		Hello:    map[string]any{"role": "agent", "token": token},
		Events: func(f client.Frame) {
			if f.Ev != "me" {
				return
			}
			select {
			case <-pushed:
			default:
			}
			pushed <- slices.Clone(f.Body)
		},
	}, nil)
	if err != nil {
		return err
	}
	defer session.Close()
	a := &simulatedAgent{session: session, replies: replies, log: s.Log}
	a.work(ctx, pushed)
	leaving, cancel := context.WithTimeout(context.WithoutCancel(ctx), signOutWithin)
	defer cancel()
	return session.Do(leaving, "sign_out", struct{}{}, nil)
}

// simulatedAgent is one of the Colleagues who is signed in.
type simulatedAgent struct {
	session *client.Session
	replies map[string]string
	log     *slog.Logger
	busy    sync.Map // the ids of the offers whose conversations are being handled
	running sync.WaitGroup
}

// work reacts to each new state of the agent, until ctx ends.
func (a *simulatedAgent) work(ctx context.Context, pushed <-chan json.RawMessage) {
	defer a.running.Wait()
	for {
		var me protocol.Me
		select {
		case body := <-pushed:
			a.note(json.Unmarshal(body, &me))
		case <-ctx.Done():
			return
		}
		if me.Automatic && me.Presence != "accepting" { // a supervisor's choice stays
			a.note(a.session.Do(ctx, "presence", map[string]any{"state": "accepting"}, nil))
		}
		for _, o := range me.Offers {
			a.begin(o.Offer, func() error { return a.answerOffer(ctx, o) })
		}
		for _, w := range me.Work { // such as work from before a restart
			a.begin(w.Offer, func() error { return a.talk(ctx, w.Conv) })
		}
	}
}

// begin handles the conversation of an offer, unless that is under way.
func (a *simulatedAgent) begin(offer string, handle func() error) {
	if _, busy := a.busy.LoadOrStore(offer, true); busy {
		return
	}
	a.running.Go(func() {
		defer a.busy.Delete(offer)
		a.note(handle())
	})
}

// note logs an error. Errors are usual, because supervisors can take work away at any time.
func (a *simulatedAgent) note(err error) {
	if err != nil {
		a.log.Debug("simulated agent", "err", err)
	}
}

func (a *simulatedAgent) answerOffer(ctx context.Context, o protocol.Offer) error {
	row, err := a.view(ctx, o.Conv)
	if err != nil {
		return err
	}
	offer := map[string]any{"conv": o.Conv, "offer": o.Offer}
	if !isSimulated(row.Email) {
		return a.session.Do(ctx, "decline", offer, nil)
	}
	if !backoff.Sleep(ctx, seconds(diceOf(o.Conv), 2, 4)) {
		return nil
	}
	if err := a.session.Do(ctx, "accept", offer, nil); err != nil {
		return err
	}
	return a.talk(ctx, o.Conv)
}

// talk replies to the customer's last line. It resolves the conversation when the dialogue is over,
// or when the customer has not written in time.
func (a *simulatedAgent) talk(ctx context.Context, conv string) error {
	dice := diceOf(conv)
	for {
		row, err := a.view(ctx, conv)
		if err != nil || !isSimulated(row.Email) || row.Last == nil {
			return err
		}
		reply := a.replies[row.Last.Text]
		if reply == "" {
			return a.session.Do(ctx, "resolve", map[string]any{"conv": conv}, nil)
		}
		a.session.Tell("typing", map[string]any{"conv": conv, "on": true})
		if !backoff.Sleep(ctx, seconds(dice, 3, 7)) {
			return nil
		}
		err = a.session.Do(ctx, "send", map[string]any{"conv": conv, "text": reply}, nil)
		if err != nil || !backoff.Sleep(ctx, longestTyping+seconds(dice, 2, 6)) {
			return err
		}
	}
}

func (a *simulatedAgent) view(ctx context.Context, conv string) (protocol.Row, error) {
	var ok protocol.RowOK
	err := a.session.Do(ctx, "view", protocol.OfConv{Conv: conv}, &ok)
	return ok.Row, err
}

// diceOf returns the source of an agent's pauses in a conversation.
func diceOf(conv string) *mathrand.Rand {
	return mathrand.New(mathrand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(conv))), 0))
}
