package keys_test

import (
	"bytes"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"io"
	"io/fs"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"parley/cluster/link/keys"
)

var phases = []keys.Phase{keys.Trust, keys.Use, keys.Drop}

// operator is the folder of a cluster with the nodes a and b.
type operator struct {
	folder
	t      *testing.T
	random io.Reader
}

func newOperator(t *testing.T) operator {
	t.Helper()
	o := operator{newFolder(), t, dice(7)}
	a := authority(t, one, 1)
	g, err := keys.NewGossip(o.random)
	o.must(errors.Join(err, a.Save(o.writeNew), o.writeNew(keys.GossipFile, g.Encode(), true)))
	o.must(errors.Join(issue(t, a, "a", now, 0).Save(o.writeNew, false), issue(t, a, "b", now, 0).Save(o.writeNew, false)))
	return o
}

func (o operator) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o operator) copy() operator {
	return operator{folder{maps.Clone(o.MapFS), maps.Clone(o.private)}, o.t, o.random}
}

var errInterrupted = errors.New("interrupted")

// try enters a phase, and is interrupted after a number of writes.
func (o operator) try(phase keys.Phase, writes int) error {
	_, err := keys.Rotation{Folder: o, Now: now, Random: o.random, Replace: func(name string, data []byte, private bool) error {
		if writes--; writes < 0 {
			return errInterrupted
		}
		delete(o.MapFS, name)
		return o.writeNew(name, data, private)
	}}.Enter(phase)
	return err
}

// after returns a copy of the folder that has gone through some phases.
func (o operator) after(phases ...keys.Phase) operator {
	o.t.Helper()
	next := o.copy()
	for _, phase := range phases {
		o.must(next.try(phase, 100))
	}
	return next
}

func (o operator) node(name string) (*keys.Identity, keys.Gossip) {
	o.t.Helper()
	i, err := keys.Load(o, name)
	o.must(err)
	g, err := keys.LoadGossip(o)
	o.must(err)
	return i, g
}

// accepts reports whether a node with the files of o accepts the certificate and the gossip key that one with those of peer uses.
func (o operator) accepts(peer operator) (certificate, gossip bool) {
	o.t.Helper()
	i, g := o.node("a")
	j, h := peer.node("b")
	_, err := j.Client(nil).Certificates[0].Leaf.Verify(x509.VerifyOptions{Roots: i.Server(nil).ClientCAs, CurrentTime: now, DNSName: keys.ServerName(one)})
	return err == nil, slices.ContainsFunc(g.Accepted, func(key []byte) bool { return bytes.Equal(key, h.Key()) })
}

func TestWhoAcceptsWhomDuringARotation(t *testing.T) {
	steps := []operator{newOperator(t)}
	for i, phase := range phases {
		steps = append(steps, steps[i].after(phase))
	}
	want := [][]bool{ // the keys of: before, trust, use, drop
		{true, true, false, false},
		{true, true, true, true},
		{true, true, true, true},
		{false, false, true, true},
	}
	for i, o := range steps {
		for j, peer := range steps {
			if certificate, gossip := o.accepts(peer); certificate != want[i][j] || gossip != want[i][j] {
				t.Errorf("step %d accepts of step %d the certificate: %v, the gossip key: %v; want %v", i, j, certificate, gossip, want[i][j])
			}
		}
		if s := keys.Summarize(o.node("a")); i > 0 && (s.Authority.Phase() != phases[i-1] || s.Gossip.Phase() != phases[i-1]) {
			t.Errorf("the phase %s has the summary %+v", phases[i-1], s)
		}
	}
	for name, file := range steps[3].MapFS {
		if old := steps[0].MapFS[name].Data; bytes.Contains(file.Data, old) || len(file.Data) > len(old)+8 {
			t.Errorf("%s still has the old key, or more than one", name)
		}
		if steps[3].private[name] != strings.HasSuffix(name, ".key") {
			t.Errorf("%s has the wrong mode", name)
		}
	}
}

func TestAPhaseCanBeInterruptedAndRepeated(t *testing.T) {
	for _, lost := range []bool{false, true} {
		o := newOperator(t)
		if lost {
			delete(o.MapFS, "ca.key")
		}
		for _, phase := range phases {
			var next operator
			for writes, err := 0, errInterrupted; errors.Is(err, errInterrupted); writes++ {
				next = o.copy()
				err = next.try(phase, writes)
				next = next.after(phase)
				o.must(next.try(phase, 0)) // a further call writes nothing
				certificate, gossip := o.accepts(next)
				if s := keys.Summarize(next.node("a")); !certificate || !gossip || s.Authority.Phase() != phase || s.Gossip.Phase() != phase {
					t.Fatalf("%s, interrupted after %d writes: %v, %v, %+v", phase, writes, certificate, gossip, s)
				}
			}
			o = next
		}
		_, err := keys.LoadAuthority(o)
		o.must(err)
	}
}

