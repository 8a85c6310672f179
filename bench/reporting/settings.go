package reporting

import (
	"fmt"
	"io"
	"strings"
)

// Settings are the flags of a run that change its figures and cannot be read from them.
type Settings struct {
	Rate     float64 `json:"rate,omitempty"`
	Speed    float64 `json:"speed,omitempty"`
	Lines    int     `json:"lines,omitempty"`
	Corpus   string  `json:"corpus,omitempty"`
	Watchers int     `json:"watchers,omitempty"`
	Invited  int     `json:"invited,omitempty"`
	Open     int     `json:"open,omitempty"`
	Queues   int     `json:"queues,omitempty"`
	Skills   int     `json:"skills,omitempty"`
	Rules    int     `json:"rules,omitempty"`
	Webhook  bool    `json:"webhook,omitempty"`
	Nodes    int     `json:"nodes,omitempty"`
	URL      string  `json:"url,omitempty"`
	Profile  string  `json:"profile,omitempty"`

	Customers string `json:"customers,omitempty"`
}

// Heading returns the name of a scenario with the flags that are set.
func (s Settings) Heading(scenario string) string {
	words := []string{scenario}
	for _, flag := range []struct {
		name  string
		value any
	}{
		{"rate", s.Rate}, {"speed", s.Speed}, {"lines", s.Lines}, {"corpus", s.Corpus}, {"watchers", s.Watchers}, {"invited", s.Invited},
		{"open", s.Open}, {"queues", s.Queues}, {"skills", s.Skills}, {"rules", s.Rules}, {"nodes", s.Nodes}, {"url", s.URL}, {"profile", s.Profile},
		{"customers", s.Customers},
	} {
		if value := fmt.Sprint(flag.value); value != "" && value != "0" {
			words = append(words, "--"+flag.name, value)
		}
	}
	if s.Webhook {
		words = append(words, "--webhook")
	}
	return strings.Join(words, " ")
}

// WriteBias follows the ratios to the reference relay.
func (s Settings) WriteBias(w io.Writer) {
	if s.Profile != "" {
		fmt.Fprintln(w, "                  these ratios are biased: profiling slows the server, and the relay is not profiled")
	}
}

// The range of a rate or speed.
const leastRate, mostRate = 0.001, 10_000_000

// CheckRate returns an error if the value of a flag is no rate that a schedule can have.
func CheckRate(flag string, rate float64) error {
	if rate >= leastRate && rate <= mostRate {
		return nil
	}
	return fmt.Errorf("%s must be from %v to %v", flag, leastRate, mostRate)
}

// Commit returns what a report says of the source of a program.
func Commit(hash string, modified bool) string {
	switch {
	case hash == "":
		return "unknown"
	case modified:
		return hash + " with changes"
	}
	return hash
}
