package webhook_test

import (
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/integration/webhook"
)

// The events of one conversation are merged into a few deliveries, and still count.
func TestABacklogIsCountedAndLogged(t *testing.T) {
	var log strings.Builder
	registry := prometheus.NewRegistry()
	waiting := func() float64 {
		families, _ := registry.Gather()
		for _, f := range families {
			if f.GetName() == "parley_webhook_events_waiting" {
				return f.Metric[0].Gauge.GetValue()
			}
		}
		return -1
	}
	inRig(t, webhook.Options{Registerer: registry, Logger: slog.New(slog.NewTextHandler(&log, nil))}, func(r *rig) {
		hook := r.subscribe("message.created")
		r.fails(http.StatusServiceUnavailable)
		c, _ := r.begin(1, "first")
		for range 1009 {
			r.Write(c, "more")
		}
		if r.after(time.Second); waiting() != 1010 {
			r.t.Errorf("%v events wait, want 1010", waiting())
		}
		if got := log.String(); strings.Count(got, "a webhook is behind") != 1 || !strings.Contains(got, "webhook="+hook.ID+" events=1001") {
			r.t.Errorf("the log is\n%s", got)
		}
		r.answers(nil)
		if r.after(time.Minute); waiting() != 0 {
			r.t.Errorf("%v events wait after their delivery", waiting())
		}
	})
}
