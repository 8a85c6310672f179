package main

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/goccy/go-yaml"

	"parley/client"
)

// An export of a released program is imported whole: an export of the new centre has all its records and files.
func TestReleasedExportIsImported(t *testing.T) {
	eachCentreSince(t, 4, func(t *testing.T, r releasedProgram) {
		allowLoopback(t)
		released := t.TempDir()
		unpack(t, r.file(releasedExport), released)
		n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "")
		key := restCaller(t, n.at.URL)(redeemed(t, n.at.URL, n.at.AdminURL), "create_api_key", map[string]any{"name": "Import", "role": "administrator"})
		token := key["token"].(string)
		t.Setenv("PARLEY_TOKEN", token)
		t.Setenv("MEMBERS_SECRET", client.NewSecret()) // an export lacks the identity key of an inbox
		runProgram(t, "parley", "import", "parley", "--url", n.at.URL, released)
		again := exportWith(t, "parley", n.at.URL, token)
		n.stop(t)

		now := readExport(t, again)
		for _, was := range readExport(t, released) {
			if !slices.ContainsFunc(now, func(is any) bool { return len(differences("", was, is)) == 0 }) {
				t.Errorf("the new centre lacks %v", was)
			}
		}
		for hash, want := range readReleased(t, r).Files {
			if got, err := os.ReadFile(filepath.Join(again, "files", hash[:2], hash)); !bytes.Equal(got, want) {
				t.Errorf("file %s holds %q, held %q: %v", hash, got, want, err)
			}
		}
	})
}

// exportWith exports a centre with a program, and returns the folder.
func exportWith(t *testing.T, program, base, token string) string {
	dir := t.TempDir()
	t.Setenv("PARLEY_TOKEN", token)
	runProgram(t, program, "export", "--url", base, dir)
	return dir
}

// readExport returns the records of an export without the numbers of conversations, which an import assigns anew. Each object of the
// settings is a record, because a new centre has some of its own.
func readExport(t *testing.T, dir string) (records []any) {
	text, err := os.ReadFile(filepath.Join(dir, "centre.ndjson"))
	do(t, err)
	for line := range bytes.Lines(text) {
		record := decoded(line)
		settings, ok := at(record, "settings").(string)
		if !ok {
			delete(items(at(record, "conversation")), "number")
			records = append(records, record)
			continue
		}
		var sections map[string]any
		do(t, yaml.Unmarshal([]byte(settings), &sections))
		for name, section := range sections {
			objects, ok := section.([]any)
			if !ok {
				objects = []any{section}
			}
			for _, object := range objects {
				records = append(records, map[string]any{name: object})
			}
		}
	}
	return records
}
