package backup

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/era"
	"parley/internal/objectstore"
)

var latestState time.Time

func refusedWith(t *testing.T, err, want error, texts ...string) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("got %v, want %v", err, want)
	}
	for _, text := range texts {
		if !strings.Contains(err.Error(), text) {
			t.Errorf("no %q in: %v", text, err)
		}
	}
}

func (c *loggedCentre) history() *History {
	entries, err := List(c.t.Context(), c.d)
	c.check(err)
	all, err := Histories(c.t.Context(), c.d, entries)
	if c.check(err); len(all) != 1 {
		c.t.Fatalf("%d histories", len(all))
	}
	return all[0]
}

func TestRestoreToAMoment(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.say("a") // the backup and segment 2 both have it
	first := c.backUp(1, true)
	c.talk("b", 2)
	c.say("c")
	four := c.cut(4)
	c.say("d")
	c.store(four, c.cut(6))
	c.talk("e", 100) // after an idle time
	newer := c.backUp(101, true)
	c.talk("f", 102)
	c.say("g")
	c.store(c.cutAfterPause(200)) // after a time without a leader
	c.say("h")
	c.beginLog(300)
	c.backUp(301, true)
	c.talk("i", 302)

	for _, tt := range []struct {
		until    int
		messages string
		at       int
	}{
		{1, "a", 1}, {2, "ab", 2}, {3, "ab", 2}, {5, "abc", 4}, {6, "abcd", 6}, {99, "abcd", 6}, {100, "abcde", 100}, {101, "abcde", 101},
		{105, "abcdef", 102}, {200, "abcdefg", 200}, {301, "abcdefgh", 301}, {305, "abcdefghi", 302},
	} {
		if r := c.expect(second(tt.until), tt.messages, tt.at); tt.until == 105 && r.Backup != newer {
			t.Errorf("began with %s, not %s", r.Backup, newer)
		}
	}
	c.expect(latestState, "abcdefghi", 302)

	periods := []Period{{second(1), second(102)}, {second(200), second(200)}, {second(301), second(302)}}
	if got := c.history().Periods; !slices.Equal(got, periods) {
		t.Errorf("periods %v, want %v", got, periods)
	}
	for until, why := range map[int]string{0: "before the first backup", 106: "in a gap", 300: "in a gap", 306: "after the last stored moment", 20_000: "in the future"} {
		_, err := c.restore("", second(until))
		refusedWith(t, err, ErrNoSuchTime, why, "latest", periods[0].String(), periods[2].String())
	}

	r, err := c.restore(first, latestState)
	if c.check(err); r.messages != "abcdefg" || len(r.Warnings) != 1 || !strings.Contains(r.Warnings[0], "has a later state") {
		t.Errorf("from the first backup: %q, %q", r.messages, r.Warnings)
	}
	_, err = c.restore(newer, second(5))
	refusedWith(t, err, ErrNoSuchTime, "Another backup")
	if end, err := LoggedUntil(t.Context(), c.d, first); err != nil || !end.Equal(second(200)) {
		t.Errorf("the log of the first backup ends at %s, %v", end, err)
	}
}

// The restored shards have the position and the hash of the original, but neither its members nor its objects, and take further entries.
func TestReplayLeavesShardsAsAfterASnapshot(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.say("a", "from the backup")
	clear(c.files)
	c.backUp(1, true)
	c.term = 7
	c.say("b", "from the log", "lost")
	object := journal.Object{Conv: loggedConv.ID, Hash: sha256.Sum256([]byte("from the log")), Size: 12, At: second(1)}
	object.Name[0] = 1
	for _, op := range []journal.ObjectOp{journal.ObjectBegun, journal.ObjectUploaded} {
		c.apply(&journal.Batch{Shard: 1, Entity: id.Ref{Kind: id.Shard}, Object: &journal.ObjectChange{Op: op, Object: object}}, []byte("three members"))
	}
	if _, found, _ := c.s.ObjectOf(1, object.FileRef); !found {
		t.Fatal("the original has no object")
	}
	c.store(c.cut(2))

	r := c.expect(latestState, "ab", 2)
	was, g := c.s.Group(1), r.s.Group(1)
	if g.Applied != was.Applied || g.Hash != was.Hash || g.Conf != nil || g.First != g.Applied+1 || g.Last != g.Applied || g.Hard != (journal.HardState{Term: 7, Commit: g.Applied}) {
		t.Errorf("restored as %+v, was %+v", g, was)
	}
	if _, found, err := r.s.ObjectOf(1, object.FileRef); found || err != nil {
		t.Errorf("it has the object of the original: %v", err)
	}
	if !r.hasAttachment("from the backup") || !r.hasAttachment("from the log") || len(r.Missing) != 1 {
		t.Errorf("attachments are lacking, and %v are reported", r.Missing)
	}
	c.s, r.s = r.s, c.s
	c.say("c")
	c.s, r.s = r.s, c.s
}

