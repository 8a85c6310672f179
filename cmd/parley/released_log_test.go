package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"filippo.io/age"

	"parley/internal/testlevel"
)

// releasedLog describes the continuous backup of a release. Its full backup was made before the
// centre was populated, so all conversations, files, erasures and new keys are only in the log.
type releasedLog struct {
	Identity string    `json:"identity"` // private key of the backup and the log
	Moment   time.Time `json:"moment"`   // when the centre was complete
	Later    string    `json:"later"`    // id of an article that was created after that moment
}

// The log of a released program is replayed up to a moment.
func TestReleasedLogIsReplayed(t *testing.T) {
	t.Parallel()
	eachCentreSince(t, 5, func(t *testing.T, r releasedProgram) {
		c, destination := readReleased(t, r), t.TempDir()
		unpack(t, r.file(releasedContinuous), destination)
		later := map[string]any{"article": c.Log.Later}
		c.Reads = append(c.Reads, &releasedRead{Cmd: "articles", Body: later, Code: "not_found"})
		c.restore(t, destination, "--identity", configFile(t, c.Log.Identity),
			"--until", c.Log.Moment.Format(time.RFC3339Nano))
	})
}

// The log of a released program is whole, and this build goes on writing to its destination.
func TestReleasedLogGoesOn(t *testing.T) {
	t.Parallel()
	testlevel.CI(t)
	eachCentreSince(t, 5, func(t *testing.T, r releasedProgram) {
		c, destination, dir := readReleased(t, r), t.TempDir(), filepath.Join(t.TempDir(), "centre")
		unpack(t, r.file(releasedContinuous), destination)
		unpack(t, r.file(releasedFolder), dir)
		latest := []string{"--identity", configFile(t, c.Log.Identity), "--until", "latest"}
		c.expectArticle(c.Log.Later)
		c.restore(t, destination, latest...)

		n := startProgram(t, "parley", dir, "--config", c.Log.config(t, destination))
		article := c.logArticle(t, "parley", n, destination)
		n.stop(t)
		c.expectArticle(article)
		c.restore(t, destination, latest...)
	})
}

// expectArticle adds to the reads that an article of logArticle exists.
func (c *releasedCentre) expectArticle(article string) {
	c.Reads = append(c.Reads, &releasedRead{
		Cmd: "articles", Body: map[string]any{"article": article},
		OK: map[string]any{"articles": []any{map[string]any{"title": loggedTitle}}},
	})
}

// newReleasedLog returns a log with a new key.
func newReleasedLog(t *testing.T) *releasedLog {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	do(t, err)
	return &releasedLog{Identity: key.String()}
}

// config returns a configuration file that turns the continuous backup on.
func (l *releasedLog) config(t *testing.T, destination string) string {
	key, err := age.ParseX25519Identity(l.Identity)
	do(t, err)
	const text = "backup:\n  to: %s\n  continuous: true\n  recipients: %s\n"
	return configFile(t, fmt.Sprintf(text, destination, key.Recipient()))
}

const loggedTitle = "Opening hours"

// logArticle creates an article, and returns its id when the log has it.
func (c *releasedCentre) logArticle(t *testing.T, path string, n *program, destination string) string {
	body := map[string]any{"title": loggedTitle, "text": "Monday to Friday."}
	article := restCaller(t, n.at.URL)(c.token(t, n.at.URL, "lindiwe"), "put_article", body)["article"]
	c.awaitLog(t, path, n, destination)
	return article.(string)
}

// awaitLog returns a moment that can be restored and has all that was acknowledged before the call.
func (c *releasedCentre) awaitLog(t *testing.T, path string, n *program, destination string) time.Time {
	called := time.Now()
	var end time.Time
	eventually(t, "the log has all changes", func() bool {
		c.token(t, n.at.URL, "lindiwe") // an idle centre writes nothing
		end = endOfLog(t, path, destination)
		return end.After(called)
	})
	return end
}

// endOfLog returns the newest moment that can be restored, or the zero time.
func endOfLog(t *testing.T, path, destination string) (end time.Time) {
	if entries, _ := os.ReadDir(destination); len(entries) == 0 {
		return end
	}
	var list struct {
		Restorable []struct{ Periods []struct{ To time.Time } }
	}
	do(t, json.Unmarshal(runProgram(t, path, "backup", "list", "--json", destination), &list))
	for _, history := range list.Restorable {
		for _, period := range history.Periods {
			if period.To.After(end) {
				end = period.To
			}
		}
	}
	return end
}
