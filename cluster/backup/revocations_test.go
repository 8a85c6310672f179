package backup

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

func idOfName(name string) []byte {
	var i id.ID
	copy(i[:], name)
	return i[:]
}

// configure writes one change of the configuration to shard 0.
func (c *loggedCentre) configure(change *cfg.Event) {
	m, seq := org.New(), c.version[orgShard]+1
	m.Evolve(&event.Event{Seq: seq, Body: change})
	b := &journal.Batch{Entity: org.Self, Version: seq - 1, Events: []journal.Event{{Seq: seq, Data: []byte("-")}}}
	for _, row := range m.Dirty() {
		b.Rows = append(b.Rows, journal.Row{Sub: journal.SubRows, Rest: row.Rest, Value: row.Value})
	}
	c.version[orgShard] = seq
	c.apply(b, nil)
}

func (c *loggedCentre) putAgent(login string, deactivated bool) {
	a := &centre.Agent{Id: idOfName(login), Login: login, Deactivated: deactivated}
	c.configure(&cfg.Event{Body: &cfg.Event_AgentPut{AgentPut: a}})
}

func (c *loggedCentre) putKey(name string, revokedAt int64) {
	k := &centre.APIKey{Id: idOfName(name), Name: name, RevokedAt: revokedAt}
	c.configure(&cfg.Event{Body: &cfg.Event_ApiKeyPut{ApiKeyPut: k}})
}

func namesOf(all []Revocation) string {
	var names []string
	for _, r := range all {
		names = append(names, r.Name)
	}
	return strings.Join(names, " ")
}

// expectRevoked checks the result of a restore, and the list that it has left for the node.
func (c *loggedCentre) expectRevoked(backup string, until time.Time, want string, warnings ...string) {
	c.t.Helper()
	r, err := c.restore(backup, until)
	c.check(err)
	listed, err := ReadRevocations(r.fs, r.fs.PathJoin(journaltest.Dir, RevocationsName))
	if want == "" && errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	if got := namesOf(r.Revocations); got != want || err != nil || !slices.Equal(listed, r.Revocations) {
		c.t.Errorf("until %s: %q are revoked, want %q; the list has %v, %v", TimeText(until), got, want, listed, err)
	}
	if !slices.EqualFunc(r.Warnings, warnings, strings.Contains) {
		c.t.Errorf("until %s: warnings %q, want %q", TimeText(until), r.Warnings, warnings)
	}
}

func TestRestoreFindsLaterRevocations(t *testing.T) {
	c := newLoggedCentre(t, nil)
	for _, login := range []string{"ana", "bo", "cy", "di"} {
		c.putAgent(login, false)
	}
	c.putKey("crm", 0)
	c.putKey("shop", 0)
	first := c.backUp(1, true)
	c.talk("a", 2)
	c.putKey("crm", 1)
	c.putAgent("bo", true)
	c.talk("b", 4)
	c.putAgent("ana", true)
	c.putAgent("bo", false) // a mistake is undone
	c.putKey("later", 1)
	last := c.talk("c", 6)

	c.expectRevoked("", second(2), "crm ana")
	c.expectRevoked("", second(1), "crm ana")
	c.expectRevoked("", second(4), "ana")
	c.expectRevoked("", second(6), "")
	c.expectRevoked("", latestState, "")

	b, err := Open(t.Context(), c.d, first, c.keys)
	c.check(err)
	made, err := b.Restore(t.Context(), Target{FS: vfs.NewMem(), Dir: "data", Now: time.Now, Rand: rand.Reader})
	if c.check(err); namesOf(made.Revocations) != "crm ana" {
		t.Errorf("without the log, %v are revoked", made.Revocations)
	}

	// Damage after the moment does not prevent the restore, and what is before the damage counts.
	c.damage(last)
	c.expectRevoked("", second(2), "crm bo", "check the API keys and accounts")

	// A later backup has what a gap hides.
	c.putAgent("cy", true)
	c.beginLog(100)
	c.backUp(101, true)
	c.putKey("shop", 1)
	c.talk("d", 102)
	c.expectRevoked("", second(2), "crm shop ana cy")
}

func TestRestoreOfAnOlderBackupFindsRevocationsInTheNewest(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.putKey("crm", 0)
	older := c.backUp(1, false)
	c.putKey("crm", 1)
	newest := c.backUp(100, false)

	other := newLoggedCentre(t, nil)
	other.d, other.to = c.d, c.to
	other.backUp(200, false)

	c.expectRevoked(older, second(1), "crm")
	c.expectRevoked(newest, latestState, "")
	c.damage(newest + "/" + contentsName)
	c.expectRevoked(older, second(1), "", "check the API keys and accounts")
}

// successor restores a backup until a time, and returns the new cluster. It has the same destination.
func (c *loggedCentre) successor(backup string, until time.Time) *loggedCentre {
	r, err := c.restore(backup, until)
	c.check(err)
	restored, err := configurationIn(r.s)
	c.check(err)
	next := &loggedCentre{t: c.t, s: r.s, d: c.d, to: c.to, keys: c.keys, term: c.term + 1}
	next.version[orgShard] = restored.version
	return next
}

