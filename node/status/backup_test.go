package status_test

import (
	"strings"
	"testing"

	"parley/node/status"
)

func TestAClusterWithoutADestinationNeedsAttention(t *testing.T) {
	in := healthy()
	in.Reports[0].Backup.NoDestination, in.Reports[2].Backup.NoDestination = true, true
	const want = "\nneeds attention: the cluster has no destination for backups: set backup.to on a, c\n"
	if got := text(t, status.Combine(in)); !strings.HasSuffix(got, want) {
		t.Errorf("the status is\n%s", got)
	}
}

func TestASingleNodeSaysThatNoBackupLeavesIt(t *testing.T) {
	in := healthy()
	in.Cluster.Nodes, in.Reports = in.Cluster.Nodes[:1], in.Reports[:1]
	in.Reports[0].Backup = status.BackupReport{NoDestination: true, LocalFolder: "/data-backups"}
	got := text(t, status.Combine(in))
	for _, want := range []string{"\nno backup leaves this machine", "/data-backups"} {
		if !strings.Contains(got, want) || strings.Contains(got, "no destination") {
			t.Errorf("the status is\n%s\nwant %q in it", got, want)
		}
	}
}
