package config_test

import (
	"strings"
	"testing"
	"time"

	"parley/node/config"
)

func TestLastDue(t *testing.T) {
	for _, c := range []struct {
		name          string
		every         time.Duration
		at, now, want string
	}{
		{"before the time of day", 24 * time.Hour, "03:30", "2026-12-29 03:29:59", "2026-12-28 03:30:00"},
		{"at the time of day", 24 * time.Hour, "03:30", "2026-12-29 03:30:00", "2026-12-29 03:30:00"},
		{"several a day", 6 * time.Hour, "03:30", "2026-12-29 16:00:00", "2026-12-29 15:30:00"},
		{"weekly, on Monday", 168 * time.Hour, "01:00", "2026-12-31 12:00:00", "2026-12-28 01:00:00"},
	} {
		now, _ := time.Parse(time.DateTime, c.now)
		if got := (config.Backup{Every: config.Duration(c.every), At: c.at}).LastDue(now).Format(time.DateTime); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

func TestBackupsAndTheirEncryptionCanBeDeclined(t *testing.T) {
	env := map[string]string{"PARLEY_BACKUP_TO": "none", "PARLEY_BACKUP_RECIPIENTS": "none"}
	l, err := config.Load(config.Sources{Environ: env})
	if err != nil || l.Backup.Destination() != "" || l.Backup.Encrypted() {
		t.Errorf("%+v, %v", l.Backup, err)
	}
	env["PARLEY_BACKUP_CONTINUOUS"] = "true"
	if _, err := config.Load(config.Sources{Environ: env}); err == nil {
		t.Error("a continuous backup needs no destination")
	}
}

func TestBackupSettings(t *testing.T) {
	l, err := config.Load(config.Sources{
		FileName: "parley.yaml", File: []byte("s3:\n  path_style: true\nbackup:\n  to: s3://bucket\n  at: 03:30\n"),
		Environ: map[string]string{"PARLEY_BACKUP_INCREMENTAL": "true"},
	})
	if err != nil || l.S3.PathStyle != "true" || l.Backup.At != "03:30" || !l.Backup.Incremental {
		t.Errorf("%+v, %+v, %v", l.S3, l.Backup, err)
	}
	for variable, c := range map[string]struct{ value, want string }{
		"PARLEY_BACKUP_TO":          {"backups", "full path"},
		"PARLEY_BACKUP_AT":          {"25:00", "time of day"},
		"PARLEY_BACKUP_INCREMENTAL": {"often", "neither true nor false"},
		"PARLEY_BACKUP_CONTINUOUS":  {"true", "backup.to names no destination"},
		"PARLEY_BACKUP_RECIPIENTS":  {"AGE-SECRET-KEY-1PRIVATE", "not a public key"},
		"PARLEY_S3_ENDPOINT":        {"s3.example.org", "https://"},
		"PARLEY_S3_KMS_KEY_ID":      {"alias/parley", "s3.sse is not aws:kms"},
		"PARLEY_S3_ACCESS_KEY":      {"access", "s3.secret_key: is empty"},
	} {
		_, err := config.Load(config.Sources{Environ: map[string]string{variable: c.value}})
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "PRIVATE") {
			t.Errorf("%s=%s: %v", variable, c.value, err)
		}
	}
}
