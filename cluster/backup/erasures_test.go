package backup_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/text/encoding/unicode"

	"parley/cluster/backup"
	"parley/engine/id"
	convmsg "parley/engine/msg/conv"
	"parley/engine/msg/era"
)

// The list keeps the entries of a cluster that was lost, and the fuller one of two entries for the same erasure.
func TestTheListOfErasuresOnlyGrows(t *testing.T) {
	fs, one, two := vfs.NewMem(), id.ID{15: 1}.Bytes(), id.ID{15: 2}.Bytes()
	want := []*era.Erasure{{Conversation: one, At: 5, Since: 1, Number: 7, Why: convmsg.EraseWhy_DELETED_BEFORE}, {Contacts: [][]byte{one, two}, At: 9, By: two}}
	must(t, fs.MkdirAll("backups", 0o700))
	for _, more := range [][]*era.Erasure{want, {{Contacts: [][]byte{one}, At: 9}}, nil} {
		if n, err := backup.AddErasures(t.Context(), backup.Folder{FS: fs, Dir: "backups"}, more); n != 2 || err != nil {
			t.Fatalf("%d erasures: %v", n, err)
		}
	}
	got, err := backup.ReadErasures(fs, "backups/"+backup.ErasuresName)
	text := backup.EncodeErasures(want)
	if err != nil || !bytes.Equal(backup.EncodeErasures(got), text) {
		t.Errorf("read %v: %v", got, err)
	}

	windows := strings.ReplaceAll(string(text), "\n", "\r\n\r\n")
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(windows)
	for _, saved := range []string{windows, "\ufeff" + windows, utf16} {
		if got, err := backup.DecodeErasures(strings.NewReader(saved)); err != nil || !bytes.Equal(backup.EncodeErasures(got), text) {
			t.Errorf("%q: %v, %v", saved, got, err)
		}
	}
}
