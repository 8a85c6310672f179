package outgoing_test

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/internal/outgoing"
	"parley/internal/outgoing/outgoingtest"
)

var (
	publicRoot = newAuthority()
	lookups    atomic.Int32
)

// TestMain gives the process the authorities of the container image, which has only fallback roots, and a network without DNS.
func TestMain(m *testing.M) {
	roots := x509.NewCertPool()
	roots.AddCert(publicRoot)
	_ = os.Setenv("GODEBUG", "x509usefallbackroots=1") // the name is valid
	x509.SetFallbackRoots(roots)
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		lookups.Add(1)
		return nil, errors.New("there is no DNS")
	}}
	m.Run()
}

func newAuthority() *x509.Certificate {
	public, private, _ := ed25519.GenerateKey(rand.Reader)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true}
	der, _ := x509.CreateCertificate(rand.Reader, template, template, public, private)
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		panic(err)
	}
	return certificate
}

func TestAuthoritiesAreAdded(t *testing.T) {
	own := []*x509.Certificate{newAuthority(), newAuthority()}
	file := "\ufeff" // as editors on Windows write it
	for _, c := range own {
		file += strings.ReplaceAll(string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})), "\n", "\r\n")
	}
	conf, err := outgoing.AddAuthorities([]byte(file))
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range append(own, publicRoot) {
		if _, err := c.Verify(x509.VerifyOptions{Roots: conf.RootCAs}); err != nil {
			t.Errorf("authority %d: %v", i, err)
		}
	}
	if _, err := own[0].Verify(x509.VerifyOptions{}); err == nil {
		t.Error("the authorities of the system have changed")
	}
	for text, want := range map[string]string{
		"": "no certificate", "\n": "no certificate", string(own[0].Raw): "no certificate",
		file[:len(file)-40]: "certificate 2 is incomplete",
		file + "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n": "certificate 3 cannot be read",
	} {
		if _, err := outgoing.AddAuthorities([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func newProxy(t *testing.T, address, exceptions string) *outgoing.Proxy {
	t.Helper()
	list, err := outgoing.ParseExceptions(exceptions)
	if err != nil {
		t.Fatal(err)
	}
	p, err := outgoing.NewProxy(address, list)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestExceptionsOfAProxy(t *testing.T) {
	p := newProxy(t, "http://proxy.test", "corp.test, .svc *.lan 10.1.0.0/16 s3.test:9000")
	for hosts, want := range map[string]bool{
		"example.test mycorp.test svc 10.2.0.1 s3.test":                       true,
		"corp.test id.CORP.test:8443 minio.svc a.b.lan 10.1.2.3 s3.test:9000": false,
		"localhost LocalHost:81 localhost. a.localhost 127.0.0.2 [::1]":       false,
		"169.254.1.1 [fe80::1] [fd00:ec2::1]":                                 false,
	} {
		for host := range strings.FieldsSeq(hosts) {
			if got := p.Serves(&url.URL{Scheme: "https", Host: host}); got != want {
				t.Errorf("%s goes through the proxy: %v", host, got)
			}
		}
	}
}

func TestRequestsGoThroughTheProxy(t *testing.T) {
	proxy := outgoingtest.StartProxy(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.Host) }))
	conf, err := outgoing.AddAuthorities(proxy.Authority)
	if err != nil {
		t.Fatal(err)
	}
	network := outgoing.Network{Proxy: newProxy(t, proxy.URL, ""), TLS: conf}
	for _, trusted := range []bool{false, true} {
		c := outgoing.New(outgoing.Options{Network: network, Trusted: trusted})
		defer c.Close()
		var first int32
		for i, to := range []string{"https://crm.example.com", "http://crm.example.com", "https://crm.example.com"} {
			if a, err := c.Post(t.Context(), outgoing.Signed{URL: to, Limit: 100}); err != nil || string(a.Body) != "crm.example.com" {
				t.Errorf("%s: %+v, %v", to, a, err)
			}
			if i == 0 {
				first = lookups.Load()
			}
		}
		if lookups.Load() != first {
			t.Error("each request waits for DNS")
		}
	}
	untrusting := outgoing.New(outgoing.Options{Proxy: network.Proxy})
	if _, err := untrusting.Post(t.Context(), outgoing.Signed{URL: "https://crm.example.com"}); !errors.As(err, new(x509.UnknownAuthorityError)) {
		t.Errorf("without the authority: %v", err)
	}
}

func TestPrivateAddressesAreRefusedBehindAProxy(t *testing.T) {
	proxy := outgoingtest.StartProxy(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { t.Errorf("the proxy was asked for %s", r.Host) }))
	_, port, _ := net.SplitHostPort(strings.TrimPrefix(proxy.URL, "http://"))
	c := outgoing.New(outgoing.Options{Proxy: newProxy(t, proxy.URL, ""),
		Allow: []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")}})
	for _, host := range []string{"127.0.0.1", "localhost", "127.1", "2130706433", "0X7F000001", "0177.0.0.1", "127.0.0.1.", "１２７.0.0.1"} { // all are the proxy itself
		if _, err := c.Post(t.Context(), outgoing.Signed{URL: "http://" + host + ":" + port}); !errors.As(err, new(*outgoing.RefusedError)) {
			t.Errorf("%s: %v", host, err)
		}
	}
	for host, allowed := range map[string]bool{"10.1.2.3": true, "crm.test": true, "10.2.0.1": false, "[fd00::1]": false, "10.513": false} {
		if err := c.Check(t.Context(), "https://"+host); (err == nil) != allowed { // it connects to nothing
			t.Errorf("%s: %v", host, err)
		}
	}
}

func TestErrorsNameTheProxyAndNotItsPassword(t *testing.T) {
	answers := func(status int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }
	}
	for _, c := range []struct {
		name, user, scheme string
		handler            http.HandlerFunc // nil: the proxy is down
		want               string
	}{
		{"down", "ida:hunter2@", "https", nil, "cannot be reached: dial tcp"},
		{"down, without TLS", "ida:hunter2@", "http", nil, "cannot be reached: dial tcp"},
		{"no password", "", "https", answers(407), "asks for a user name and a password"},
		{"no password, without TLS", "", "http", answers(407), "asks for a user name and a password"},
		{"wrong password", "ida:hunter2@", "https", answers(407), "refuses the user name and the password"},
		{"forbidden host", "ida:hunter2@", "https", answers(403), "does not connect to crm.test:443, and answers 403 Forbidden"},
		{"closed connection", "ida:hunter2@", "https", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, "the connection ended"},
	} {
		t.Run(c.name, func(t *testing.T) {
			server := httptest.NewServer(c.handler)
			defer server.Close()
			if c.handler == nil {
				server.Close()
			}
			address := server.Listener.Addr().String()
			var log strings.Builder
			proxy := newProxy(t, "http://"+c.user+address, "")
			proxy.Logger = slog.New(slog.NewTextHandler(&log, nil))
			client := outgoing.New(outgoing.Options{Proxy: proxy})
			var err error
			for range 2 {
				if _, err = client.HTTP(0).Post(c.scheme+"://crm.test", "", io.MultiReader()); err == nil {
					t.Fatal("there is no error")
				}
			}
			if strings.Count(log.String(), "\n") != 1 {
				t.Errorf("the log does not have one line: %q", &log)
			}
			for _, got := range []string{err.Error(), outgoing.Describe(err), log.String()} {
				if !strings.Contains(got, "the proxy "+address) || !strings.Contains(got, c.want) || strings.Contains(got, "hunter2") {
					t.Errorf("got %q, want %q", got, c.want)
				}
			}
		})
	}
}
