package doctor

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/node/admin"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/keystore"
)

func TestDoctorResolvesHostNames(t *testing.T) {
	conf := config.Default()
	conf.Bind = "localhost"
	if f := examinePublic(t.Context(), conf); f.Status != OK || f.Detail != "browsers use http://127.0.0.1:8080" {
		t.Errorf("doctor says %+v", f)
	}
	conf.Bind = "no-such-host.invalid"
	if f := examinePublic(t.Context(), conf); f.Status != Fail || !strings.Contains(f.Detail, conf.Bind) {
		t.Errorf("of an unknown name: %+v", f)
	}
}

func TestAFrozenNodeDoesNotAnswer(t *testing.T) {
	t.Parallel()
	frozen, err := net.Listen("tcp", "127.0.0.1:0") // only the kernel accepts connections
	if err != nil {
		t.Fatal(err)
	}
	defer frozen.Close()
	running := httptest.NewServer(http.NotFoundHandler())
	defer running.Close()
	if answers(t.Context(), frozen.Addr().String()) {
		t.Error("a process that accepts nothing answers")
	}
	if !answers(t.Context(), running.Listener.Addr().String()) {
		t.Error("a running process does not answer")
	}
}

func TestANodeThatWaitsForItsCentreRuns(t *testing.T) {
	conf := config.Default()
	conf.Data = t.TempDir()
	pages := http.NewServeMux()
	confirm := func(context.Context, admin.OperatorRequest) (any, error) { return struct{}{}, nil }
	pages.HandleFunc("POST "+admin.RunningPath, admin.OperatorPage("key", confirm))
	waiting := httptest.NewServer(pages)
	defer waiting.Close()
	if err := datadir.WriteOperator(conf.Data, datadir.Operator{Ops: waiting.URL, Key: "key"}); err != nil {
		t.Fatal(err)
	}
	if !isLive(t.Context(), conf) {
		t.Error("it does not count as running")
	}
	other := config.Default()
	other.Data = t.TempDir()
	if err := datadir.WriteOperator(other.Data, datadir.Operator{Ops: waiting.URL, Key: "of a killed node"}); err != nil {
		t.Fatal(err)
	}
	if isLive(t.Context(), other) {
		t.Error("a killed node counts as running, because another one has its port")
	}
	waiting.Close()
	if isLive(t.Context(), conf) {
		t.Error("it counts as running after it has ended")
	}
}

func TestAnOutdatedFolderFails(t *testing.T) {
	data := t.TempDir()
	if err := os.WriteFile(filepath.Join(data, "OUTDATED"), []byte("it is an older copy\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, f := examineFolder(data); f.Status != Fail || !strings.Contains(f.Detail, "older copy") {
		t.Errorf("doctor says %+v", f)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// usedFolder returns settings with a data folder in which a node has run.
func usedFolder(t *testing.T) config.Config {
	conf := config.Default()
	conf.Data = t.TempDir()
	must(t, os.WriteFile(filepath.Join(conf.Data, "PARLEY"), []byte("parley data folder\nformat 2\nstate ready\n"), 0o600))
	return conf
}

func TestTheFolderOfARemovedNodeFails(t *testing.T) {
	data := usedFolder(t).Data
	must(t, datadir.MarkRemoved(data, errors.New("node was replaced")))
	if _, f := examineFolder(data); f.Status != Fail || !strings.Contains(f.Detail, "decommissioned or replaced") {
		t.Errorf("doctor says %+v", f)
	}
}

func TestAStoppedNodeMayHaveBeenReplaced(t *testing.T) {
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	conf := usedFolder(t)
	must(t, os.WriteFile(filepath.Join(conf.Data, "NODES"), []byte(other.Listener.Addr().String()), 0o600))
	for running, want := range map[bool]Verdict{true: OK, false: Warn} {
		if f := examineNodes(t.Context(), conf, running); f.Status != want {
			t.Errorf("running is %v, and doctor says %+v", running, f)
		}
	}
}

func TestKeysThatAreNotGiven(t *testing.T) {
	conf, keys, now := usedFolder(t), t.TempDir(), time.Now()
	conf.Name = "a"
	if f := examineKeys(conf, now); f.Status != Warn || !strings.Contains(f.Hint, "--keys") {
		t.Errorf("of a stopped node, doctor says %+v", f)
	}

	authority, _, err := keystore.OpenAuthority(keys, now)
	must(t, err)
	_, err = keystore.Issue(authority, keys, "b", now, 0)
	must(t, err)
	must(t, datadir.WriteOperator(conf.Data, datadir.Operator{Name: "b", Keys: keys}))
	conf.Name = ""
	if f := examineKeys(withKeysOfNode(conf), now); f.Status != OK || !strings.HasPrefix(f.Detail, "certificate of b") {
		t.Errorf("of a running node, doctor says %+v", f)
	}
}
