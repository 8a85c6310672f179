package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestArrivalsFileOfAnotherEditor(t *testing.T) {
	path := filepath.Join(t.TempDir(), "arrivals.ndjson")
	text := "\uFEFF{\"arrived\": 1.5}\r\n\r\n  \r\n{\"arrived\": 2, \"queue\": \"sales\", \"id\": 7, \"served_s\": null}"
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := openArrivals(t.Context(), path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if len(f.queues) != 2 || f.first != 1500*time.Millisecond || f.last != 2*time.Second {
		t.Errorf("queues %v, arrivals from %v to %v", f.queues, f.first, f.last)
	}
}

func TestSimulationProgress(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var out strings.Builder
	var now time.Time
	progress := simulationProgress(ctx, &out, func() time.Time { return now }, time.Hour, 5*time.Hour)
	for hour := range time.Duration(6) {
		now = now.Add(time.Second)
		if err := progress((hour + 1) * time.Hour); err != nil {
			t.Fatal(err)
		}
	}
	if want := "simulated 1.0 of 4.0 hours\nsimulated 3.0 of 4.0 hours\nsimulating the conversations that are still open\n"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
	cancel()
	if err := progress(7 * time.Hour); !errors.Is(err, context.Canceled) {
		t.Errorf("after the interruption: %v", err)
	}
}
