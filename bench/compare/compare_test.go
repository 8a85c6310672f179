//go:build linux

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/bench/scenario"
)

func TestRatiosAreThoseWithinThePairs(t *testing.T) {
	cpu := func(before, after float64) pair {
		return pair{&report{ServerCPU: before}, &report{ServerCPU: after}}
	}
	var out strings.Builder
	if err := write(&out, costs, []pair{cpu(100, 90), cpu(400, 200), cpu(200, 160)}); err != nil {
		t.Fatal(err)
	}
	const want = "3 pairs old new new to old range CPU us a message 200.0 160.0 0.800 0.500 to 0.900"
	if got := strings.Join(strings.Fields(out.String()), " "); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestIndexWorkIsAddedOnlyIfBothRunsHaveIt(t *testing.T) {
	indexed := &report{ServerCPU: 90, IndexWork: &scenario.IndexWork{ServerCPU: 10}}
	tests := []struct {
		before *report
		want   string
	}{
		{&report{ServerCPU: 100, IndexWork: &scenario.IndexWork{ServerCPU: 25}}, "125.0 100.0 0.800 0.800 to 0.800"},
		{&report{ServerCPU: 50, Scenario: "relay"}, "50.0 100.0 2.000 2.000 to 2.000"},
		{&report{ServerCPU: 100}, ""},
	}
	for _, tt := range tests {
		var out strings.Builder
		if err := write(&out, costs, []pair{{tt.before, indexed}}); err != nil {
			t.Fatal(err)
		}
		if _, got, _ := strings.Cut(strings.Join(strings.Fields(out.String()), " "), "index work after "); got != tt.want {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}

func TestEachBuildRunsItsOwnCentre(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, script := range map[string]string{
		"old": `[ "$3" = --json ] && echo '{"large":{"cpu_us_per_agent_before_kill":6000,"ack_ms":{"p99":200},"resume_seconds":20}}'`,
		"new": `[ "$3" != --no-small ] && echo --no-small || echo '{"large":{"cpu_us_per_agent_before_kill":3000,"ack_ms":{"p99":20},"resume_seconds":5}}'`,
		"bad": `echo {}; echo messages were lost >&2; exit 1`,
	} {
		if err := os.WriteFile(name, []byte("#!/bin/sh\n"+script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	reports, err := inSequence(t.Context(), "./new", []string{"centre"}, "./old", "./new")
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []float64{0.5, 0.1, 0.25} {
		if f := centreFigures[i]; f.of(reports[1])/f.of(reports[0]) != want {
			t.Errorf("%s: %v and %v, want the ratio %v", f.name, f.of(reports[0]), f.of(reports[1]), want)
		}
	}
	if _, err := inSequence(t.Context(), "./new", []string{"centre"}, "./bad"); err == nil || !strings.HasSuffix(err.Error(), "messages were lost") {
		t.Errorf("a failed run gives %v", err)
	}
}

func TestOnlyNewMakesAContinuousBackup(t *testing.T) {
	t.Chdir(t.TempDir())
	// The server "new" stores a log if it has the setting, and "silent" does not.
	const script = `#!/bin/sh
[ "$PARLEY_BACKUP_CONTINUOUS" = true ] && [ "$4" = ./new ] && mkdir "$PARLEY_BACKUP_TO/log" && echo entries > "$PARLEY_BACKUP_TO/log/1" && echo '{"messages":1}' || echo {}`
	if err := os.WriteFile("client", []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	for at := range 2 {
		reports, err := withContinuousBackup(at)(t.Context(), "./client", []string{"mixed"}, "./new", "./new")
		if err != nil || reports[at].Messages != 1 || reports[1-at].Messages != 0 {
			t.Errorf("run %d: got %v, %v", at, reports, err)
		}
	}
	if _, err := withContinuousBackup(0)(t.Context(), "./client", []string{"mixed"}, "./silent"); err == nil || !strings.Contains(err.Error(), "has stored no log") {
		t.Errorf("a run without a log gives %v", err)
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
