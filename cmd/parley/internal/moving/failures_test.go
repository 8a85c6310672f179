package moving_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/cmd/parley/internal/moving"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestACentreInUseTakesNoHistoryWithoutItsSettings(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(history{pastChat("test", day)})
		equal(t, len(r.rows()), 1)
		export := recordList{{Settings: "agents: [{name: Ana, login: ana}, {name: Ida, login: ida}]"}, {Label: "Refund"}}
		_, err := r.tryImport(export, moving.Options{})
		has(t, fmt.Sprint(err), "lacks 1 of", `agent "ida"`, "--skip-settings")
		out, err := r.tryImport(export, moving.Options{SkipSettings: true})
		must(t, err)
		has(t, out, "labels: 1 created")
	})
}

func TestImportsTakeTurns(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		article := &moving.Article{Title: "Returns", Text: "Within 30 days."}
		r, source := newRig(t), recordList{{Inbox: "Old shop"}, {Article: article}}
		other := *r
		r.API = func(ctx context.Context, command string, body, ok any) error {
			if command == "put_inbox" {
				time.Sleep(time.Hour)
				_, err := other.tryImport(source, moving.Options{})
				has(t, fmt.Sprint(err), "another import is running")
				_, err = other.tryImport(source, moving.Options{DryRun: true})
				equal(t, err, nil)
			}
			return r.send(ctx, command, body, ok)
		}
		r.imports(source, "inboxes: 1 created")
		began := time.Now()
		other.imports(source, "articles: 1 unchanged")
		equal(t, time.Since(began) < time.Second, true)

		var log strings.Builder
		ask[any](r, "lock_import", protocol.LockImport{Run: "one that is killed"})
		other.Log = &log
		other.imports(source, "articles: 1 unchanged")
		has(t, log.String(), "waiting for up to 30s")
	})
}

func TestAnImportThatHasLostItsTurnStops(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		var cutOff atomic.Bool
		r.API = func(ctx context.Context, command string, body, ok any) error {
			if command == "put_label" {
				cutOff.Store(true)
				time.Sleep(time.Minute)
				ask[any](r, "lock_import", protocol.LockImport{Run: "another"})
				cutOff.Store(false)
				<-ctx.Done()
				return ctx.Err()
			}
			if cutOff.Load() {
				return io.ErrUnexpectedEOF
			}
			return r.send(ctx, command, body, ok)
		}
		_, err := r.tryImport(recordList{{Label: "Refund"}}, moving.Options{})
		has(t, fmt.Sprint(err), "another import has begun")
	})
}

func TestWithoutTheLockTheSlowerOfTwoImportsStops(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWith(t, gatewaytest.Options{ClusterVersion: 4})
		other := *r
		source := recordList{{Agent: &moving.Agent{Login: "ida"}}, {Team: &moving.Team{Name: "Night", Members: []string{"ida"}}}}
		r.API = func(ctx context.Context, command string, body, ok any) error {
			if command == "put_agent" {
				other.imports(source[:1])
			}
			return r.send(ctx, command, body, ok)
		}
		_, err := r.tryImport(source, moving.Options{})
		has(t, fmt.Sprint(err), `the agent "ida" was created in the meantime`)
		r.imports(source, "teams: 1 created")
		has(t, r.exported(), "members: [ida]")
	})
}

func TestAnExportOutlastsAShortOutageAndCleansUpAfterALongOne(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, folder := newRig(t), moving.Folder(t.TempDir())
		r.imports(history{pastChat("fay", day)})
		var progress, retries strings.Builder
		failures := 10 // more than one export tries
		r.Log, r.API = &retries, func(ctx context.Context, command string, body, ok any) error {
			if command == "export_customers" && failures > 0 {
				failures--
				return []error{errors.New("502 Bad Gateway"), io.ErrUnexpectedEOF}[failures%2]
			}
			return r.send(ctx, command, body, ok)
		}
		has(t, fmt.Sprint(moving.Export(t.Context(), &r.Centre, folder, moving.NewSummary(&progress))), "502")
		has(t, progress.String(), "so far: conversations: 1 exported; files: 1 exported")
		has(t, retries.String(), "trying again after: unexpected EOF")
		must(t, moving.Export(t.Context(), &r.Centre, folder, moving.NewSummary(io.Discard)))
	})
}

func TestLargeFilesAreSentOneAtATime(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, h := newRig(t), history{pastChat("a", day), pastChat("b", day)}
		for _, c := range h {
			c.Events[0].Files[0].Hash = strings.Repeat("x", 1<<20+1)
		}
		var running atomic.Int32
		r.API = func(ctx context.Context, command string, body, ok any) error {
			if command == "import_file" {
				equal(t, running.Add(1), 1)
				defer running.Add(-1)
				time.Sleep(time.Minute)
			}
			return r.send(ctx, command, body, ok)
		}
		r.imports(h, "files: 2 created")
	})
}