func TestWhatTheLogHasErasedIsInNoRestoredFile(t *testing.T) {
	texts := []string{rand.Text(), rand.Text(), rand.Text(), rand.Text()}
	c := newLoggedCentre(t, nil)
	c.say(texts[0], texts[1])
	clear(c.files)
	c.backUp(1, true)
	c.talk(texts[2], 2, texts[3])
	c.erase(1, texts[1])
	c.erase(2, texts[3])
	c.store(c.cut(4))
	before, after := c.expect(second(2), texts[0]+texts[2], 2), c.expect(latestState, "--", 4)
	for _, text := range texts {
		if len(before.holders(t, text)) == 0 {
			t.Errorf("the test cannot find %s before its erasure", text)
		}
		if files := after.holders(t, text); len(files) > 0 {
			t.Errorf("%v still have %s", files, text)
		}
	}
}

func TestPauseAndErasuresFollowTheRestoredMoment(t *testing.T) {
	const hour = 3600
	c := newLoggedCentre(t, nil)
	c.backUp(1, true)
	c.talk("a", 5*hour)
	c.talk("b", 9*hour)
	erasure := func(n byte, since, at int) *era.Erasure {
		return &era.Erasure{Conversation: id.ID{15: n}.Bytes(), Since: second(since).UnixMilli(), At: second(at).UnixMilli(), Why: conv.EraseWhy_ON_REQUEST}
	}
	r, err := c.restore("", second(5*hour), func(to *Target) {
		to.Erasures = []*era.Erasure{erasure(1, 0, 2*hour), erasure(2, 4*hour, 8*hour), erasure(3, 7*hour, 8*hour)}
	})
	c.check(err)
	listed, err := ErasuresIn(t.Context(), Folder{FS: r.fs, Dir: journaltest.Dir})
	if c.check(err); len(listed) != 1 || listed[0].Conversation[15] != 2 || r.Erasures != 1 {
		t.Errorf("the node repeats %v", listed)
	}
	if note, err := ReadNote(r.fs, journaltest.Dir); err != nil || !note.BackupAt.Equal(second(5*hour)) {
		t.Errorf("note %+v, %v", note, err)
	}
}

