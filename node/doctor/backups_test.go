package doctor

import (
	"testing"

	"parley/node/config"
)

func TestDoctorAsksForDecisionsOnBackups(t *testing.T) {
	for _, tt := range []struct {
		name   string
		backup config.Backup
		want   Verdict
	}{
		{"no destination", config.Backup{}, Warn},
		{"declined", config.Backup{To: "none"}, OK},
		{"a folder without recipients", config.Backup{To: "/backups"}, Warn},
		{"encryption declined", config.Backup{To: "/backups", Recipients: "none"}, OK},
		{"a log without a bound", config.Backup{To: "/backups", Recipients: "none", Continuous: true}, Warn},
	} {
		if f := examineBackups(config.Config{Data: "data", Backup: tt.backup}); f.Status != tt.want {
			t.Errorf("%s: %+v", tt.name, f)
		}
	}
}
