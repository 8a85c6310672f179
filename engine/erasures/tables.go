package erasures

import (
	"bytes"
	"slices"
	"strings"

	"parley/engine/entity"
	"parley/engine/msg/era"
)

// TablesSince is the cluster version from which the register has the destinations of tables.
const TablesSince = 6

// Bounds of the destinations of tables, which are all in the head row. Of more, the one that was written longest ago is forgotten.
const (
	maxTables     = 100
	MaxTablesPath = 400 // bytes
)

// TablesCopy is a destination that had tables before an erasure.
type TablesCopy struct {
	Path   string
	Erased bool // a run that began after the erasure is complete
}

// sameDestination matches by id too, because each host has its own path for a shared folder.
// The same id in a bucket, or in another folder of the same host, is that of a copy.
// Once a copy is known, the id does not tell which of them is meant.
func sameDestination(known []*era.Tables, t *era.Tables) func(*era.Tables) bool {
	withID := slices.DeleteFunc(slices.Clone(known), func(other *era.Tables) bool {
		return len(t.Id) == 0 || !bytes.Equal(other.Id, t.Id)
	})
	isShared := len(withID) == 1 && areFoldersOfTwoHosts(t.Path, withID[0].Path)
	return func(other *era.Tables) bool {
		return other.Path == t.Path || isShared && other == withID[0]
	}
}

// areFoldersOfTwoHosts takes paths of the form HOST:FOLDER or s3://BUCKET/PREFIX.
func areFoldersOfTwoHosts(a, b string) bool {
	const bucket = "s3://"
	hostA, _, _ := strings.Cut(a, ":")
	hostB, _, _ := strings.Cut(b, ":")
	return hostA != hostB && !strings.HasPrefix(a, bucket) && !strings.HasPrefix(b, bucket)
}

func (s *State) tablesWritten(t *era.Tables, env *entity.Env) (entity.Outcome, error) {
	switch {
	case env.ClusterVersion < TablesSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case t.Path == "" || len(t.Path) > MaxTablesPath:
		return entity.Outcome{}, entity.Invalid("path")
	}
	now := env.Now.UnixMilli()
	next := &era.Tables{Id: t.Id, Path: t.Path, FirstAt: now, AsOf: max(0, min(t.AsOf, now))}
	isSame := sameDestination(s.head.Tables, t)
	for _, known := range s.head.Tables {
		if isSame(known) {
			next.FirstAt, next.AsOf = min(next.FirstAt, known.FirstAt), max(next.AsOf, known.AsOf)
		}
	}
	return wrote(&era.Event{Body: &era.Event_TablesWritten{TablesWritten: next}}), nil
}

func (s *State) tablesRemoved(t *era.Tables) (entity.Outcome, error) {
	if !slices.ContainsFunc(s.head.Tables, sameDestination(s.head.Tables, t)) {
		return entity.Outcome{}, entity.ErrUnknownEntity
	}
	return wrote(&era.Event{Body: &era.Event_TablesRemoved{TablesRemoved: t}}), nil
}

func withTables(all []*era.Tables, t *era.Tables) []*era.Tables {
	all = append(slices.DeleteFunc(all, sameDestination(all, t)), t)
	return all[max(0, len(all)-maxTables):]
}

// tablesCopies returns the destinations that were begun before data was gone from the centre at a time.
func tablesCopies(h *era.Head, gone int64) (all []TablesCopy) {
	for _, t := range h.GetTables() {
		if t.FirstAt <= gone {
			all = append(all, TablesCopy{Path: t.Path, Erased: t.AsOf > gone})
		}
	}
	return all
}
