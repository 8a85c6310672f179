package datadir_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/node/datadir"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestCreationMarks(t *testing.T) {
	for _, tt := range []struct {
		name       string
		data, home string
		blocked    []string // files that are in the place of folders
		lost       string
		want       string // in the error after the loss; empty: the start counts as the first one
	}{
		{name: "the folder is lost", data: "disk/data", home: "home", lost: "disk/data", want: "data-created"},
		{name: "its disk is lost", data: "disk/data", home: "home", lost: "disk", want: "has had a centre"},
		{name: "the home is the folder", data: "disk/data", home: "disk/data", lost: "disk/data", want: "data-created"},
		{name: "the home cannot be written", data: "disk/data", home: "home", blocked: []string{"home"},
			lost: "disk/data", want: "data-created"},
		{name: "a temporary folder leaves nothing", data: "tmp/run/data", home: "home", lost: "tmp/run"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			marks := marksIn(t, tt.data, tt.home, tt.blocked...)
			must(t, marks.CheckFirst())
			must(t, marks.CheckFirst()) // a start that has failed does not count
			must(t, marks.Write())
			if empty, err := datadir.Empty(tt.data); !empty {
				t.Errorf("a mark is in the data folder: %v", err)
			}
			must(t, os.RemoveAll(tt.lost))
			err := marks.CheckFirst()
			if (err == nil) != (tt.want == "") || err != nil && !strings.Contains(err.Error(), tt.want) {
				t.Errorf("after the loss: %v, want %q", err, tt.want)
			}
		})
	}
}

func TestAStartThatCannotBeRecordedIsNotTheFirst(t *testing.T) {
	marks := marksIn(t, "disk/data", "home", "disk", "home")
	if err := marks.CheckFirst(); err == nil || !strings.Contains(err.Error(), "cannot be recorded") {
		t.Errorf("the check returns %v", err)
	}
	if marks.Write() == nil {
		t.Error("a mark was written")
	}
}

// marksIn returns the marks of a data folder. All paths are below a new working directory.
func marksIn(t *testing.T, data, home string, blocked ...string) datadir.CreationMarks {
	t.Chdir(t.TempDir())
	root, err := os.Getwd()
	must(t, err)
	t.Setenv("XDG_CONFIG_HOME", "")
	for name, dir := range map[string]string{"HOME": home, "AppData": home, "TMPDIR": "tmp", "TMP": "tmp"} {
		t.Setenv(name, filepath.Join(root, dir))
	}
	for _, name := range blocked {
		must(t, os.WriteFile(name, nil, 0o600))
	}
	marks, err := datadir.MarksOf(data)
	must(t, err)
	return marks
}
