package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/engine/entity"
	"parley/internal/testlevel"
)

// TestMain makes this test binary the program that scripts run: `exec parley doctor` starts a process with real sockets and
// files.
func TestMain(m *testing.M) {
	parley := func() {
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
		context.AfterFunc(ctx, stop)
		os.Exit(exitCode(run(ctx, os.Args[1:], os.Stdout, os.Stderr), os.Stderr))
	}
	testscript.Main(m, map[string]func(){
		"parley":          parley,
		"parley-next":     func() { next(); parley() },
		"parley-version2": func() { newestVersion = 2; parley() },
		"parley-pod":      func() { useDNS(os.Getenv("POD_DNS")); parley() },
		"parley-hour-ahead": func() { // of the machine's clock
			clock.last.Store(&clockReading{at: time.Now().UTC().Add(time.Hour), ahead: time.Hour})
			parley()
		},
		"parley-at": func() { // its clock begins at the time in the last argument
			last := len(os.Args) - 1
			begin, err := time.Parse(time.RFC3339Nano, os.Args[last])
			if err != nil {
				panic(err)
			}
			os.Args = os.Args[:last]
			clock.machine = func() time.Time { return begin.Add(clock.running()) }
			parley()
		},
	})
}

func TestScripts(t *testing.T) {
	t.Parallel()
	scripts(t, "script")
}

// TestRepair loses and replaces nodes; `make repair` runs it.
func TestRepair(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	scripts(t, "repair")
}

// TestUpgrade upgrades whole clusters from this release to a simulated next one.
func TestUpgrade(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	scripts(t, "upgrade", fmt.Sprint("THIS=", entity.Version), fmt.Sprint("NEXT=", entity.Version+1))
}

// scripts runs the scripts of a folder, with further variables of the form NAME=VALUE.
func scripts(t *testing.T, dir string, env ...string) {
	testlevel.Slow(t)
	testscript.Run(t, testscript.Params{
		Dir:                 filepath.Join("testdata", dir),
		RequireExplicitExec: true,
		UpdateScripts:       os.Getenv("UPDATE_SCRIPTS") != "",
		Cmds:                scriptCommands,
		Condition: func(name string) (bool, error) { // a slow script begins with `[!ci] skip` or `[!proofs] skip`
			switch name {
			case "ci":
				return testlevel.InCI(), nil
			case "proofs":
				return testlevel.Proofs, nil
			}
			return false, fmt.Errorf("unknown condition %q", name)
		},
		Setup: func(e *testscript.Env) error {
			e.Setenv("PARLEY_PEERS_GOSSIP_PORT", "0") // scripts run in parallel
			e.Setenv("PARLEY_PEERS_LINK_PORT", "0")
			e.Vars = append(e.Vars, env...)
			return setupCast(t, e)
		},
	})
}
