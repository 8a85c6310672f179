package doctor

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/node/config"
	"parley/node/datadir"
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
	pages.HandleFunc("GET /livez", func(http.ResponseWriter, *http.Request) {})
	waiting := httptest.NewServer(pages)
	defer waiting.Close()
	if err := datadir.WriteOperator(conf.Data, datadir.Operator{Ops: waiting.URL, Key: "key"}); err != nil {
		t.Fatal(err)
	}
	if !isLive(t.Context(), conf) {
		t.Error("it does not count as running")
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
