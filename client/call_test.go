package client

import (
	"fmt"
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestRetryDelay(t *testing.T) {
	for _, c := range []struct {
		name        string
		asked       int64
		tries       int
		least, most int64
	}{
		{"without a figure", 0, 0, 250, 500},
		{"it grows beyond the server's figure", 500, 2, 1000, 2000},
		{"it has a bound", 500, 100, 2000, 4000},
		{"the server asks for more", 30_000, 100, 30_000, 30_000},
	} {
		seen := map[time.Duration]bool{}
		for range 20 {
			got := retryDelay(fmt.Errorf("send: %w", &Error{Code: protocol.RateLimited, RetryAfterMS: c.asked}), c.tries)
			if seen[got] = true; got < ms(c.least) || got > ms(c.most) {
				t.Errorf("%s: %v", c.name, got)
			}
		}
		if c.least < c.most && len(seen) == 1 {
			t.Errorf("%s: no jitter", c.name)
		}
	}
}

func TestReconnectDelayStaysShortWhileNoGatewayIsReached(t *testing.T) {
	for _, tt := range []struct {
		tries   int
		failure error
		want    time.Duration
	}{
		{0, nil, firstWait},
		{4, ErrClosed, 8 * time.Second},
		{4, unreachedError{ErrClosed}, time.Second},
		{30, unreachedError{ErrClosed}, 2 * time.Second},
		{130, unreachedError{ErrClosed}, longestWait},
	} {
		if got := reconnectDelay(tt.tries, tt.failure); got != tt.want {
			t.Errorf("after %d attempts and %T: %v, want %v", tt.tries, tt.failure, got, tt.want)
		}
	}
}
