package scenario

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/bench/measure"
	"parley/bench/reporting"
)

func TestTrendComparesTheLastMinuteWithTheTenth(t *testing.T) {
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "log"), make([]byte, 500_000), 0o644); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		queries := measure.NewLatencies()
		go func() {
			time.Sleep(time.Second)
			for minute := 1; minute < 45; minute++ {
				queries.Add(time.Duration(minute) * time.Millisecond)
				time.Sleep(time.Minute)
			}
			queries.Add(5 * time.Millisecond)
		}()
		run := Chats{Duration: 45 * time.Minute, Folders: []string{folder}}
		var page strings.Builder
		if err := reporting.WriteHTML(&page, &Report{Trend: run.recordTrend(t.Context(), time.Now(), measure.NewLatencies(), queries)}); err != nil {
			t.Fatal(err)
		}
		got := strings.Join(strings.Fields(page.String()), " ")
		for _, want := range []string{"minute 10 45 ratio", "Disk of a node, MB 0.5 0.5 1.00", "Query p50, ms 10.0 5.0 0.50", "<h3>Query p99, ms</h3>", "45 min"} {
			if !strings.Contains(got, want) {
				t.Errorf("the page lacks %q:\n%s", want, got)
			}
		}
	})
}
