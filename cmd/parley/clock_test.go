package main

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestSteadyClock(t *testing.T) {
	began := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	var running, reading time.Duration
	c := steadyClock{running: func() time.Duration { return running }, machine: func() time.Time { return began.Add(reading) }}
	for _, tt := range []struct {
		name    string
		reading time.Duration // time of the machine since the start
		ran     time.Duration // time since the previous reading
		want    time.Duration
	}{
		{name: "as it is", reading: 0, want: 0},
		{name: "goes on", reading: time.Second, ran: time.Second, want: time.Second},
		{name: "set back an hour", reading: -time.Hour + 2*time.Second, ran: time.Second, want: 2 * time.Second},
		{name: "slower between two readings of the machine", ran: 5 * time.Millisecond, want: 2*time.Second + 4500*time.Microsecond},
		{name: "goes on, slower", reading: -time.Hour + 32*time.Second, ran: 29995 * time.Millisecond, want: 29 * time.Second},
		{name: "half of it set forward again", reading: -30*time.Minute + 33*time.Second, ran: time.Second, want: 29900 * time.Millisecond},
		{name: "right again", reading: 34 * time.Second, ran: time.Second, want: 34 * time.Second},
		{name: "set forward", reading: 2 * time.Hour, ran: time.Second, want: 2 * time.Hour},
		{name: "slept for a day", reading: 26 * time.Hour, ran: checkEvery, want: 26 * time.Hour},
	} {
		running, reading = running+tt.ran, tt.reading
		if got := c.now(); !got.Equal(began.Add(tt.want)) {
			t.Errorf("%s: %v after the beginning, want %v", tt.name, got.Sub(began), tt.want)
		}
	}
}

// Several goroutines read a clock while the machine's clock is set back and forth. No reading is before one that had ended when it began.
func TestSteadyClockNeverGoesBack(t *testing.T) {
	var ticks, newest atomic.Int64
	running := func() time.Duration { return time.Duration(ticks.Add(1)) * time.Millisecond }
	c := steadyClock{running: running, machine: func() time.Time {
		now := running()
		return time.Unix(1, 0).Add(now - now/time.Second%3*300*time.Millisecond)
	}}
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			for range 200_000 {
				before := newest.Load()
				now := c.now().UnixNano()
				if now < before {
					t.Errorf("the clock went back by %v", time.Duration(before-now))
					return
				}
				newest.CompareAndSwap(before, now)
			}
		})
	}
	all.Wait()
}
