package scenario

import (
	"context"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/bench/floor"
	"parley/bench/measure"
	"parley/bench/people"
)

// faulty is a server that takes 10 ms for each message, and passes the fourth through deliver.
type faulty struct {
	deliver func(text string) []string
}

func (faulty) Close() {}

func (f faulty) Open(_ context.Context, _ int, got func(Side, string)) (Send, error) {
	sent := 0
	return func(_ context.Context, by Side, text string) error {
		time.Sleep(10 * time.Millisecond)
		got(by, text)
		texts := []string{text}
		if sent++; sent == 4 {
			texts = f.deliver(text)
		}
		for _, text := range texts {
			got(1-by, text)
		}
		return nil
	}, nil
}

func somePairs(t *testing.T, d time.Duration) Pairs {
	t.Helper()
	corpus, err := people.Corpus("")
	if err != nil {
		t.Fatal(err)
	}
	return Pairs{Conversations: 1, Duration: d, Patience: time.Minute, Corpus: corpus, Progress: func(string, int, int) {}}
}

func TestPairsCountMessagesAndFaults(t *testing.T) {
	tests := []struct {
		name    string
		deliver func(string) []string
		want    [4]int64 // messages, late, duplicated, out of order
	}{
		{"all arrive", func(s string) []string { return []string{s} }, [4]int64{100, 0, 0, 0}},
		{"one does not come", func(string) []string { return nil }, [4]int64{3, 1, 0, 0}},
		{"one comes twice", func(s string) []string { return []string{s, s} }, [4]int64{100, 0, 1, 0}},
		{"a later one comes first", func(s string) []string { return []string{"5 early", s} }, [4]int64{100, 0, 0, 1}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r, err := somePairs(t, 1005*time.Millisecond).Run(t.Context(), faulty{tt.deliver})
				if err != nil {
					t.Fatal(err)
				}
				if got := [4]int64{r.Messages, r.Late, r.Duplicated, r.OutOfOrder}; got != tt.want {
					t.Errorf("%v, want %v", got, tt.want)
				}
			})
		})
	}
}

// A server that falls behind the schedule is charged for the whole delay, not only for the time of each message.
func TestPairsCountFromWhenAMessageWasDue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		run := somePairs(t, time.Second)
		run.Rate = 200
		r, err := run.Run(t.Context(), faulty{func(s string) []string { return []string{s} }})
		if err != nil || r.Ack.P99 < 450 {
			t.Errorf("%+v, %v", r, err)
		}
	})
}

// lateAck is a server that delivers a message after 10 ms, and acknowledges it after the given time.
type lateAck time.Duration

func (lateAck) Close() {}

func (d lateAck) Open(_ context.Context, _ int, got func(Side, string)) (Send, error) {
	return func(_ context.Context, by Side, text string) error {
		time.Sleep(10 * time.Millisecond)
		got(1-by, text)
		time.Sleep(time.Duration(d) - 10*time.Millisecond)
		return nil
	}, nil
}

func TestPairsWaitForASlowServer(t *testing.T) {
	for _, tt := range []struct {
		ack            time.Duration
		seconds        float64
		messages, cold int64
	}{
		{70 * time.Millisecond, 1, 14, 0},
		{3 * time.Second, 9, 3, 0},
		{11 * time.Second, 15, 2, 1}, // both limits are reached
	} {
		synctest.Test(t, func(t *testing.T) {
			run := somePairs(t, time.Second)
			run.WarmUp, run.MaxWarmUp, run.MaxDuration = time.Second, 10*time.Second, 15*time.Second
			r, err := run.Run(t.Context(), lateAck(tt.ack))
			if err != nil {
				t.Fatal(err)
			}
			if r.Seconds != tt.seconds || r.Messages != tt.messages || r.Cold != tt.cold || r.Deliver.P99 > 11 {
				t.Errorf("ack after %v: %v s, %d messages, %d cold, delivered after %v ms", tt.ack, r.Seconds, r.Messages, r.Cold, r.Deliver.P99)
			}
		})
	}
}

func TestATinyRateDoesNotOverflow(t *testing.T) {
	if every := (Chats{Conversations: 500}).interval(1e-9); 4*every < time.Hour {
		t.Error(every)
	}
}

// serveRelay runs a reference relay until stop is called or the test ends.
func serveRelay(t *testing.T, dir string) (url string, stop func()) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	served := make(chan error)
	go func() { served <- floor.Serve(ctx, dir, l) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	return "http://" + l.Addr().String(), stop
}

func TestBothRelaysDeliver(t *testing.T) {
	for _, dir := range []string{t.TempDir(), ""} {
		url, _ := serveRelay(t, dir)
		relay, err := Parley(t.Context(), []string{url}, "", 1)
		if err != nil {
			t.Fatal(err)
		}
		texts := make(chan string, 2)
		send, err := relay.Open(t.Context(), 0, func(at Side, text string) {
			if at == Agent {
				texts <- text
			}
		})
		if err == nil {
			err = send(t.Context(), Customer, "Anybody there?")
		}
		if err != nil {
			t.Fatal(err)
		}
		if got, err := measure.Await(t.Context(), texts, time.Minute); got != "Anybody there?" {
			t.Errorf("folder %q: %q, %v", dir, got, err)
		}
		relay.Close()
	}
}

func TestPairsCountAStallThatOutlastsTheMeasurement(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stall := func(text string) []string {
			synctest.Sleep(5 * time.Second)
			return []string{text}
		}
		r, err := somePairs(t, time.Second).Run(t.Context(), faulty{stall})
		if err != nil || r.Ack.P99 < 5000 {
			t.Errorf("%+v, %v", r, err)
		}
	})
}
