package moving

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

// progressEvery is how often a run says how far it is.
const progressEvery = 5 * time.Second

// Summary counts what a run has done. It is safe for concurrent use.
type Summary struct {
	log io.Writer
	mu  struct {
		sync.Mutex
		counts   map[string]map[string]int // by kind of object and outcome
		problems int
	}
}

// NewSummary returns a summary that writes progress and problems to log as they occur.
func NewSummary(log io.Writer) *Summary {
	s := &Summary{log: log}
	s.mu.counts = map[string]map[string]int{}
	return s
}

func (s *Summary) count(kind, outcome string, n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n == 0 {
		return
	}
	if s.mu.counts[kind] == nil {
		s.mu.counts[kind] = map[string]int{}
	}
	s.mu.counts[kind][outcome] += n
}

// showProgress prints the counts until stop is called, also while a run waits for a rate limit or a large file.
func (s *Summary) showProgress() (stop func()) {
	done := make(chan struct{})
	go func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(progressEvery):
				s.mu.Lock()
				fmt.Fprintln(s.log, "so far:", strings.Join(s.lines(), "; "))
				s.mu.Unlock()
			}
		}
	}()
	return func() { done <- struct{}{} }
}

// Empty reports whether nothing was counted.
func (s *Summary) Empty() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.mu.counts) == 0
}

// Problems returns how many things were left out or changed.
func (s *Summary) Problems() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.problems
}

// problem reports something that was left out or changed.
func (s *Summary) problem(format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.problems++
	fmt.Fprintf(s.log, "problem: "+format+"\n", args...)
}

func (s *Summary) lines() (all []string) {
	for _, kind := range slices.Sorted(maps.Keys(s.mu.counts)) {
		var parts []string
		for _, outcome := range slices.Sorted(maps.Keys(s.mu.counts[kind])) {
			parts = append(parts, fmt.Sprint(s.mu.counts[kind][outcome], " ", outcome))
		}
		all = append(all, kind+": "+strings.Join(parts, ", "))
	}
	return append(all, fmt.Sprint("problems: ", s.mu.problems))
}

// String returns a line for each kind of object.
func (s *Summary) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(s.lines(), "\n")
}
