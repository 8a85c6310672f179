package main

import (
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/parquet-go/parquet-go"
)

// writeTables runs parley tables with a program.
func (c *releasedCentre) writeTables(t *testing.T, program, base, dir string) {
	t.Setenv("PARLEY_TOKEN", c.Credentials["key"].Token)
	runProgram(t, program, "tables", "--url", base, "--to", dir, "--personal")
}

// readConversationTable returns the rows of the table conversations by their ids.
func readConversationTable(t *testing.T, dir string) map[string]map[string]any {
	files, err := filepath.Glob(filepath.Join(dir, "conversations", "*.parquet"))
	do(t, err)
	rows := map[string]map[string]any{}
	for _, name := range files {
		file, err := os.Open(name)
		do(t, err)
		reader := parquet.NewReader(file)
		for range reader.NumRows() {
			row := map[string]any{}
			do(t, reader.Read(&row))
			rows[row["conversation_id"].(string)] = row
		}
		do(t, file.Close())
	}
	return rows
}

// This build continues the tables of a released program, and writes the same rows when it begins anew.
func TestReleasedTablesGoOn(t *testing.T) {
	eachCentreSince(t, 6, func(t *testing.T, r releasedProgram) {
		c, continued, anew := readReleased(t, r), t.TempDir(), t.TempDir()
		unpack(t, r.file(releasedTables), continued)
		want := readConversationTable(t, continued)
		n, base := c.startAtRecording(t, r)
		r.raiseVersion(t, n)
		changed := c.Merges[0].Target
		restCaller(t, base)(c.token(t, base, "lindiwe"), "set_priority", map[string]any{"conv": changed, "priority": "low"})
		want[changed]["priority"] = "low"

		eventually(t, "the tables have the change", func() bool {
			c.writeTables(t, "parley", base, continued)
			return readConversationTable(t, continued)[changed]["priority"] == "low"
		})
		c.writeTables(t, "parley", base, anew)
		n.stop(t)

		// Timers change live chats after a restart.
		maps.DeleteFunc(want, func(_ string, row map[string]any) bool {
			return row["kind"] == "live" && row["status"] != "closed"
		})
		for _, dir := range []string{continued, anew} {
			got := readConversationTable(t, dir)
			for conv, row := range want {
				holds(t, conv, row, got[conv])
			}
		}
	})
}
