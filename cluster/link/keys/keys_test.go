package keys_test

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"io/fs"
	"maps"
	"math/rand/v2"
	"net"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	_ "parley/cluster/internal/sim" // its flags
	"parley/cluster/link/keys"
	"parley/engine/id"
)

var (
	now   = time.Date(2026, 11, 24, 12, 0, 0, 0, time.UTC)
	one   = id.ID{1, 15: 1}
	other = id.ID{2, 15: 2}
)

// folder is a folder of keys in memory.
type folder struct {
	fstest.MapFS
	private map[string]bool
}

func newFolder() folder { return folder{fstest.MapFS{}, map[string]bool{}} }

func (f folder) writeNew(name string, data []byte, private bool) error {
	if f.MapFS[name] != nil {
		return fs.ErrExist
	}
	f.MapFS[name] = &fstest.MapFile{Data: data}
	f.private[name] = private
	return nil
}

func dice(seed byte) io.Reader { return rand.NewChaCha8([32]byte{seed}) }

func authority(t *testing.T, cluster id.ID, seed byte) *keys.Authority {
	t.Helper()
	a, err := keys.NewAuthority(cluster, now, dice(seed))
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func issue(t *testing.T, a *keys.Authority, name string, at time.Time, lasts time.Duration) *keys.Identity {
	t.Helper()
	i, err := a.Issue(name, at, lasts, dice(9+a.Cluster()[0]))
	if err != nil {
		t.Fatal(err)
	}
	return i
}

func TestSavedAndLoaded(t *testing.T) {
	f := newFolder()
	a := authority(t, one, 1)
	if err := a.Save(f.writeNew); err != nil {
		t.Fatal(err)
	}
	again, err := keys.LoadAuthority(f)
	if err != nil {
		t.Fatal(err)
	}
	if again.Cluster() != one {
		t.Errorf("cluster %s", again.Cluster())
	}
	if err := issue(t, again, "b", now, 0).Save(f.writeNew, false); err != nil {
		t.Fatal(err)
	}
	i, err := keys.Load(f, "b")
	if err != nil {
		t.Fatal(err)
	}
	if i.Name() != "b" || i.Cluster() != one || !i.Ends().Equal(now.Add(keys.DefaultLasts)) {
		t.Errorf("loaded %s of %s until %s", i.Name(), i.Cluster(), i.Ends())
	}
	for name, private := range f.private {
		if private != strings.HasSuffix(name, ".key") {
			t.Errorf("%s written with private=%v", name, private)
		}
	}
	if err := a.Save(f.writeNew); !errors.Is(err, fs.ErrExist) {
		t.Errorf("an authority was overwritten: %v", err)
	}
}

func TestSameDiceSameKeys(t *testing.T) {
	f, g := newFolder(), newFolder()
	for _, to := range []folder{f, g} {
		if err := issue(t, authority(t, one, 1), "a", now, 0).Save(to.writeNew, true); err != nil {
			t.Fatal(err)
		}
	}
	for name := range f.MapFS {
		if !bytes.Equal(f.MapFS[name].Data, g.MapFS[name].Data) {
			t.Errorf("%s differs", name)
		}
	}
	if len(f.MapFS) != 3 {
		t.Errorf("%d files, want ca.crt, a.crt, a.key", len(f.MapFS))
	}
}

func TestRefused(t *testing.T) {
	f := newFolder()
	a := authority(t, one, 1)
	if err := errors.Join(a.Save(f.writeNew), issue(t, a, "a", now, 0).Save(f.writeNew, false)); err != nil {
		t.Fatal(err)
	}
	foreign := newFolder()
	if err := issue(t, authority(t, other, 2), "a", now, 0).Save(foreign.writeNew, true); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name   string
		change func(fstest.MapFS)
		node   string
		want   error
	}{
		{"missing", func(m fstest.MapFS) { delete(m, "a.key") }, "a", fs.ErrNotExist},
		{"another node's file under this name", func(m fstest.MapFS) { m["b.crt"], m["b.key"] = m["a.crt"], m["a.key"] }, "b", keys.ErrBad},
		{"another cluster's authority", func(m fstest.MapFS) { m["ca.crt"] = foreign.MapFS["ca.crt"] }, "a", keys.ErrForeign},
		{"another key", func(m fstest.MapFS) { m["a.key"] = foreign.MapFS["a.key"] }, "a", keys.ErrMismatch},
		{"authority as a node", func(m fstest.MapFS) { m["a.crt"], m["a.key"] = m["ca.crt"], m["ca.key"] }, "a", keys.ErrBad},
		{"cut short", func(m fstest.MapFS) { m["a.crt"] = &fstest.MapFile{Data: m["a.crt"].Data[:90]} }, "a", keys.ErrBad},
		{"a certificate as a key", func(m fstest.MapFS) { m["a.key"] = m["a.crt"] }, "a", keys.ErrBad},
		{"a path as a name", func(fstest.MapFS) {}, "../a", keys.ErrBad},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := maps.Clone(f.MapFS)
			c.change(m)
			if _, err := keys.Load(m, c.node); !errors.Is(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
	if _, err := a.Issue("Ana's laptop", now, 0, dice(3)); !errors.Is(err, keys.ErrBad) {
		t.Errorf("a name with spaces: %v", err)
	}
	if _, err := keys.NewAuthority(id.ID{}, now, dice(3)); !errors.Is(err, keys.ErrBad) {
		t.Errorf("no cluster: %v", err)
	}
	if _, err := keys.NewAuthority(one, now, strings.NewReader("short")); err == nil {
		t.Error("an authority out of five bytes")
	}
}

// Both sides refuse a connection with another cluster, or with a certificate that is not valid at this time.
func TestHandshake(t *testing.T) {
	a, b := authority(t, one, 1), authority(t, other, 2)
	good := issue(t, a, "a", now, 0)
	for _, c := range []struct {
		name           string
		server, client *keys.Identity
		after          time.Duration
		want           string // part of the error of either side; "": no error
	}{
		{"same cluster", good, issue(t, a, "b", now, 0), 0, ""},
		{"another cluster asks", good, issue(t, b, "b", now, 0), 0, "certificate"},
		{"another cluster answers", issue(t, b, "b", now, 0), good, 0, "certificate"},
		{"expired asks", good, issue(t, a, "b", now, time.Hour), 2 * time.Hour, "expired"},
		{"expired answers", issue(t, a, "b", now, time.Hour), good, 2 * time.Hour, "expired"},
		{"not yet valid", good, issue(t, a, "b", now.Add(48*time.Hour), 0), 0, "expired"},
	} {
		t.Run(c.name, func(t *testing.T) {
			clock := func() time.Time { return now.Add(c.after) }
			err := handshake(t, c.server.Server(clock), c.client.Client(clock))
			if c.want == "" && err != nil || c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
	t.Run("holder", func(t *testing.T) {
		cluster, name, err := keys.Holder(good.Client(time.Now).Certificates[0].Leaf)
		if err != nil || cluster != one || name != "a" {
			t.Errorf("%s %s %v", cluster, name, err)
		}
	})
	t.Run("TLS 1.2", func(t *testing.T) {
		client := good.Client(func() time.Time { return now })
		client.MinVersion, client.MaxVersion = tls.VersionTLS12, tls.VersionTLS12
		if err := handshake(t, good.Server(func() time.Time { return now }), client); err == nil {
			t.Error("an older TLS was taken")
		}
	})
}

// handshake connects both sides over loopback and returns their errors.
func handshake(t *testing.T, server, client *tls.Config) error {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()
	told := make(chan error, 1)
	go func() {
		far, err := l.Accept()
		if err == nil {
			_, err = tls.Server(far, server).Read(make([]byte, 1))
			err = errors.Join(err, far.Close())
		}
		told <- err
	}()
	near, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	c := tls.Client(near, client)
	_, err = c.Write([]byte("x"))
	if err == nil {
		_, err = c.Read(make([]byte, 1)) // nothing is sent: this returns the end or the alert
		if errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) {
			err = nil
		}
	}
	if e := near.Close(); e != nil {
		t.Error(e)
	}
	return errors.Join(err, <-told)
}
