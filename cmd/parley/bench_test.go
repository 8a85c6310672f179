package main

import (
	"strings"
	"testing"

	"parley/bench/runner"
	"parley/bench/scenario"
)

func TestBenchRefusesAFullDisk(t *testing.T) {
	free := func(n uint64) func(string) (uint64, error) { return func(string) (uint64, error) { return n, nil } }
	if err := enoughSpace(free(600<<20), "data", 0); err == nil || !strings.Contains(err.Error(), "600 MiB are free, and the server needs 768 MiB") {
		t.Errorf("with little more than the reserve: %v", err)
	}
	if err := enoughSpace(free(1<<30), "data", 0); err != nil {
		t.Errorf("with 1 GiB: %v", err)
	}
}

func TestBenchFailsIfMessagesWentWrong(t *testing.T) {
	for _, c := range []struct {
		report runner.Report
		fails  bool
	}{
		{&scenario.Report{}, false},
		{&scenario.Report{Lost: 1}, true},
		{&scenario.Report{Failed: 1}, true},
		{&scenario.CrowdReport{Duplicated: 1}, true},
		{&scenario.CrowdReport{OutOfOrder: 1}, true},
	} {
		var out strings.Builder
		if err := new(reportFlags).tell(streams{Out: &out, Err: &out}, c.report); (err != nil) != c.fails || out.Len() == 0 {
			t.Errorf("error %v after the report\n%s", err, &out)
		}
	}
}
