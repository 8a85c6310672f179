package limit_test

import (
	"context"
	"encoding/binary"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/service/limit"
)

func numbered(n int) (i id.ID) {
	binary.BigEndian.PutUint64(i[:], uint64(n))
	return i
}

func TestACustomerHasOneLimitAtAllGateways(t *testing.T) {
	const seconds, burst = 300, 20
	for name, tt := range map[string]struct {
		pause    time.Duration // between two attempts, each at the next gateway
		accepted int           // at least
	}{
		"a flood":                        {10 * time.Millisecond, seconds},
		"the full rate at each gateway":  {time.Second / 3, seconds},
		"the full rate is never refused": {time.Second, seconds},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				gateways := sharing(t, 3, burst)
				accepted := 0
				for n := range int(seconds * time.Second / tt.pause) {
					if _, ok := gateways[n%len(gateways)].Take(id.ID{1}, numbered(n), time.Now()); ok {
						accepted++
					}
					time.Sleep(tt.pause)
				}
				if most := seconds + burst + len(gateways); accepted < tt.accepted || accepted > most {
					t.Errorf("%d messages were accepted, want %d to %d", accepted, tt.accepted, most)
				}
				if _, ok := gateways[0].Take(id.ID{2}, numbered(1), time.Now()); !ok {
					t.Error("another customer is refused")
				}
			})
		})
	}
}

// sharing returns the limits of gateways that report to each other.
func sharing(t *testing.T, gateways, burst int) (all []*limit.Customers) {
	for range gateways {
		all = append(all, limit.NewCustomers(1, burst))
	}
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	for _, from := range all {
		go from.Share(ctx, func(report []byte) {
			for _, to := range all {
				if to != from {
					to.Add(report, time.Now())
				}
			}
		})
	}
	synctest.Wait()
	return all
}

func TestManyCustomersDoNotResetTheLimitOfOneWhoWrites(t *testing.T) {
	now, c := time.Now(), limit.NewCustomers(1, 1)
	for n := range 120_000 {
		c.Take(numbered(n+1), numbered(1), now)
		if n%1000 != 0 {
			continue
		}
		if _, ok := c.Take(id.ID{15: 1}, numbered(n), now); ok != (n == 0) {
			t.Fatalf("after %d other customers, the message is accepted: %v", n, ok)
		}
	}
}
