package outgoing_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"parley/internal/outgoing"
	"parley/internal/outgoing/outgoingtest"
)

func TestAllowed(t *testing.T) {
	office := []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16"), netip.MustParsePrefix("fd00:1::/32")}
	for addresses, want := range map[string][2]bool{ // by default, and with the ranges of the office
		"93.184.215.14 2606:4700::1111 ::ffff:93.184.215.14 64:ff9b::5db8:d70e":               {true, true},
		"10.1.2.3 ::ffff:10.1.2.3 fd00:1::5 64:ff9b::a01:203":                                 {false, true},
		"127.0.0.1 127.8.8.8 ::1 ::ffff:127.0.0.1 0.0.0.0 :: 10.2.0.1 172.16.0.1 192.168.1.1": {false, false},
		"169.254.1.1 fe80::1%eth0 100.64.0.1 fd00:2::1 224.0.0.1 255.255.255.255 ff02::1":     {false, false},
		"2002:7f00:1:: 64:ff9b::7f00:1 2001:db8::1":                                           {false, false},
	} {
		for a := range strings.FieldsSeq(addresses) {
			addr := netip.MustParseAddr(a)
			if got := [2]bool{outgoing.Allowed(addr, nil), outgoing.Allowed(addr, office)}; got != want {
				t.Errorf("%s: %v, want %v", a, got, want)
			}
		}
	}
}

func TestLoopbackNeedsTheSetting(t *testing.T) {
	var requests atomic.Int32
	own := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer own.Close()
	byName := strings.Replace(own.URL, "127.0.0.1", "localhost", 1)
	strict, allowing := outgoing.New(outgoing.Options{}), outgoing.New(outgoing.Options{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}})
	defer allowing.Close()
	for _, url := range []string{own.URL + "/token123", byName + "/token123"} {
		_, posted := strict.Post(t.Context(), outgoing.Signed{URL: url})
		for _, err := range []error{strict.Check(t.Context(), url), posted} {
			if err == nil || !strings.Contains(err.Error(), "outgoing.allow") || strings.Contains(err.Error(), "token123") {
				t.Errorf("%s without the setting: %v", url, err)
			}
		}
	}
	if requests.Load() != 0 {
		t.Fatal("a refused address was reached")
	}
	if a, err := allowing.Post(t.Context(), outgoing.Signed{URL: byName}); err != nil || !a.OK() || allowing.Check(t.Context(), byName) != nil {
		t.Errorf("with the setting: %v, %v", a, err)
	}
}

func TestCheckRefusesWhatIsNoHTTPAddress(t *testing.T) {
	c := outgoing.New(outgoing.Options{Transport: http.NewFileTransport(http.Dir(t.TempDir()))}) // it looks up no name
	for _, url := range []string{"", "crm.test/hook", "ftp://crm.test", "mailto:a@crm.test", "https://", "https://:443", "https://crm.test:0", "https://crm.test:70000", "https://crm .test"} {
		if c.Check(t.Context(), url) == nil {
			t.Errorf("%q passes", url)
		}
	}
	if err := c.Check(t.Context(), "HTTPS://user:word@crm.test:8443/a?b=c"); err != nil {
		t.Error(err)
	}
}

func TestAnswersAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := outgoingtest.Client(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			switch r.URL.Path {
			case "/moved":
				http.Redirect(w, r, "/endless", http.StatusTemporaryRedirect)
			case "/endless":
				for r.Context().Err() == nil {
					_, _ = w.Write(make([]byte, 1<<16))
				}
			case "/busy":
				w.Header().Set("Retry-After", time.Now().Add(time.Minute).UTC().Format(http.TimeFormat))
				w.WriteHeader(http.StatusTooManyRequests)
			default:
				<-r.Context().Done()
			}
		}))
		post := func(path string) (*outgoing.Answer, error) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			return c.Post(ctx, outgoing.Signed{URL: "http://crm.test" + path, Limit: 100, At: time.Now()})
		}
		if a, err := post("/moved"); err != nil || a.Status != http.StatusTemporaryRedirect || a.OK() {
			t.Errorf("a redirect: %+v, %v", a, err)
		}
		if a, err := post("/endless"); err != nil || len(a.Body) != 100 || !errors.Is(a.BodyErr, outgoing.ErrTooLarge) {
			t.Errorf("an endless answer: %+v, %v", a, err)
		}
		if a, err := post("/busy"); err != nil || a.RetryAfter != time.Minute {
			t.Errorf("429: %+v, %v", a, err)
		}
		if _, err := post("/silent"); err == nil || outgoing.Describe(err) != "there was no answer in time" {
			t.Errorf("no answer: %v", err)
		}
	})
}

func TestEachSecretVerifies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		secrets := []string{"whsec_" + strings.Repeat("A", 32), "whsec_" + strings.Repeat("B", 32), "whsec_" + strings.Repeat("C", 32)}
		var verified []bool
		c := outgoingtest.Client(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			for _, secret := range secrets {
				verifier, _ := standardwebhooks.NewWebhook(secret)
				verified = append(verified, verifier.Verify(body, r.Header) == nil)
			}
		}))
		_, err := c.Post(t.Context(), outgoing.Signed{URL: "http://crm.test", ID: "evt_1", Secrets: secrets[:2], At: time.Now(), Body: []byte(`{"text":"größer"}`)})
		if err != nil || len(verified) != 3 || !verified[0] || !verified[1] || verified[2] {
			t.Errorf("verified: %v, %v", verified, err)
		}
	})
}
