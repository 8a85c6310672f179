package admin

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"parley/cluster/backup"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/msg/era"
)

// BackupRecord is a backup or a stored log as the register of erasures knows it.
type BackupRecord struct {
	Name string    `json:"name"`
	At   time.Time `json:"at,omitzero"`
	Path string    `json:"path,omitempty"`

	Log   bool      `json:"log,omitempty"`  // it is a stored log, which has what was written from At on
	Until time.Time `json:"until,omitzero"` // when the log was closed; zero while it is written
}

// maxBackupPath is how much of the end of a backup's path the register gets, in bytes.
const maxBackupPath = 300

// erasurePages adds the list of erasures, which has ids and no text, and the backups that receipts name.
func (s *Server) erasurePages() map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"GET /erasures": func(w http.ResponseWriter, r *http.Request) {
			all, err := s.opts.Erasures(r.Context())
			if err != nil {
				writeError(w, err)
				return
			}
			w.Header().Set("Content-Type", "application/x-ndjson")
			_, _ = w.Write(backup.EncodeErasures(all))
		},
		"GET /backups": func(w http.ResponseWriter, r *http.Request) {
			m, err := s.opts.Core.Actors.View(r.Context(), erasures.Register)
			if err != nil {
				writeError(w, err)
				return
			}
			known := []BackupRecord{}
			for _, b := range m.(*era.View).Head.GetBackups() {
				record := BackupRecord{Name: b.Name, At: time.UnixMilli(b.At).UTC(), Path: b.Path, Log: b.Log}
				if b.Until != 0 {
					record.Until = time.UnixMilli(b.Until).UTC()
				}
				if !b.Log || r.URL.Query().Has("logs") {
					known = append(known, record)
				}
			}
			writeJSON(w, known)
		},
		"POST /backups": s.backupCommand(func(b BackupRecord) *era.Command {
			path := strings.ToValidUTF8(b.Path[max(0, len(b.Path)-maxBackupPath):], "")
			made := &era.Backup{Name: b.Name, At: b.At.UnixMilli(), Path: path, Log: b.Log, Until: max(0, b.Until.UnixMilli())}
			return &era.Command{Body: &era.Command_BackupMade{BackupMade: made}}
		}),
		"POST /backups/forget": s.backupCommand(func(b BackupRecord) *era.Command {
			return &era.Command{Body: &era.Command_BackupDestroyed{BackupDestroyed: &era.Backup{Name: b.Name}}}
		}),
	}
}

func (s *Server) backupCommand(command func(BackupRecord) *era.Command) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var b BackupRecord
		if !readRequest(w, r, &b) {
			return
		}
		switch err := s.opts.Core.Actors.Do(r.Context(), erasures.Register, command(b)); {
		case errors.Is(err, entity.ErrUnknownEntity):
			http.Error(w, "the cluster knows no backup "+b.Name+": parley backup forget without a name lists them", http.StatusNotFound)
		case errors.Is(err, entity.ErrForbidden):
			http.Error(w, "the log "+b.Name+" is still being written: switch backup.continuous off first", http.StatusConflict)
		case errors.Is(err, entity.ErrClusterVersion):
			http.Error(w, "backups and their logs are recorded after parley cluster raise-version", http.StatusConflict)
		case err != nil:
			writeError(w, err)
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	}
}
