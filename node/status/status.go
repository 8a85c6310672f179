// Package status combines what the rebalancer and each node report into the answer of parley cluster
// status, and decides what needs a person.
//
// A feature needs no code here. The warnings that it registers with ops.Checks.Note are problems.
package status

import (
	"cmp"
	"slices"
	"time"

	"parley/actors"
	"parley/cluster/rebalancer"
	"parley/engine/id"
)

// Status is the answer of GET /cluster. Nodes of earlier releases send only the embedded part.
type Status struct {
	rebalancer.Status

	Backup   Backup     `json:"backup"`
	Paused   bool       `json:"paused"`             // the centre was restored, and is not resumed yet
	Outgoing []Outgoing `json:"outgoing,omitempty"` // the oldest first

	Problems       []Problem `json:"problems,omitempty"`
	NeedsAttention *bool     `json:"needs_attention,omitempty"` // whether there are problems; nil: unknown
}

// Outgoing is what waits to be sent to one inbox's mail server, channel or webhook.
type Outgoing struct {
	Kind          string `json:"kind"` // mail, channel or webhook
	ID            string `json:"id"`
	Name          string `json:"name"`
	Waiting       int    `json:"waiting"`
	OldestSeconds int    `json:"oldest_seconds"`
}

// Report is what one node knows besides its shards. Nodes send it to each other.
type Report struct {
	Node     id.ID             `json:"node"`
	Warnings map[string]string `json:"warnings,omitempty"` // by the name of the note
	Paused   bool              `json:"paused,omitempty"`
	Unsent   []actors.Unsent   `json:"unsent,omitempty"`
	Backup   BackupReport      `json:"backup"`
}

// Input is everything that a Status is made from.
type Input struct {
	Cluster rebalancer.Status
	Reports []Report // of the nodes that have answered

	LastBackup      time.Time // of the newest full backup; zero: there is none
	LastBackupKnown bool      // false: the list of backups could not be read

	Describe func(target id.Ref) (id, name string) // of the target of an actors.Unsent
	Now      time.Time
}

// Combine returns the status.
func Combine(in Input) Status {
	s := Status{Status: in.Cluster, Backup: combineBackup(in)}
	s.Paused = slices.ContainsFunc(in.Reports, func(r Report) bool { return r.Paused })
	for _, u := range Unsent(in.Reports) {
		o := Outgoing{Kind: u.Kind, Waiting: u.Count, OldestSeconds: seconds(in.Now.Sub(u.Since))}
		o.ID, o.Name = in.Describe(u.Target)
		s.Outgoing = append(s.Outgoing, o)
	}
	s.Problems = clusterProblems(&s.Status)
	if why := s.Backup.problem(in.Now, s.Led == s.Shards); why != "" && !s.Paused { // a paused centre makes no backups
		s.Problems = append(s.Problems, Problem{Kind: kindBackup, Summary: why})
	}
	s.Problems = append(s.Problems, missingDestination(in)...)
	s.Problems = append(s.Problems, nodeProblems(&s.Status, in.Reports)...)
	s.NeedsAttention = new(len(s.Problems) > 0)
	return s
}

// Unsent adds up what waits on the nodes, by target. The oldest comes first.
func Unsent(reports []Report) (all []actors.Unsent) {
	position := map[id.Ref]int{}
	for _, r := range reports {
		for _, u := range r.Unsent {
			i, seen := position[u.Target]
			if !seen {
				position[u.Target] = len(all)
				all = append(all, u)
				continue
			}
			all[i].Count += u.Count
			if u.Since.Before(all[i].Since) {
				all[i].Since = u.Since
			}
		}
	}
	slices.SortFunc(all, func(a, b actors.Unsent) int {
		return cmp.Or(a.Since.Compare(b.Since), slices.Compare(a.Target.ID[:], b.Target.ID[:]))
	})
	return all
}

// seconds returns an age in whole seconds. Clocks differ, so it may have been negative.
func seconds(age time.Duration) int { return int(max(0, age) / time.Second) }

func duration(seconds int) time.Duration { return time.Duration(seconds) * time.Second }
