package intake_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"parley/integration/mail/intake"
	"parley/integration/mail/receive"
	"parley/internal/testlevel"
)

func contents(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile("../../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// The script of the documentation has a mail server try again only if that can help.
func TestTheDocumentedScript(t *testing.T) {
	for _, program := range []string{"sh", "curl", "openssl"} {
		testlevel.Program(t, program)
	}
	const secret, message = "a secret of the inbox", "Subject: x\r\n\r\nHello\n"
	script := regexp.MustCompile(`(?m)^    #!/bin/sh\n(    .*\n)+`).FindString(contents(t, "docs/reference/mail.md"))
	for status, want := range map[int]int{204: 0, 413: 65, 422: 65, 401: 75, 502: 75, 503: 75, 0: 75} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			seconds, _ := strconv.ParseInt(r.Header.Get("Parley-Time"), 10, 64)
			if string(body) != message || r.Header.Get("Parley-Signature") != intake.Sign(secret, seconds, body) {
				t.Errorf("%q with %v", body, r.Header)
			}
			if status == 0 {
				panic(http.ErrAbortHandler)
			}
			w.WriteHeader(status)
		}))
		if !strings.Contains(script, "https://parley.example.com") {
			t.Fatalf("the script names another server:\n%s", script)
		}
		run := exec.Command("sh", "-c", strings.ReplaceAll(script, "https://parley.example.com", server.URL))
		run.Env, run.Stdin = []string{"PATH=" + os.Getenv("PATH"), "SECRET=" + secret, "INBOX=inb_1"}, strings.NewReader(message)
		if out, _ := run.CombinedOutput(); run.ProcessState.ExitCode() != want {
			t.Errorf("after %d: %v, want %d\n%s", status, run.ProcessState, want, out)
		}
		server.Close()
	}
}

func TestTheDocumentedProxiesPassTheLargestMessage(t *testing.T) {
	limits := regexp.MustCompile(`client_max_body_size (\d+)m`).FindAllStringSubmatch(contents(t, "docs/operate/operations.md")+contents(t, "deploy/nginx.conf"), -1)
	if len(limits) == 0 {
		t.Fatal("no limits")
	}
	for _, limit := range limits {
		if n, _ := strconv.Atoi(limit[1]); n<<20 < receive.MaxSize {
			t.Error(limit[0])
		}
	}
}
