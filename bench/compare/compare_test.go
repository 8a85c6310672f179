//go:build linux

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/bench"
)

func TestRatiosAreThoseWithinThePairs(t *testing.T) {
	cpu := func(before, after float64) pair {
		return pair{&bench.Report{ServerCPU: before}, &bench.Report{ServerCPU: after}}
	}
	var out strings.Builder
	if err := write(&out, []pair{cpu(100, 90), cpu(400, 200), cpu(200, 160)}); err != nil {
		t.Fatal(err)
	}
	const want = "3 pairs old new new to old range CPU us a message 200.0 160.0 0.800 0.500 to 0.900"
	if got := strings.Join(strings.Fields(out.String()), " "); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestIndexWorkIsAddedOnlyIfBothRunsHaveIt(t *testing.T) {
	indexed := &bench.Report{ServerCPU: 90, IndexWork: &bench.IndexWork{ServerCPU: 10}}
	tests := []struct {
		before *bench.Report
		want   string
	}{
		{&bench.Report{ServerCPU: 100, IndexWork: &bench.IndexWork{ServerCPU: 25}}, "125.0 100.0 0.800 0.800 to 0.800"},
		{&bench.Report{ServerCPU: 50, Scenario: "relay"}, "50.0 100.0 2.000 2.000 to 2.000"},
		{&bench.Report{ServerCPU: 100}, ""},
	}
	for _, tt := range tests {
		var out strings.Builder
		if err := write(&out, []pair{{tt.before, indexed}}); err != nil {
			t.Fatal(err)
		}
		if _, got, _ := strings.Cut(strings.Join(strings.Fields(out.String()), " "), "index work after "); got != tt.want {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}

// fakeClient prints the name of its server, which is its fourth argument, as the report. It fails if its measurement begins before both runs
// are ready, of which the second takes longer.
const fakeClient = `#!/bin/sh
echo no figures >&2
case $4 in
	"no server") exit 1;;
	*2*) sleep 0.3;;
esac
echo ready >> "$0.log"
echo; read line
[ "$(wc -l < "$0.log")" -ge 2 ] || exit 1
echo; read line
echo "$4"
`

func TestEachRunHasItsServerAndAllBeginTogether(t *testing.T) {
	client := filepath.Join(t.TempDir(), "client")
	if err := os.WriteFile(client, []byte(fakeClient), 0o755); err != nil {
		t.Fatal(err)
	}
	reports, err := inTurns(t.Context(), client, []string{"chats"}, `{"messages":1}`, `{"messages":2}`)
	if err != nil || reports[0].Messages != 1 || reports[1].Messages != 2 {
		t.Errorf("got %v, %v", reports, err)
	}
	for _, bad := range []string{`{"messages":2,"lost":1}`, "no report", "no server"} {
		_, err := inTurns(t.Context(), client, []string{"chats"}, `{"messages":1}`, bad)
		if want := "the run with " + bad + " has failed:\nno figures"; err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
