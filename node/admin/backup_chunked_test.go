package admin

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
)

func TestABackupThatIsNotDueNeedsNoLock(t *testing.T) {
	to := backup.Folder{FS: vfs.Default, Dir: t.TempDir()}
	other, err := backup.Acquire(t.Context(), to, time.Now, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	defer other.Release()
	const name = "parley-20270101T000000Z-0123abcd"
	for listed, nothingToDo := range map[string]bool{name: true, name + unfinishedSuffix: false} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_ = json.NewEncoder(w).Encode([]BackupRecord{recordNamed(to, name, listed)})
		}))
		_, err := Client{Addr: node.URL}.CreateChunkedBackup(t.Context(), ChunkedOptions{
			To: to, Now: time.Now,
			Rand: rand.Reader, Due: func([]BackupRecord) bool { return false },
		})
		node.Close()
		if errors.Is(err, ErrNotDue) != nothingToDo {
			t.Errorf("the cluster lists %s: %v", listed, err)
		}
	}
}

// recordNamed returns the record of a backup, as the cluster lists it.
func recordNamed(to backup.Destination, name, listed string) BackupRecord {
	r := newRecord(to, name, time.Now())
	r.Name = listed
	return r
}
