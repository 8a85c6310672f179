package config

import (
	"path/filepath"
	"strings"
	"time"
)

// Tables configures the daily run of parley tables. All nodes need the same values.
type Tables struct {
	To       string `yaml:"to" path:"" doc:"Destination of the tables that the cluster writes each day: s3://BUCKET/PREFIX, or the full path of a folder that all nodes share; empty: none are written."`
	At       string `yaml:"at" doc:"Time of day in the centre's time zone at which the tables are written, such as 03:30."`
	Format   string `yaml:"format" oneof:"parquet csv" doc:"Format of the files of the tables."`
	Personal bool   `yaml:"personal" doc:"true: the tables also have customers' names and addresses, agents' logins, and attributes of the types text and link."`
}

// LastDue returns the latest time, not after now, at which the tables were due in the time zone of now. t must be valid.
func (t Tables) LastDue(now time.Time) time.Time {
	at, _ := time.Parse(timeOfDay, t.At)
	year, month, day := now.Date()
	due := time.Date(year, month, day, at.Hour(), at.Minute(), 0, 0, now.Location())
	if due.After(now) {
		return time.Date(year, month, day-1, at.Hour(), at.Minute(), 0, 0, now.Location())
	}
	return due
}

func (t Tables) validate(backupTo string, add func(key, format string, args ...any)) {
	if t.To != "" && !strings.HasPrefix(t.To, "s3://") && !filepath.IsAbs(t.To) {
		add("tables.to", "%q is neither s3://BUCKET/PREFIX nor the full path of a folder", t.To)
	}
	if t.To != "" && backupTo != "" && strings.HasPrefix(backupTo+"/", strings.TrimRight(t.To, "/")+"/") {
		add("tables.to", "is the same as backup.to, or contains it: those who read the tables could read the backups")
	}
	if _, err := time.Parse(timeOfDay, t.At); err != nil {
		add("tables.at", "%q is not a time of day such as 03:30", t.At)
	}
}
