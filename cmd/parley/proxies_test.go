package main

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/internal/testlevel"
	"parley/internal/testport"
	"parley/node/config"
)

// A proxy that is configured as in docs/operate/operations.md, on a port other than the default one, accepts connections of its own
// pages and files of the maximum size.
func TestDocumentedProxies(t *testing.T) {
	testlevel.CI(t)
	node := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "", "--demo")
	upstream := strings.TrimPrefix(node.at.URL, "http://")
	t.Run("nginx", func(t *testing.T) {
		program := testlevel.Program(t, "nginx")
		dir, port := t.TempDir(), testport.Reserve(t)
		conf := documented(t, "nginx, as", "nginx.conf")
		conf = replaced(t, conf, `listen 443 ssl`, "listen 127.0.0.1:"+port+" ssl")
		conf = replaced(t, conf, `/etc/ssl/chat\.example\.org\.pem`, filepath.Join(dir, "certificate.pem"))
		conf = replaced(t, conf, `/etc/ssl/chat\.example\.org\.key`, filepath.Join(dir, "certificate.key"))
		conf = replaced(t, conf, `127\.0\.0\.1:8080`, upstream)
		main := "daemon off;\npid " + dir + "/pid;\nerror_log stderr;\nevents {}\nhttp {\naccess_log off;\n"
		if os.Geteuid() == 0 {
			main = "user root;\n" + main // otherwise its workers could not write to the folder
		}
		for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
			main += kind + "_temp_path " + dir + "/" + kind + ";\n"
		}
		file := filepath.Join(dir, "nginx.conf")
		do(t, os.WriteFile(file, []byte(main+conf+"}\n"), 0o600))
		selfSigned(t, dir)
		runProxy(t, port, program, "-p", dir, "-c", file, "-e", "stderr")
		passes(t, "https://127.0.0.1:"+port)
	})
	for _, example := range []struct{ name, intro, file, site, path string }{
		{"caddy", "Caddy, which", "Caddyfile", `chat\.example\.org`, ""},
		{"caddy below a path", "Caddy with parley below a path", "", `shop\.example`, "/support"},
	} {
		t.Run(example.name, func(t *testing.T) {
			program := testlevel.Program(t, "caddy")
			dir, port := t.TempDir(), testport.Reserve(t)
			conf := replaced(t, documented(t, example.intro, example.file), example.site, "http://127.0.0.1:"+port) // without a certificate of a real authority
			conf = replaced(t, conf, `127\.0\.0\.1:8080`, upstream)
			file := filepath.Join(dir, "Caddyfile")
			do(t, os.WriteFile(file, []byte("{\n\tadmin off\n}\n"+conf), 0o600))
			runProxy(t, port, program, "run", "--adapter", "caddyfile", "--config", file)
			passes(t, "http://127.0.0.1:"+port+example.path)
			got, err := http.Get("http://127.0.0.1:" + port + example.path)
			do(t, err)
			_ = got.Body.Close()
			if got.StatusCode != http.StatusOK {
				t.Errorf("%s without a slash at its end answers %s", example.path, got.Status)
			}
		})
	}
}

// passes uses the chat behind the proxy at base and sends a file of the maximum size.
func passes(t *testing.T, base string) {
	t.Helper()
	trusting := &tls.Config{InsecureSkipVerify: true} // the certificate was created for this test
	secret := client.NewSecret()
	inbox := id.Format(id.Inbox, demo.ShopInbox)
	greets(t, base, secret, trusting)

	web := &http.Client{Transport: &http.Transport{TLSClientConfig: trusting}}
	w := writer{auth: client.Visitor(inbox, secret), web: web}
	var started struct {
		Conv string `json:"conv"`
	}
	do(t, w.post(t.Context(), base, "start", map[string]any{"name": "Anna", "email": "anna@nordlicht.example", "text": "Here is the film"}, &started))
	film := make([]byte, config.Default().Limits.Upload)
	_, _ = rand.Read(film)
	file, err := w.upload(t.Context(), base, started.Conv, "film.bin", film)
	do(t, err)
	do(t, w.post(t.Context(), base, "send", map[string]any{"conv": started.Conv, "text": "", "files": []any{file}}, nil))
	var got bytes.Buffer
	do(t, w.do(t.Context(), http.MethodGet, fmt.Sprintf("%s/api/v1/files/%s/%s", base, started.Conv, file["hash"]), "", nil, &got))
	if !bytes.Equal(got.Bytes(), film) {
		t.Errorf("%d bytes came back of %d", got.Len(), len(film))
	}
}

