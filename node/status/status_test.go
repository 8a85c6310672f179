package status_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/node/status"
)

var now = time.Date(2027, 1, 4, 12, 0, 0, 0, time.UTC)

// healthy returns the input of three nodes a, b and c that have no problem and make no backups.
func healthy() status.Input {
	in := status.Input{
		Cluster: rebalancer.Status{Shards: 10, Led: 10, Safe: true}, LastBackupKnown: true, Now: now,
		Describe: func(target id.Ref) (string, string) { return "id", "Shop\n" + target.Kind.String() },
	}
	for i, name := range []string{"a", "b", "c"} {
		node := id.ID{15: byte(i + 1)}
		in.Cluster.Nodes = append(in.Cluster.Nodes, rebalancer.NodeStatus{ID: node, Name: name, State: "serving"})
		in.Reports = append(in.Reports, status.Report{Node: node})
	}
	return in
}

// text returns what the command prints, which gets the status as JSON.
func text(t *testing.T, answer any) string {
	t.Helper()
	sent, err := json.Marshal(answer)
	if err != nil {
		t.Fatal(err)
	}
	var s status.Status
	if err := json.Unmarshal(sent, &s); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := s.Text(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func continuous(age time.Duration, restorable bool) status.BackupReport {
	return status.BackupReport{Interval: 24 * time.Hour, Continuous: true, Age: age, Restorable: restorable}
}

func TestLastLine(t *testing.T) {
	for _, tt := range []struct {
		name   string
		change func(in *status.Input, c *rebalancer.Status)
		line   string // an earlier part of the text
		want   string // after "needs attention: "; empty: nothing does
	}{
		{"healthy", func(*status.Input, *rebalancer.Status) {}, "backup: none is known", ""},
		{"a single node", func(_ *status.Input, c *rebalancer.Status) {
			c.Nodes, c.Stands = c.Nodes[:1], []string{"10 shards would stop without a"}
		}, "cannot lose a node", ""},
		{"a single node after a recovery", func(_ *status.Input, c *rebalancer.Status) {
			c.Nodes, c.Stands, c.Removed = c.Nodes[:1], []string{"10 shards would stop without a"}, 2
		}, "", "the cluster has lost all other nodes, and its data has a single copy: add two nodes"},
		{"a node was restarted in its decommission", func(_ *status.Input, c *rebalancer.Status) {
			c.Nodes[2].Decommissioning = true
		}, "", "c has an unfinished decommission: run parley cluster decommission again, or parley cluster drain --undo"},
		{"two zones", func(_ *status.Input, c *rebalancer.Status) {
			c.Zones, c.ZoneReasons = make([]rebalancer.ZoneStatus, 2), []string{"10 shards would stop without zone x"}
		}, "", ""},
		{"three zones", func(_ *status.Input, c *rebalancer.Status) {
			c.Zones, c.ZoneReasons = make([]rebalancer.ZoneStatus, 3), []string{"10 shards would stop without zone x"}
		}, "", "the cluster cannot lose a zone"},
		{"a node is gone", func(in *status.Input, c *rebalancer.Status) {
			c.Nodes[2].State, c.Stands, in.Reports = "gone", []string{"any reason"}, in.Reports[:2]
		}, "", "c is gone; the cluster cannot lose a node"},
		{"a node is silent", func(in *status.Input, c *rebalancer.Status) {
			c.Nodes[2].Silent, c.Led, in.Reports = true, 7, in.Reports[:2]
		}, "", "3 of 10 shards have no leader that answered; c does not answer"},
		{"a node of an earlier release", func(in *status.Input, c *rebalancer.Status) {
			c.Upgrade, c.Closed, in.Reports = "not yet installed on c", make([]rebalancer.ClosedStatus, 2), in.Reports[:2]
		}, "", "an upgrade is not complete; 2 entities need a newer parley; c has not reported its warnings"},
		{"faults of nodes", func(_ *status.Input, c *rebalancer.Status) {
			c.Nodes[0].Degraded, c.Nodes[1].State, c.Nodes[2].Skewed = member.DiskFull, "draining", true
		}, "", "a is degraded: disk full; b is draining; the clock of c is off"},
		{"network, keys and indexes", func(_ *status.Input, c *rebalancer.Status) {
			c.Detours, c.Rotation = []rebalancer.DetourStatus{{Nodes: [2]string{"a", "b"}}}, &rebalancer.RotationStatus{}
			c.Consumers = []rebalancer.ConsumerStatus{{Node: "a"}, {Node: "b", Name: "list", Error: "full"}}
		}, "", "a and b do not reach each other directly; a rotation of the keys is not complete; the index list fails on b"},
		{"warnings", func(in *status.Input, _ *rebalancer.Status) {
			in.Reports[0].Warnings = map[string]string{"new": "it\r\n\x1bfails. Repair it"}
			in.Reports[1].Warnings = map[string]string{"new": strings.Repeat("ü", 121)}
			in.Reports[2].Warnings = in.Reports[0].Warnings
		}, "warning of new on a, c: it fails. Repair it\n", "it fails (new on a, c); " + strings.Repeat("ü", 120) + "... (new on b)"},
		{"a node that is cut off does not learn what is stored", func(in *status.Input, _ *rebalancer.Status) {
			in.LastBackup = now.Add(-time.Hour)
			in.Reports[0].Backup, in.Reports[1].Backup = continuous(time.Hour, true), continuous(2*time.Second, true)
		}, "moment is 2s old; the last full backup is from 2027-01-04T11:00:00Z", ""},
		{"a restart does not hide the age", func(in *status.Input, _ *rebalancer.Status) {
			in.LastBackup = now.Add(-time.Hour)
			in.Reports[0].Backup, in.Reports[1].Backup = continuous(time.Second, false), continuous(63*time.Second, true)
		}, "moment is 1m3s old", "the continuous backup is at least 1m3s behind"},
		{"nothing was stored since the start", func(in *status.Input, _ *rebalancer.Status) {
			in.LastBackup = now.Add(-time.Hour)
			in.Reports[0].Backup, in.Reports[1].Backup = continuous(time.Second, false), continuous(2*time.Minute, false)
		}, "moment is 1h0m0s old", "the continuous backup is at least 2m0s behind"},
		{"a pause stops backups", func(in *status.Input, _ *rebalancer.Status) {
			in.Reports[0].Backup, in.Reports[0].Paused = continuous(time.Hour, false), true
			in.Reports[0].Warnings = map[string]string{"pause": "this centre was restored"}
		}, "", "this centre was restored (pause on a)"},
		{"no scheduled backup", func(in *status.Input, _ *rebalancer.Status) {
			in.Reports[0].Backup.Interval = time.Hour
		}, "", "the schedule has made no backup yet"},
		{"an old scheduled backup", func(in *status.Input, _ *rebalancer.Status) {
			in.Reports[0].Backup.Interval, in.LastBackup = time.Hour, now.Add(-3*time.Hour)
		}, "", "the last full backup is 3h0m0s old"},
		{"unknown backups", func(in *status.Input, _ *rebalancer.Status) {
			in.Reports[0].Backup.Interval, in.LastBackupKnown = time.Hour, false
		}, "backup: unknown, because the shard", "the shard that lists the backups does not answer"},
		{"e-mail waits on two nodes", func(in *status.Input, _ *rebalancer.Status) {
			mail, hook := id.Ref{Kind: id.Mail, ID: id.ID{1}}, id.Ref{Kind: id.Webhook, ID: id.ID{2}}
			in.Reports[0].Unsent = []actors.Unsent{
				{Kind: "webhook", Target: hook, Count: 1, Since: now.Add(time.Second)},
				{Kind: "mail", Target: mail, Count: 100, Since: now.Add(-time.Minute)},
			}
			in.Reports[1].Unsent = []actors.Unsent{{Kind: "mail", Target: mail, Count: 15, Since: now.Add(-2 * time.Minute)}}
		}, "mail      115      2m0s    id  Shop mail\nwebhook   1        0s      id  Shop webhook\n", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			in := healthy()
			tt.change(&in, &in.Cluster)
			want := "\nneeds attention: " + tt.want + "\n"
			if tt.want == "" {
				want = "\nnothing needs attention\n"
			}
			got := text(t, status.Combine(in))
			if !strings.HasSuffix(got, want) || !strings.Contains(got, tt.line) {
				t.Errorf("the status is\n%s\nwant %q in it, and %q at its end", got, tt.line, want)
			}
		})
	}
}

func TestAnEarlierReleaseIsNotTakenForHealthy(t *testing.T) {
	got := text(t, healthy().Cluster)
	if !strings.HasSuffix(got, "does not say whether anything needs attention\n") || strings.Contains(got, "backup") {
		t.Errorf("the status is\n%s", got)
	}
}
