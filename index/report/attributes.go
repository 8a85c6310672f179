package report

import (
	"fmt"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/report"
)

// awaitAttribute is how long the index waits for the definition of an attribute that an event sets.
const awaitAttribute = time.Minute

// keepGroupings removes the values by which reports cannot group from a change. They may be personal.
//
// The configuration of this node can be behind the shard. Then an error makes the feed try again.
// Attributes are never removed, so one that stays unknown was lost, as in the recovery of a cluster.
func (x *Index) keepGroupings(change *centre.ValueChange) error {
	config := x.opts.Config()
	for _, v := range change.Values {
		if config.Attribute(v.Key) != nil {
			continue
		}
		if x.unknownSince[v.Key].IsZero() || len(config.Agents) == 0 { // a new node has no configuration yet
			x.unknownSince[v.Key] = x.opts.Now()
		}
		if x.opts.Now().Sub(x.unknownSince[v.Key]) < awaitAttribute {
			return fmt.Errorf("reports: the configuration has no attribute %q yet", v.Key)
		}
	}
	change.Values = slices.DeleteFunc(change.Values, func(v *centre.Value) bool {
		return !report.IsGrouping(config.Attribute(v.Key))
	})
	return nil
}
