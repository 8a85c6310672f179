package erasures

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/era"
)

// Bounds of the backups, which are all in the head row. Of more backups, the oldest is forgotten. Stored logs are counted by themselves.
const (
	maxBackups    = 400
	maxBackupText = 400 // bytes of name and path
)

// LogsSince is the cluster version from which the register has stored logs. An older node would take one for a backup.
const LogsSince = 5

// Decide handles a command of the cluster or its operator. The first erasure that is open begins the effect that completes all of them.
//
// Errors: entity.ErrForbidden, also for destroying a log that is being written, entity.ErrInvalid, entity.ErrClusterVersion, entity.ErrUnknownEntity for an unknown backup or destination.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake || in.Answered != nil {
		return entity.Outcome{}, nil
	}
	cmd, _ := in.Body.(*era.Command)
	switch {
	case in.By.IsStaff() || in.By.IsCustomer():
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	}
	switch c := cmd.GetBody().(type) {
	case *era.Command_Record:
		return s.record(c.Record)
	case *era.Command_Redacted:
		var out entity.Outcome
		for _, e := range c.Redacted.Erasures {
			if s.pending[Key(e)] != nil {
				out.Events = append(out.Events, entity.New{Body: &era.Event{Body: &era.Event_Redacted{Redacted: e}}})
			}
		}
		return out, nil
	case *era.Command_Checked:
		if p := progress(s.head.Progress, c.Checked); !proto.Equal(p, s.head.Progress) {
			return wrote(&era.Event{Body: &era.Event_Progressed{Progressed: p}}), nil
		}
		return entity.Outcome{}, nil
	case *era.Command_BackupMade:
		switch b, known := c.BackupMade, s.backup(c.BackupMade.Name); {
		case b.Name == "" || len(b.Name)+len(b.Path) > maxBackupText:
			return entity.Outcome{}, entity.Invalid("path")
		case b.Log && env.ClusterVersion < LogsSince:
			return entity.Outcome{}, entity.ErrClusterVersion
		case known != nil && (!known.Log || !b.Log || proto.Equal(known, b)):
			return entity.Outcome{}, nil
		}
		return wrote(&era.Event{Body: &era.Event_BackupMade{BackupMade: c.BackupMade}}), nil
	case *era.Command_BackupDestroyed:
		switch known := s.backup(c.BackupDestroyed.Name); {
		case known == nil:
			return entity.Outcome{}, entity.ErrUnknownEntity
		case known.Log && known.Until == 0:
			return entity.Outcome{}, entity.ErrForbidden
		}
		return wrote(&era.Event{Body: &era.Event_BackupDestroyed{BackupDestroyed: c.BackupDestroyed}}), nil
	case *era.Command_TablesWritten:
		return s.tablesWritten(c.TablesWritten, env)
	case *era.Command_TablesRemoved:
		return s.tablesRemoved(c.TablesRemoved)
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

// backup returns the backup or the stored log with the name, or nil.
func (s *State) backup(name string) *era.Backup {
	if i := slices.IndexFunc(s.head.Backups, named(name)); i >= 0 {
		return s.head.Backups[i]
	}
	return nil
}

func (s *State) record(e *era.Erasure) (entity.Outcome, error) {
	switch {
	case Target(e).ID.IsZero() || e.At <= 0:
		return entity.Outcome{}, entity.ErrInvalid
	case s.pending[Key(e)] != nil:
		return entity.Outcome{}, nil
	}
	out := wrote(&era.Event{Body: &era.Event_Recorded{Recorded: e}})
	if len(s.pending) == 0 && Purged(s.head) {
		out.Effects = []entity.Send{{Target: id.Ref{Kind: id.Receipt}, Body: &era.Complete{}}}
	}
	return out, nil
}

// Record returns the effect by which a conversation or a contact enters its erasure.
func Record(e *era.Erasure) entity.Send {
	return entity.Send{Target: Register, Subject: Target(e).ID, Body: &era.Command{Body: &era.Command_Record{Record: e}}}
}

func wrote(e event.Message) entity.Outcome { return entity.Outcome{Events: []entity.New{{Body: e}}} }