func TestADamagedLogOffersTheLastGoodTime(t *testing.T) {
	fileKey := func(c *loggedCentre, seq uint64, content string) string {
		hash := sha256.Sum256([]byte(content))
		return c.log.fileKey(seq, chunkID(hash[:16]))
	}
	for _, tt := range []struct {
		name     string
		damage   func(c *loggedCentre, segments []string)
		says     string
		messages string
		good     int
	}{
		{"missing segment", func(c *loggedCentre, s []string) { c.remove(s[1]) }, "segment 3 is missing", "a", 2},
		{"missing first segment", func(c *loggedCentre, s []string) { c.remove(s[0]) }, "segment 2 is missing", "", 1},
		{"missing log", func(c *loggedCentre, _ []string) { c.check(c.d.FS.RemoveAll(c.d.path(logsName))) }, "segment 2 is missing", "", 1},
		{"changed segment", func(c *loggedCentre, s []string) { c.damage(s[2]) }, "/0000000004-", "ab", 4},
		{"changed first segment", func(c *loggedCentre, s []string) { c.damage(s[0]) }, "/0000000002-", "", 1},
		{"missing attachment", func(c *loggedCentre, _ []string) { c.remove(fileKey(c, 4, "kept")) }, "the attachment", "ab", 4},
		{"changed attachment", func(c *loggedCentre, _ []string) { c.damage(fileKey(c, 4, "kept")) }, "the attachment", "ab", 4},
		{"an earlier state needs an erased attachment", func(c *loggedCentre, _ []string) {
			c.remove(fileKey(c, 3, "erased"))
			c.remove(fileKey(c, 4, "kept"))
		}, "the attachment", "a", 2},
		{"missing entries", func(c *loggedCentre, _ []string) {
			c.say("x")
			c.cut(8)
			c.talk("y", 10)
		}, "/0000000006-", "a-c", 8},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := newLoggedCentre(t, nil)
			name := c.backUp(1, true)
			segments := []string{c.talk("a", 2), c.talk("b", 4, "erased"), c.talk("c", 6, "kept")}
			c.erase(2, "erased")
			c.store(c.cut(8))
			verify := Moment{From: c.d, Backup: name, Keys: c.keys}
			if v, err := verify.VerifyLog(t.Context(), nil); err != nil || *v != (VerifiedLog{Period{second(1), second(8)}, 4, 2}) {
				t.Fatalf("before the damage: %+v, %v", v, err)
			}
			tt.damage(c, segments)
			offer := "--until " + TimeText(second(tt.good))
			_, err := c.restore("", latestState)
			refusedWith(t, err, ErrLogDamaged, tt.says, offer)
			_, err = verify.VerifyLog(t.Context(), nil)
			refusedWith(t, err, ErrLogDamaged, tt.says, offer)
			_, err = c.restore("", second(tt.good+2))
			refusedWith(t, err, ErrLogDamaged, tt.says, offer)
			c.expect(second(tt.good), tt.messages, tt.good)
		})
	}
}

func TestAnotherHashNamesTheSegment(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.backUp(1, true)
	c.talk("a", 2)
	c.say("b")
	cut := c.cut(4)
	cut.runs[1].Hash++
	key := c.store(cut)
	c.talk("c", 6)
	_, err := c.restore("", latestState)
	refusedWith(t, err, ErrLogDamaged, key, "hash of shard 2", "--until "+TimeText(second(2)))
}

func TestTimesContinueWithTheBackupAfterAMissingSegment(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.backUp(1, true)
	c.talk("a", 10)
	c.remove(c.talk("b", 20))
	c.backUp(21, true)
	c.talk("c", 30)
	if h := c.history(); !slices.Equal(h.Periods, []Period{{second(1), second(10)}, {second(21), second(30)}}) || len(h.Faults) != 1 {
		t.Errorf("%+v", h)
	}
	c.expect(latestState, "abc", 30)
}

func TestTwoLeadersWriteOneNumber(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.backUp(1, true)
	from := c.shipped
	c.talk("a", 2)
	c.seq, c.last, c.shipped = c.seq-1, 0, from
	c.talk("b", 3)
	c.talk("c", 5)
	c.expect(second(2), "a", 2)
	c.expect(second(4), "ab", 3)
	c.expect(latestState, "abc", 5)
}

func TestClocksThatDiffer(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.backUp(1, true)
	c.talk("a", 2)
	c.talk("b", 5000) // a leader whose clock is ahead
	c.backUp(5001, true)
	c.say("c")
	c.store(c.cutAfterPause(6))
	c.talk("d", 8)
	c.expect(latestState, "abcd", 5001)
	if r := c.expect(second(7), "abc", 6); len(r.Warnings) != 1 {
		t.Errorf("warnings: %q", r.Warnings)
	}
	c.expect(second(2), "a", 2)
}

func TestADamagedBackupIsPassedOver(t *testing.T) {
	c := newLoggedCentre(t, nil)
	older := c.backUp(1, true)
	c.talk("a", 2)
	newer := c.backUp(3, true)
	c.talk("b", 4)
	for _, file := range []string{contentsName, manifestName} {
		c.damage(newer + "/" + file)
		if r := c.expect(latestState, "ab", 4); r.Backup != older || len(r.Warnings) != 1 || !strings.Contains(r.Warnings[0], newer) {
			t.Errorf("began with %s: %q", r.Backup, r.Warnings)
		}
	}
	c.beginLog(50)
	if r := c.expect(latestState, "ab", 4); !strings.Contains(fmt.Sprint(r.Warnings), "has no backup yet") {
		t.Errorf("warnings: %q", r.Warnings)
	}
	c.damage(c.backUp(51, true) + "/" + contentsName)
	_, err := c.restore("", latestState) // another log would give an older state
	refusedWith(t, err, ErrDamaged, Period{second(1), second(4)}.String())
}

