package demo_test

import (
	"context"
	"io"
	"log/slog"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"parley/bench/people"
	"parley/demo"
)

// door counts customers and refuses them.
func door(t *testing.T) (base string, came *atomic.Int32) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	came = new(atomic.Int32)
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			came.Add(1)
			c.Close()
		}
	}()
	return "http://" + l.Addr().String(), came
}

// A new rate applies at once: nobody comes at zero an hour, and then somebody comes within seconds at six hundred.
func TestCrowdComesAsSet(t *testing.T) {
	crowd := demo.NewCrowd(slog.New(slog.NewTextHandler(io.Discard, nil)))
	base, came := door(t)
	ctx, end := context.WithCancel(t.Context())
	done := make(chan error, 1)
	working := make(chan bool, 2)
	work := func(ctx context.Context, _ []people.Dialogue) {
		working <- true
		<-ctx.Done()
		working <- false
	}
	go func() { done <- crowd.Run(ctx, func() []string { return []string{base} }, work) }()
	for _, bad := range []int{-1, demo.MostAnHour + 1} {
		if err := crowd.Set(demo.Rate{AnHour: bad}); err == nil {
			t.Fatalf("%d an hour was taken", bad)
		}
	}
	if err := crowd.Set(demo.Rate{AnHour: demo.MostAnHour, Paused: true}); err != nil || came.Load() != 0 {
		t.Fatalf("paused: %v, %d came", err, came.Load())
	}
	if err := crowd.Set(demo.Rate{AnHour: demo.MostAnHour}); err != nil {
		t.Fatal(err)
	}
	deadline := time.After(20 * time.Second)
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for came.Load() == 0 {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatal("nobody came")
		}
	}
	if err := crowd.Set(demo.Rate{}); err != nil {
		t.Fatal(err)
	}
	if !<-working || <-working {
		t.Error("the agents do not come and go with the customers")
	}
	end()
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if here := crowd.Rate().Here; here != 0 {
		t.Fatalf("%d are still here", here)
	}
}
