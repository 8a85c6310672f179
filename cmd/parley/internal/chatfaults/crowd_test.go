//go:build linux

package chatfaults_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/scenario"
	"parley/client"
)

// customerLoad is customers and agents who chat all the time with the dialogues of the benchmark. It records everything that
// they notice.
type customerLoad struct {
	t     *testing.T
	token string // of the administrator
	talks int
	stop  chan struct{}
	ended chan struct{}
	bench *scenario.Report
	err   error

	mu struct {
		sync.Mutex
		who   map[string][]*client.Session // customers and agents
		lines []people.Message
		notes []noted
		last  map[int]time.Time // time at which the last delivered message was sent, for each conversation
		bad   []string
	}
}

// noted is an incident of a connection with its time.
type noted struct {
	client.Note
	at time.Time
}

// The time after which a client considers a connection dead. It is shorter than in browsers, so that rounds are not mostly
// waiting.
const (
	answerWithin = 4 * time.Second
	silentFor    = 6 * time.Second
	patience     = time.Minute
)

// newCrowd connects customers to the first node and agents to the second, and waits until all of them chat.
func newCrowd(c *nodes, talks int, pace time.Duration) *customerLoad {
	c.t.Helper()
	k := &customerLoad{t: c.t, token: c.token(), talks: talks, stop: make(chan struct{}), ended: make(chan struct{})}
	k.mu.last, k.mu.who = map[int]time.Time{}, map[string][]*client.Session{}
	corpus, err := people.Corpus("")
	must(c.t, err)
	run := scenario.Chats{
		Preset: presetOn(c.gateways(), k.token), Conversations: talks, Duration: 24 * time.Hour, Corpus: corpus,
		Pace: pace, Stop: k.stop,
	}
	run.People = people.Options{
		Patience: patience, Answer: answerWithin, Silence: silentFor, Counters: &measure.Counters{OnFault: k.fault},
		Opened: k.opened, Watch: k.watch, Noted: k.noted,
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer close(k.ended)
		k.bench, k.err = run.Run(ctx)
	}()
	c.t.Cleanup(func() { cancel(); <-k.ended })
	k.lively(2*time.Minute, time.Time{})
	return k
}

func presetOn(gateways []string, token string) scenario.Preset {
	return scenario.Preset{Gateways: gateways, Token: token, Progress: measure.Quiet}
}

func (k *customerLoad) opened(s *client.Session, who string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mu.who[who] = append(k.mu.who[who], s)
}

// sit moves all customers to one gateway and all agents to another.
func (k *customerLoad) sit(customers, agents string) {
	k.mu.Lock()
	who := map[string][]*client.Session{customers: k.mu.who["customer"], agents: k.mu.who["agent"]}
	k.mu.Unlock()
	for where, all := range who {
		for _, s := range all {
			s.Move(where)
		}
	}
	k.lively(patience, time.Now())
}

// uses reports whether a message of the last second was sent or received through a node.
func (k *customerLoad) uses(n *node) bool {
	return slices.ContainsFunc(k.between(time.Now().Add(-time.Second), time.Now()), func(l people.Message) bool {
		return l.From == n.at.URL || l.To == n.at.URL
	})
}

func (k *customerLoad) watch(l people.Message) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mu.lines = append(k.mu.lines, l)
	k.mu.last[l.Talk] = l.TimedFrom
}

func (k *customerLoad) fault(words string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mu.bad = append(k.mu.bad, time.Now().Format("15:04:05.000 ")+words)
}

func (k *customerLoad) noted(n client.Note) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mu.notes = append(k.mu.notes, noted{n, time.Now()})
}

// lively waits until each conversation has had a message that was sent after since and delivered.
func (k *customerLoad) lively(within time.Duration, since time.Time) {
	k.t.Helper()
	for late := time.Now().Add(within); ; wait(50 * time.Millisecond) {
		k.mu.Lock()
		good, bad := 0, k.mu.bad
		for _, sent := range k.mu.last {
			if sent.After(since) {
				good++
			}
		}
		k.mu.Unlock()
		switch {
		case len(bad) > 0:
			k.t.Fatalf("what must not happen:\n%s", strings.Join(bad[:min(len(bad), 20)], "\n"))
		case good == k.talks:
			return
		case k.over():
			k.t.Fatalf("the talks ended: %v", k.err)
		case time.Now().After(late):
			k.t.Fatalf("%d of %d talks go on after %v", good, k.talks, within)
		}
	}
}

func (k *customerLoad) over() bool {
	select {
	case <-k.ended:
		return true
	default:
		return false
	}
}

// finish waits until every dialogue has ended, reads each conversation again, and returns the counts.
func (k *customerLoad) finish() *scenario.Report {
	k.t.Helper()
	close(k.stop)
	select {
	case <-k.ended:
	case <-time.After(5 * time.Minute):
		k.t.Fatal("the talks do not end")
	}
	must(k.t, k.err)
	if len(k.mu.bad) > 0 {
		k.t.Errorf("what must not happen:\n%s", strings.Join(k.mu.bad[:min(len(k.mu.bad), 20)], "\n"))
	}
	return k.bench
}

// between returns the messages that were in flight or sent between two times.
func (k *customerLoad) between(from, to time.Time) (all []people.Message) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, l := range k.mu.lines {
		if l.Delivered.After(from) && l.TimedFrom.Before(to) {
			all = append(all, l)
		}
	}
	return all
}

// befell returns the incidents between two times.
func (k *customerLoad) befell(from, to time.Time) (all []noted) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, n := range k.mu.notes {
		if n.at.After(from) && n.at.Before(to) {
			all = append(all, n)
		}
	}
	return all
}

// delays is a distribution of durations.
type delays []time.Duration

func (d delays) at(q float64) time.Duration {
	if len(d) == 0 {
		return 0
	}
	return d[min(len(d)-1, int(q*float64(len(d))))]
}

func (d delays) ms() [3]int64 {
	return [3]int64{d.at(0.5).Milliseconds(), d.at(0.99).Milliseconds(), d.at(1).Milliseconds()}
}

func (d delays) String() string {
	m := d.ms()
	return fmt.Sprintf("p50 %d, p99 %d, max %d ms of %d", m[0], m[1], m[2], len(d))
}
