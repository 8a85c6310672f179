package node

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/internal/testlevel"
	"parley/node/config"
	"parley/node/configlease"
)

// lapsedLease returns a lease whose first attempt has failed after a whole term.
func lapsedLease(t *testing.T) *configlease.Lease {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	start := time.Now()
	var passed atomic.Int64
	lease := configlease.New(configlease.Options{
		Confirm: func(context.Context) error {
			passed.Store(int64(configlease.Term))
			return errors.New("no leader")
		},
		Changed: func(error) {},
		Now:     func() time.Time { return start.Add(time.Duration(passed.Load())) },
	})
	go lease.Run(ctx)
	lease.Valid(ctx) // waits for the attempt
	return lease
}

func TestANodeThatRefusesCallersSaysSoAndAsksForNoClients(t *testing.T) {
	testlevel.CI(t)
	r := startBackupRig(t, func(*config.Config) {})
	page := func(path string) string {
		answer, err := http.Get(r.Addresses().OpsURL + path)
		r.must(err)
		defer answer.Body.Close()
		text, err := io.ReadAll(answer.Body)
		r.must(err)
		return string(text)
	}
	check := func(lapsed bool) {
		t.Helper()
		if status := page("/cluster"); strings.Contains(status, "callers are refused") != lapsed {
			t.Errorf("lapsed %v: the status is %s", lapsed, status)
		}
		if strings.Contains(page("/metrics"), "\nparley_node_unconfirmed 1\n") != lapsed {
			t.Errorf("lapsed %v: the metric says the opposite", lapsed)
		}
		if capacity := r.clientLoad().Capacity; (capacity == 0) != lapsed {
			t.Errorf("lapsed %v: the node offers room for %d clients", lapsed, capacity)
		}
	}
	check(false)
	r.peers.lease.Store(lapsedLease(t))
	check(true)
}
