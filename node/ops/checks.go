// Package ops serves a node's metrics, health checks and profiles for operators, and configures its log.
//
// It does not depend on the rest of the program: other packages register their metrics (prometheus.Registerer) and checks
// (Checks.Add).
package ops

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

// checkTimeout bounds one check, because a load balancer asks every few seconds.
const checkTimeout = 2 * time.Second

// Check returns nil when its part of the node can serve. It may block for up to 2 s and must end with its context.
type Check func(ctx context.Context) error

// ErrNotReady is wrapped by Ready when at least one check has failed, or the node drains.
var ErrNotReady = errors.New("ops: not ready")

// Checks is the list behind /readyz. The zero value is ready. Safe for use by many goroutines.
type Checks struct {
	mu struct {
		sync.Mutex
		byName   map[string]Check
		notes    map[string]func() string
		draining string // the reason; empty while the node serves
	}
}

// Result is the outcome of one check.
type Result struct {
	Name  string `json:"name"`
	Error string `json:"error,omitempty"` // empty: fine
	Note  string `json:"note,omitempty"`  // a warning for operators, though the node is ready
}

// Add registers a check; a second one of the same name replaces the first. Names are short words: "shards", "disk".
func (c *Checks) Add(name string, check Check) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.byName == nil {
		c.mu.byName = map[string]Check{}
	}
	c.mu.byName[name] = check
}

// Note registers a warning that is shown beside the checks and does not make the node unready; "" means none. It must not
// block. parley cluster status lists it as a problem, so it must end when nobody has to act any more. Its first sentence
// appears in the last line there, and its name is a label of parley_problems.
func (c *Checks) Note(name string, note func() string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.notes == nil {
		c.mu.notes = map[string]func() string{}
	}
	c.mu.notes[name] = note
}

// Warnings returns the notes that are not empty, by name. It runs no checks.
func (c *Checks) Warnings() map[string]string {
	c.mu.Lock()
	defer c.mu.Unlock()
	warnings := map[string]string{}
	for name, note := range c.mu.notes {
		if text := note(); text != "" {
			warnings[name] = text
		}
	}
	return warnings
}

// Drain makes the node permanently unready, for the given reason. It is the first step of stopping, so that load balancers stop
// using the node before connections end.
func (c *Checks) Drain(reason string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.draining = reason
}

// Run runs all checks at the same time and returns the results by name. A check that takes more than 2 s or panics has
// failed; its goroutine ends when the check returns.
func (c *Checks) Run(ctx context.Context) []Result {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	c.mu.Lock()
	checks := maps.Clone(c.mu.byName)
	draining := c.mu.draining
	results := []Result{}
	for name, note := range c.mu.notes {
		results = append(results, Result{Name: name, Note: note()})
	}
	c.mu.Unlock()

	answers := make(chan Result, len(checks))
	for name, check := range checks {
		go func() { answers <- Result{Name: name, Error: text(ask(ctx, check))} }()
	}
	late := make(map[string]bool, len(checks))
	for name := range checks {
		late[name] = true
	}
	if draining != "" {
		results = append(results, Result{Name: "draining", Error: draining})
	}
	for len(late) > 0 {
		select {
		case r := <-answers:
			results = append(results, r)
			delete(late, r.Name)
			continue
		case <-ctx.Done():
		}
		for name := range late {
			results = append(results, Result{Name: name, Error: "no answer: " + ctx.Err().Error()})
		}
		break
	}
	slices.SortFunc(results, func(a, b Result) int { return strings.Compare(a.Name, b.Name) })
	return results
}

// Ready returns nil when every check has passed, otherwise ErrNotReady with the names and reasons.
func (c *Checks) Ready(ctx context.Context) error {
	var failed []string
	for _, r := range c.Run(ctx) {
		if r.Error != "" {
			failed = append(failed, r.Name+": "+r.Error)
		}
	}
	if failed == nil {
		return nil
	}
	return fmt.Errorf("%w: %s", ErrNotReady, strings.Join(failed, "; "))
}

// ask runs the check and converts a panic to an error, because a health check must not end the node.
func ask(ctx context.Context, check Check) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v", r)
		}
	}()
	return check(ctx)
}

func text(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
