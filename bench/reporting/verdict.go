package reporting

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
)

// Verdict is the answer of a load test.
type Verdict struct {
	Passed    bool     `json:"passed"`
	Undecided bool     `json:"undecided,omitempty"` // no check has failed, but some are undecided
	Title     string   `json:"title"`
	Checks    []Check  `json:"checks"`
	Findings  []string `json:"findings,omitempty"` // sentences on what gave way first, and on interruptions
}

// Check is the result of one threshold.
type Check struct {
	Name     string `json:"name"`
	Limit    string `json:"limit"`
	Measured string `json:"measured"`
	Passed   bool   `json:"passed"`

	Undecided bool `json:"undecided,omitempty"` // a part has not passed, but the whole run still may
}

// Write prints the verdict for people.
func (v Verdict) Write(w io.Writer) {
	fmt.Fprintf(w, "%s\n\n", v.Title)
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, c := range v.Checks {
		result := "FAILED"
		if c.Passed {
			result = "passed"
		} else if c.Undecided {
			result = "undecided"
		}
		fmt.Fprintf(table, "  %s\t%s\t%s\t%s\n", result, c.Name, c.Limit, c.Measured)
	}
	_ = table.Flush() // like all other output, without a check
	if len(v.Findings) > 0 {
		fmt.Fprintf(w, "\n%s\n", strings.Join(v.Findings, "\n"))
	}
}