// greets connects a customer of the demo's shop until the test ends.
func greets(t *testing.T, base, secret string, trusting *tls.Config) {
	t.Helper()
	d := websocket.Dialer{Subprotocols: []string{client.Subprotocol}, TLSClientConfig: trusting}
	site, err := url.Parse(base)
	do(t, err)
	ws, _, err := d.DialContext(t.Context(), "ws"+strings.TrimPrefix(base, "http")+"/ws", http.Header{"Origin": {site.Scheme + "://" + site.Host}})
	do(t, err)
	t.Cleanup(func() { _ = ws.Close() })
	body := map[string]any{"role": "customer", "inbox": id.Format(id.Inbox, demo.ShopInbox), "secret": secret}
	do(t, ws.WriteJSON(map[string]any{"id": 1, "cmd": "hello", "body": body}))
	var hello client.Frame
	do(t, ws.ReadJSON(&hello))
	if hello.Error != nil {
		t.Fatal(hello.Error)
	}
}

// documented returns the indented block of the page after the line that begins with intro. If file is not empty, the same block
// is in that file of deploy/, below a line that says what it is.
func documented(t *testing.T, intro, file string) string {
	t.Helper()
	page, err := os.ReadFile("../../docs/operate/operations.md")
	do(t, err)
	_, rest, found := strings.Cut(string(page), "\n"+intro)
	_, rest, _ = strings.Cut(rest, "\n")
	if !found {
		t.Fatalf("docs/operate/operations.md has no line that begins with %q", intro)
	}
	var block strings.Builder
	for line := range strings.Lines(rest) {
		text, indented := strings.CutPrefix(line, "    ")
		if !indented && strings.TrimSpace(line) != "" {
			break
		}
		block.WriteString(text)
	}
	if file == "" {
		return block.String()
	}
	example, err := os.ReadFile("../../deploy/" + file)
	do(t, err)
	if _, conf, _ := strings.Cut(string(example), "\n"); strings.TrimSpace(conf) != strings.TrimSpace(block.String()) {
		t.Errorf("deploy/%s is not what the page shows", file)
	}
	return block.String()
}

// replaced replaces the names and paths on the page with those of this machine.
func replaced(t *testing.T, conf, pattern, with string) string {
	t.Helper()
	p := regexp.MustCompile(pattern)
	if !p.MatchString(conf) {
		t.Fatalf("no %s in\n%s", pattern, conf)
	}
	return p.ReplaceAllLiteralString(conf, with)
}

// runProxy starts a program and waits until it listens.
func runProxy(t *testing.T, port, program string, args ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	p := exec.Command(program, args...)
	var said bytes.Buffer
	p.Stderr = &said
	do(t, p.Start())
	ended := make(chan struct{})
	go func() {
		_ = p.Wait() // it is interrupted
		close(ended)
	}()
	t.Cleanup(func() {
		_ = p.Process.Signal(os.Interrupt)
		<-ended
	})
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		if conn, err := net.Dial("tcp", "127.0.0.1:"+port); err == nil {
			_ = conn.Close()
			return
		}
		select {
		case <-tick.C:
		case <-ended:
			t.Fatalf("%s ended: %s", program, said.String())
		case <-ctx.Done():
			t.Fatalf("%s does not listen", program)
		}
	}
}

// selfSigned writes certificate.pem and certificate.key for this machine.
func selfSigned(t *testing.T, dir string) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	do(t, err)
	now := wallClock()
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotBefore: now.Add(-time.Hour), NotAfter: now.Add(time.Hour), IPAddresses: []net.IP{{127, 0, 0, 1}}}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	do(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	do(t, err)
	for name, b := range map[string]*pem.Block{"certificate.pem": {Type: "CERTIFICATE", Bytes: certificate}, "certificate.key": {Type: "PRIVATE KEY", Bytes: private}} {
		do(t, os.WriteFile(filepath.Join(dir, name), pem.EncodeToMemory(b), 0o600))
	}
}