func TestTheLossOfAnAnchorIsReported(t *testing.T) {
	c := newLoggedCentre(t, nil)
	anchor := c.backUp(1, true) + "/" + anchorName
	c.talk("a", 2)
	c.check(c.d.Put(t.Context(), anchor, []byte("{")))
	all, err := List(t.Context(), c.d)
	if c.check(err); all[0].State != Damaged || !strings.Contains(all[0].Why, anchorName) {
		t.Errorf("listed as %s: %q", all[0].State, all[0].Why)
	}
	c.remove(anchor)
	if r := c.expect(latestState, "", 1); !strings.Contains(fmt.Sprint(r.Warnings), "has changes until "+TimeText(second(2))) {
		t.Errorf("warnings: %q", r.Warnings)
	}
	c.backUp(3, false)
	if r := c.expect(latestState, "a", 3); len(r.Warnings) > 0 {
		t.Errorf("warnings with a backup that is newer than the log: %q", r.Warnings)
	}
}

// The times of the backups by hand are those of a wrong clock.
func TestLatestConsidersBackupsWithoutALog(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.backUp(1, true)
	c.say("a")
	c.backUp(50, false)
	c.talk("b", 60)
	c.expect(latestState, "ab", 60)
	c.say("c")
	c.backUp(55, false)
	c.expect(latestState, "abc", 55)
	c.backUp(500, false)
	c.expect(second(501), "abc", 500)
}

func TestTwoClustersInOneDestination(t *testing.T) {
	for _, kind := range []string{"another cluster", "created again", "created again without a log"} {
		t.Run(kind, func(t *testing.T) {
			old := newLoggedCentre(t, nil)
			old.say("a")
			first := old.backUp(1, true)
			old.talk("b", 2)
			c := newLoggedCentre(t, map[bool]*loggedCentre{true: old}[kind != "another cluster"])
			c.d = old.d
			later := c.backUp(100, kind != "created again without a log")
			_, err := old.restore("", latestState)
			refusedWith(t, err, ErrAmbiguous, "parley restore backups/"+first+" --until latest", "parley restore backups/"+later+" --until latest", TimeText(second(2)))
			_, err = old.restore("", second(2))
			refusedWith(t, err, ErrAmbiguous, "parley restore backups/"+first+" --until "+TimeText(second(2)), "It does not have")
			r, err := old.restore(first, latestState)
			if old.check(err); r.messages != "ab" || len(r.Warnings) > 0 {
				t.Errorf("%q, %q", r.messages, r.Warnings)
			}
		})
	}
}

// walkCounter counts the listings of a log.
type walkCounter struct {
	Destination
	walks atomic.Int32
}

func (d *walkCounter) Walk(ctx context.Context, folder string, visit func(objectstore.Object)) error {
	if strings.HasPrefix(folder, logsName+"/") {
		d.walks.Add(1)
	}
	return d.Destination.Walk(ctx, folder, visit)
}

// The log has more segments after the backup than one window, and many folders before and after them.
// The restore lists its own segments, and for revocations those that follow the newest backup.
func TestARestoreListsOnlyItsPartOfTheLog(t *testing.T) {
	c := newLoggedCentre(t, nil)
	c.to = Recipients{}
	distant := func(at int) {
		for range 50 {
			c.seq += folderSegments
			c.store(c.cut(at))
		}
	}
	distant(1)
	c.backUp(2, true)
	const last = 3 + 2*windowSegments
	for at := 3; at <= last; at++ {
		c.talk(".", at)
	}
	c.backUp(last+1, true)
	c.talk("x", last+2)
	distant(last + 3)
	d := &walkCounter{Destination: c.d}
	r, err := Moment{From: d, Until: second(last)}.Restore(t.Context(), Target{FS: vfs.NewMem(), Dir: "data", Now: time.Now, Rand: rand.Reader})
	if c.check(err); r.Segments != last-2 || !r.At.Equal(second(last)) || d.walks.Load() > 2*parallel {
		t.Errorf("%d segments until %s, %d listings", r.Segments, r.At, d.walks.Load())
	}
}