func TestPhasesKeepTheirOrder(t *testing.T) {
	for done, refused := range []keys.Phase{keys.Use, keys.Drop, keys.Trust, keys.Use} {
		o := newOperator(t).after(phases[:done]...)
		if err := o.try(refused, 0); !errors.Is(err, keys.ErrPhase) {
			t.Errorf("%s after %v: %v", refused, phases[:done], err)
		}
	}
	trusting := newOperator(t).after(keys.Trust)
	o := trusting.after(keys.Use)
	o.MapFS["b.crt"], o.MapFS["b.key"] = trusting.MapFS["b.crt"], trusting.MapFS["b.key"]
	if err := o.try(keys.Drop, 0); !errors.Is(err, keys.ErrPhase) {
		t.Errorf("the authority of b's certificate was dropped: %v", err)
	}
	delete(trusting.MapFS, "ca.key") // as in the folder of a node
	if err := trusting.try(keys.Use, 0); !errors.Is(err, keys.ErrBad) {
		t.Errorf("use without the new key: %v", err)
	}
}

func TestANodeIsAddedDuringARotation(t *testing.T) {
	o := newOperator(t)
	for _, phase := range phases {
		o = o.after(phase)
		a, err := keys.LoadAuthority(o)
		o.must(err)
		_, g := o.node("a")
		if got, want := keys.Summarize(issue(t, a, "c", now, 0), g), keys.Summarize(o.node("a")); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the new node has %+v, the others %+v", phase, got, want)
		}
	}
	delete(o.MapFS, "ca.key")
	if _, err := keys.LoadAuthority(o); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("without ca.key: %v", err)
	}
	if _, err := keys.LoadAuthority(o.after(keys.Trust)); err == nil || !strings.Contains(err.Error(), "from the phase use on") {
		t.Errorf("without the old ca.key: %v", err)
	}
}

func TestFilesAsPeopleSaveThem(t *testing.T) {
	before := newOperator(t)
	single, o := before.after(phases...), before.after(keys.Trust, keys.Use)
	foreign := newFolder()
	o.must(authority(t, other, 2).Save(foreign.writeNew))
	replace := func(old, new string) func(string) string {
		return func(s string) string { return strings.ReplaceAll(s, old, new) }
	}
	around := func(prefix, suffix string) func(string) string {
		return func(s string) string { return prefix + s + suffix }
	}
	text := []string{"ca.crt", "a.crt", "a.key", "gossip.key"}
	ca, gossip := text[:1], text[3:]
	for _, c := range []struct {
		name   string
		from   operator
		files  []string
		change func(string) string
		want   string // empty: the keys are the same
	}{
		{"CRLF", o, text, replace("\n", "\r\n"), ""},
		{"a byte order mark", o, text, around("\ufeff", ""), ""},
		{"joined files with byte order marks", o, ca, replace("-----BEGIN", "\ufeff-----BEGIN"), ""},
		{"blank lines", o, text, replace("\n", "\n\n"), ""},
		{"no last line end", o, text, strings.TrimSpace, ""},
		{"the authorities twice", o, ca, func(s string) string { return s + s }, ""},
		{"a line end after a binary key", single, gossip, around("", "\r\n"), ""},
		{"a key in base64", single, gossip, func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) + "\n" }, ""},
		{"UTF-16", o, ca, around("\xff\xfe", ""), "ca.crt was saved as UTF-16"},
		{"the second authority cut off", o, ca, func(s string) string { return s[:len(s)-60] }, "ca.crt has a CERTIFICATE that is cut off"},
		{"no line breaks", o, ca, replace("\n", " "), "without its line breaks"},
		{"a second cluster", single, ca, around("", string(foreign.MapFS["ca.crt"].Data)), "authorities of two clusters"},
		{"the previous authority", single, ca, func(string) string { return string(before.MapFS["ca.crt"].Data) }, "different phases"},
		{"a binary key saved as text", single, gossip, around("\ufeff", ""), "copy it again as a binary file"},
		{"one of two gossip keys cut off", o, gossip, func(s string) string { return s[:len(s)-9] }, "gossip.key has"},
		{"no gossip key", o, gossip, func(string) string { return "" }, "gossip.key has 0 bytes"},
	} {
		t.Run(c.name, func(t *testing.T) {
			saved := c.from.copy()
			for _, name := range c.files {
				saved.MapFS[name] = &fstest.MapFile{Data: []byte(c.change(string(saved.MapFS[name].Data)))}
			}
			i, err := keys.Load(saved, "a")
			g, gossipErr := keys.LoadGossip(saved)
			switch err = errors.Join(err, gossipErr); {
			case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)), c.want == "" && err != nil:
				t.Errorf("got %v, want %q", err, c.want)
			case c.want == "" && !reflect.DeepEqual(keys.Summarize(i, g), keys.Summarize(c.from.node("a"))):
				t.Error("other keys were read")
			}
		})
	}
}
