package node

import (
	"log/slog"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
)

// Clients can take all descriptors below the listener's limit, so the database has to fit into those above it.
func TestTheDatabaseFitsBesideAFloodOfConnections(t *testing.T) {
	for _, tt := range []struct {
		name                         string
		limit                        int
		connections, below, database int
	}{
		{"the service's limit", 65536, 10_000, 64_036, 1000},
		{"nothing is borrowed", 12_250, 10_000, 10_750, 1000},
		{"the least limit without a warning", 11_500, 10_000, 10_750, 500},
		{"a low limit", 1024, 512, 768, 170},
		{"no limit", 0, 10_000, 0, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			n := &Node{log: slog.New(slog.DiscardHandler)}
			n.conf.Limits.Connections = 10_000
			n.opts = Options{Config: n.conf, OpenFiles: tt.limit}
			below := n.budgetFiles(prometheus.NewRegistry()).Below
			connections, database := n.conf.Limits.Connections, n.opts.databaseFiles()
			if connections != tt.connections || below != tt.below || database != tt.database {
				t.Errorf("%d connections, descriptors below %d, and %d files of the database; want %d, %d and %d",
					connections, below, database, tt.connections, tt.below, tt.database)
			}
		})
	}
}
