package recovery

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/cluster/link/keys"
	"parley/cluster/member"
	"parley/internal/testport"
	"parley/node/config"
	"parley/node/keystore"
)

// A node counts as lost only if that is certain. The kernel of a machine still accepts connections for a paused process.
func TestRecoverAsksWhetherTheOthersAreGone(t *testing.T) {
	conf := config.Config{Data: t.TempDir(), Name: "a"}
	authority, b := newCluster(t, filepath.Join(conf.Data, keystore.Folder), "a", "b")
	_, stranger := newCluster(t, t.TempDir(), "b")
	expired, err := authority.Issue("b", time.Now().Add(-time.Hour), time.Minute, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	successor, err := keys.NewAuthority(authority.Cluster(), time.Now(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	rotated, err := successor.Issue("b", time.Now(), 0, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	shows := func(k *keys.Identity) func(net.Conn) {
		return func(c net.Conn) { _ = tls.Server(c, k.Server(time.Now)).Handshake() }
	}
	for _, tt := range []struct {
		name    string
		listens func(net.Conn) // nil: nobody listens
		want    string         // empty: the node counts as lost
	}{
		{"nobody listens", nil, ""},
		{"takes connections and is silent", func(net.Conn) {}, "does not identify itself"},
		{"hangs up", func(c net.Conn) { _ = c.Close() }, "does not identify itself"},
		{"with a certificate that has expired", shows(expired), "does not identify itself"},
		{"b itself", shows(b), "b still answers at"},
		{"b after a rotation that this node has missed", shows(rotated), "has missed a phase"},
		{"a node of another cluster", shows(stranger), ""},
		{"another program", func(c net.Conn) { _, _ = io.WriteString(c, "SSH-2.0-OpenSSH_9.6\r\n") }, ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			at := listenWith(t, tt.listens)
			err := nobodyAnswers(t.Context(), conf, authority.Cluster(), []member.Record{{Name: "b", Link: at}}, time.Now)
			if tt.want == "" && err != nil || tt.want != "" && (err == nil || !strings.Contains(err.Error(), tt.want)) {
				t.Errorf("%v, want %q", err, tt.want)
			}
		})
	}
	t.Run("the operator goes", func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		err := nobodyAnswers(ctx, conf, authority.Cluster(), []member.Record{{Name: "b", Link: listenWith(t, nil)}}, time.Now)
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%v, and nobody was asked", err)
		}
	})
}

// newCluster writes the keys of a new cluster to a folder. It returns the authority and the keys of the last node.
func newCluster(t *testing.T, dir string, names ...string) (authority *keys.Authority, last *keys.Identity) {
	t.Helper()
	err := os.MkdirAll(dir, 0o700)
	if err == nil {
		authority, _, err = keystore.OpenAuthority(dir, time.Now())
	}
	for _, name := range names {
		if err == nil {
			last, err = keystore.Issue(authority, dir, name, time.Now(), 0)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return authority, last
}

// listenWith handles each connection to the returned address with a function and keeps it open until the end of the test.
func listenWith(t *testing.T, handle func(net.Conn)) string {
	t.Helper()
	if handle == nil {
		return "127.0.0.1:" + testport.Reserve(t)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	var all []net.Conn
	go func() {
		defer close(done)
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			all = append(all, c)
			go handle(c)
		}
	}()
	t.Cleanup(func() {
		_ = l.Close()
		<-done
		for _, c := range all {
			_ = c.Close()
		}
	})
	return l.Addr().String()
}
