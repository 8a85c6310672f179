package main

import (
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"parley/internal/testlevel"
)

// fetchAsProxy returns the body of a page that must exist. The request looks as if it came through a proxy, which makes
// a node without the setting proxies log a warning.
func fetchAsProxy(t *testing.T, address string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	do(t, err)
	request.Header.Set("X-Forwarded-For", "192.0.2.1")
	request.Close = true
	answer, err := (&http.Client{Timeout: settleWithin}).Do(request)
	do(t, err)
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", address, answer.Status, err)
	}
	return string(body)
}

func TestANodeOutlivesTheReaderOfItsLog(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	reader, writer, err := os.Pipe()
	do(t, err)
	defer writer.Close()
	n := startInShell(t, "true", writer)
	do(t, reader.Close())
	fetchAsProxy(t, n.at.URL+"/widget.js")
	eventually(t, "the node warns of its log", func() bool {
		return strings.Contains(fetchAsProxy(t, n.at.OpsURL+"/readyz?verbose"), "[!] log: lines of the log are dropped")
	})
	n.stop(t)
}

func TestANodeServesAndStopsWhileItsLogIsNotRead(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	reader, writer, err := os.Pipe()
	do(t, err)
	defer reader.Close()
	defer writer.Close()
	size, err := unix.FcntlInt(writer.Fd(), unix.F_GETPIPE_SZ, 0)
	do(t, err)
	_, err = writer.Write(make([]byte, size)) // fills the pipe
	do(t, err)
	n := startInShell(t, "true", writer)
	fetchAsProxy(t, n.at.URL+"/widget.js")
	n.stop(t)
}