func TestRestoreFindsTheRevocationsOfSuccessors(t *testing.T) {
	c := newLoggedCentre(t, nil)
	for _, name := range []string{"ana", "bo", "cy"} {
		c.putAgent(name, false)
	}
	c.putKey("crm", 0)
	first := c.backUp(1, true)
	for range 5 { // the successors have lower versions
		c.putKey("shop", 0)
	}
	c.talk("a", 2)
	c.putAgent("ana", true)
	c.talk("b", 4)

	// The operator has kept ana.
	next := c.successor(first, second(1))
	next.beginLog(100)
	nextBackup := next.backUp(101, true)
	next.putKey("crm", 1)
	next.store(next.cut(102))
	c.expectRevoked(first, second(2), "crm ana")
	c.expectRevoked(first, latestState, "crm")
	c.expectRevoked(nextBackup, latestState, "")

	// The successor's successor has no log.
	last := next.successor(nextBackup, latestState)
	last.putAgent("bo", true)
	lastBackup := last.backUp(200, false)
	c.expectRevoked(first, second(2), "crm ana bo")
	c.expectRevoked(nextBackup, latestState, "bo")

	b, err := Open(t.Context(), c.d, first, c.keys)
	c.check(err)
	made, err := b.Restore(t.Context(), Target{FS: vfs.NewMem(), Dir: "data", Now: time.Now, Rand: rand.Reader})
	if c.check(err); namesOf(made.Revocations) != "crm ana bo" {
		t.Errorf("without the log, %v are revoked", made.Revocations)
	}

	// Another centre with a log is not read, so its private key is not needed.
	other := newLoggedCentre(t, nil)
	other.d = c.d
	other.beginLog(300)
	other.backUp(301, true)
	c.expectRevoked(first, second(2), "crm ana bo")

	c.damage(lastBackup + "/" + contentsName)
	warning := "the later cluster " + last.s.ClusterID().String()[:8] + " may have been restored from this one"
	c.expectRevoked(first, second(2), "crm ana", warning)
}

func TestRevocationsThatNeedAPerson(t *testing.T) {
	administrators := func(deactivated bool, logins ...string) *centre.Config {
		c := &centre.Config{Agents: map[id.ID]*centre.Agent{}}
		for _, login := range logins {
			a := &centre.Agent{Id: idOfName(login), Login: login, Role: centre.Role_ADMINISTRATOR, Deactivated: deactivated}
			c.Agents[id.FromBytes(a.Id)] = a
		}
		return c
	}
	bot := func(token string) *centre.Config {
		key := &centre.APIKey{Name: "Helper", Use: centre.KeyUse_OF_BOT, TokenHash: token}
		return &centre.Config{APIKeys: map[id.ID]*centre.APIKey{{1}: key}}
	}
	withEmergency := administrators(false, "ana", "bo")
	withEmergency.SignIn = &centre.SignIn{Required: true, EmergencyAdministrator: idOfName("bo")}
	for _, tt := range []struct {
		name            string
		restored, later *centre.Config
		revoked         string
		warnings        []string
	}{
		{"one administrator leaves", administrators(false, "ana", "bo"), administrators(true, "ana"), "ana", nil},
		{"all leave", administrators(false, "ana", "bo"), administrators(true, "ana", "bo"), "bo", []string{"the last"}},
		{"all leave with single sign-on", withEmergency, administrators(true, "ana", "bo"), "ana", []string{"emergency"}},
		{"a bot keeps its token", bot("a"), bot("a"), "", nil},
		{"a bot gets a new token", bot("a"), bot("b"), "", []string{`"Helper"`}},
	} {
		all, warnings := revocationsBetween(tt.restored, tt.later)
		if namesOf(all) != tt.revoked || !slices.EqualFunc(warnings, tt.warnings, strings.Contains) {
			t.Errorf("%s: %v, %q", tt.name, all, warnings)
		}
	}

	both := administrators(false, "ana", "bo")
	all, warnings := revocationsBetween(both, administrators(true, "ana"), administrators(true, "bo"))
	if namesOf(all) != "bo" || len(warnings) != 1 {
		t.Errorf("each of two clusters deactivates one administrator: %v, %q", all, warnings)
	}
}

func TestReadRevocationsNamesAWrongLine(t *testing.T) {
	d := Folder{FS: vfs.NewMem(), Dir: "data"}
	good := `{"agent":"` + id.Format(id.Agent, id.ID{1}) + `"}` + "\r\n\r\n"
	for _, line := range []string{`{`, `{"name":"ana"}`, `{"api_key":"crm"}`} {
		if err := d.Put(t.Context(), RevocationsName, []byte(good+line)); err != nil {
			t.Fatal(err)
		}
		_, err := ReadRevocations(d.FS, d.path(RevocationsName))
		if err == nil || !strings.Contains(err.Error(), "line 3 is not a revocation") {
			t.Errorf("%s: %v", line, err)
		}
	}
}
