package loadgen

import (
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"fmt"
	"time"

	"parley/bench/people"
)

// Example is the scenario that parley bench init prints.
//
//go:embed example.yaml
var Example string

// Scenario is the content of a scenario file.
type Scenario struct {
	Name        string
	Agents      int // 0 = as many as the copied centre has
	Capacity    int // chats of an agent; 0 = as in the centre
	Supervisors int
	Queues      int
	Copy        *Copy // nil: the queues are alike, and each agent serves one
	Webhooks    bool  // those of the centre get the events

	Dialogues    []people.Dialogue
	OwnDialogues bool          // they are from a file, so a copied day does not change their length
	Pace         time.Duration // mean time between two messages; 0 = that of the copied day, or the default
	Patience     time.Duration // after which a waiting customer leaves

	Stages     []Stage
	Thresholds []Threshold
}

// Copy asks for the queues, agents and arrivals of the centre.
type Copy struct {
	Day    string  // a date, busiest, today or yesterday; empty: all queues have the same arrivals
	Factor float64 // of that day's arrivals
}

// The kinds of stage.
const (
	ramp   = "ramp"
	hold   = "hold"
	spike  = "spike"
	replay = "replay"
)

// Stage is a period of arrivals.
type Stage struct {
	Kind     string
	Duration time.Duration
	Rate     float64 // arrivals a second, or one of the next constants
}

// Rates that are known only when the run begins.
const (
	sameRate = -1 // of the previous stage
	peakRate = -2 // of the copied day's busiest half hour
)

// Threshold is a limit that a figure has to stay below. The availability has to reach its limit.
type Threshold struct {
	Figure     string  `json:"figure"`
	Percentile float64 `json:"percentile,omitempty"` // of a latency
	Limit      float64 `json:"limit"`                // milliseconds, or percent
}

// The figures that can have a threshold.
const (
	acknowledgement = "acknowledgement"
	delivery        = "delivery"
	routing         = "routing"
	wait            = "wait"
	generator       = "generator" // how much later than planned the customers arrive
	refusals        = "refusals"
	abandoned       = "abandoned"    // the share of the customers who gave up, or still waited at the end
	availability    = "availability" // the share of the steps and attempts to connect that succeeded in time
)

var latencyFigures = []string{acknowledgement, delivery, routing, wait, generator}

// digest is the same for two files that differ only in comments and layout.
func (s *Scenario) digest() string {
	data, _ := json.Marshal(s) // it has only texts and finite numbers
	sum := sha256.Sum256(data)
	return fmt.Sprintf("%x", sum[:4])
}
