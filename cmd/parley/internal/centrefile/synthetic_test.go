package centrefile_test

import (
	"strings"
	"testing"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestFilesLeaveTheProbeAlone(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		before := r.export()
		var config protocol.ConfigOK
		r.must(r.api(t.Context(), "config", protocol.Empty{}, &config))
		queue := id.Format(id.Queue, synthetic.ProbeQueue)
		r.must(r.api(t.Context(), "put_queue", map[string]any{
			"id": queue, "name": "Probe", "pool": config.Pools[0].ID,
		}, new(any)))
		r.must(r.api(t.Context(), "put_inbox", map[string]any{
			"id": id.Format(id.Inbox, synthetic.ProbeInbox(1)), "name": "Probe", "queue": queue, "style": "messaging",
		}, new(any)))
		all, err := centrefile.ExportAll(t.Context(), r.api)
		if err != nil || strings.Contains(string(all), "Probe") {
			t.Errorf("%v, the export is\n%s", err, all)
		}
		r.prune = true
		if plan := r.plan(before); plan.Changes() > 0 {
			t.Errorf("the earlier file would change:\n%s", r.printed(plan))
		}
	})
}
