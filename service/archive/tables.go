package archive

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"maps"
	"slices"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/erasures"
	"parley/engine/facts"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/era"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
	"parley/service/wire"
)

// The names under which the audit log has exports of tables.
const (
	tablesFile         = "tables.json"
	personalTablesFile = "tables-with-personal-data.json"
)

// tablesCursorPurpose separates the signatures of these pages from those of other exports.
const tablesCursorPurpose = "tables cursor"

func exportTables(ctx context.Context, x *service.Exec, b *protocol.ExportTables) (*service.Download, *protocol.Error) {
	if x.Backend.Config().Paused() { // a copy would write back what its original has erased since the backup
		return nil, protocol.NewError(protocol.Forbidden).
			Say("The centre was restored from a backup, and writes no tables until an administrator ends the pause.")
	}
	file := tablesFile
	if b.Personal {
		file = personalTablesFile
	}
	if b.After == "" {
		if err := x.NoteExport(ctx, file); err != nil {
			return nil, err
		}
	}
	page, err := TablesPage(ctx, x, b)
	return &service.Download{Name: file, Data: page}, err
}

// TablesPage is the command export_tables without an entry in the audit log, for the schedule of a node.
func TablesPage(
	ctx context.Context, x *service.Exec, b *protocol.ExportTables,
) (*protocol.ExportTablesOK, *protocol.Error) {
	now := x.Now().UnixMilli()
	export, err := readTablesRequest(x, b, now)
	if err != nil {
		return nil, err
	}
	page, done := &protocol.ExportTablesOK{}, false
	if export.ConversationsDone {
		done, err = addStates(ctx, x, export, page)
	} else {
		err = addChanged(ctx, x, export, page)
	}
	if err != nil {
		return nil, err
	}
	if done || b.After == "" {
		config := x.Backend.Config()
		page.Centre = wire.TableCentre(config, export.Personal)
		page.Centre.ID = x.Backend.Derive("tables centre", nil).String()
		page.Centre.Zone, page.Centre.Now = zone.OrUTC(config.Settings.GetZone()).String(), now
	}
	switch {
	case page.Expired:
	case done:
		data, _ := export.Cursor.MarshalVT() // has no error
		page.Cursor = base64.RawURLEncoding.EncodeToString(data)
	default:
		data, _ := export.MarshalVT()
		page.Next = signCursor(x, tablesCursorPurpose, data)
	}
	return page, nil
}

func readTablesRequest(x *service.Exec, b *protocol.ExportTables, now int64) (*facts.Export, *protocol.Error) {
	export := &facts.Export{Cursor: &facts.Cursor{}}
	if b.After != "" {
		data, valid := verifyCursor(x, tablesCursorPurpose, b.After)
		if !valid || export.UnmarshalVT(data) != nil {
			return nil, service.Invalid("after")
		}
		return export, nil
	}
	data, err := base64.RawURLEncoding.DecodeString(b.Cursor)
	if err != nil || export.Cursor.UnmarshalVT(data) != nil {
		return nil, service.Invalid("cursor")
	}
	if b.StatesSince < 0 {
		return nil, service.Invalid("states_since")
	}
	export.Personal, export.StatesSince, export.StatesUntil = b.Personal, b.StatesSince, now
	return export, nil
}

// addChanged adds the next conversations to a page, and advances the export.
func addChanged(
	ctx context.Context, x *service.Exec, export *facts.Export, page *protocol.ExportTablesOK,
) *protocol.Error {
	found, partial := index.Facts.Ask(ctx, x.Backend, &facts.Query{After: export.Cursor.Positions})
	if partial {
		return service.Fault(actors.ErrBusy)
	}
	if found.Expired {
		page.Expired = true
		return nil
	}
	config := x.Backend.Config()
	past, err := x.PastThresholds(ctx, 0)
	if err != nil {
		return service.Fault(err)
	}
	thresholds := report.NewThresholds(config, past)
	for _, c := range found.Conversations {
		page.Conversations = append(page.Conversations, wire.TableConversation(c, config, thresholds, export.Personal))
	}
	export.Cursor.Positions, export.ConversationsDone = found.Ends, !found.More
	return nil
}

// maxAgentsPerPage is the number of agents whose states are asked for at first. A day of theirs usually fits.
const maxAgentsPerPage = 256

// nextAgentsPerPage returns how many agents to ask for after an answer with some agents and their states.
// A query with too many states is read in vain, so the number grows only while twice the states would fit well.
func nextAgentsPerPage(agents, states int) uint32 {
	if states < audit.MaxStates/3 {
		agents *= 2
	}
	return uint32(min(agents, maxAgentsPerPage))
}

// addStates adds the states of the next agents to a page, and advances the export. done reports that no agent is left.
func addStates(
	ctx context.Context, x *service.Exec, export *facts.Export, page *protocol.ExportTablesOK,
) (done bool, _ *protocol.Error) {
	agents := id.ListBytes(slices.Collect(maps.Keys(x.Backend.Config().Agents)))
	agents = slices.DeleteFunc(agents, func(a []byte) bool {
		return bytes.Compare(a, export.NextAgent) < 0 || id.FromBytes(a).OfLoadTest()
	})
	slices.SortFunc(agents, bytes.Compare)
	if len(agents) == 0 || export.StatesSince >= export.StatesUntil {
		return true, nil
	}
	q := &audit.StatesQuery{
		Agents: agents[:min(len(agents), int(cmp.Or(export.AgentsPerPage, maxAgentsPerPage)))],
		Since:  cmp.Or(export.NextAgentSince, export.StatesSince), Until: export.StatesUntil,
	}
	if export.NextAgentSince != 0 {
		q.Agents = agents[:1]
	}
	found, err := narrowedStates(ctx, x, q)
	if err != nil {
		return false, err
	}
	states := 0
	for _, a := range found {
		states += len(a.Within(q.Since))
		page.States = append(page.States, tableStates(a, q)...)
	}
	if export.NextAgentSince == 0 { // the rest of an agent's states says nothing about the next agent
		export.AgentsPerPage = nextAgentsPerPage(len(q.Agents), states)
	}
	switch {
	case q.Until < export.StatesUntil:
		export.NextAgent, export.NextAgentSince = agents[0], q.Until
	case len(q.Agents) < len(agents):
		export.NextAgent, export.NextAgentSince = agents[len(q.Agents)], 0
	default:
		return true, nil
	}
	return false, nil
}

// narrowedStates answers a query. While there are too many states, it takes agents out of q, and then ends q at an
// earlier state.
func narrowedStates(
	ctx context.Context, x *service.Exec, q *audit.StatesQuery,
) ([]*audit.AgentStates, *protocol.Error) {
	for {
		found, partial := index.States.Ask(ctx, x.Backend, q)
		var states []*audit.State
		for _, a := range found.Agents {
			states = append(states, a.Within(q.Since)...)
		}
		switch {
		case !partial:
			return found.Agents, nil
		case len(states) <= audit.MaxStates:
			return nil, service.Fault(actors.ErrBusy)
		case len(q.Agents) > 1:
			q.Agents = q.Agents[:max(1, len(q.Agents)/4)]
		default:
			q.Until = states[audit.MaxStates/2].At
		}
	}
}

func tableStates(a *audit.AgentStates, q *audit.StatesQuery) (rows []protocol.TableState) {
	states := a.Within(q.Since)
	for n, s := range states {
		until := q.Until
		if n+1 < len(states) {
			until = states[n+1].At
		}
		if s.Presence != agt.Presence_OFFLINE {
			state := wire.AgentState(s)
			rows = append(rows, protocol.TableState{
				Agent: id.Format(id.Agent, id.FromBytes(a.Agent)), State: state.State, Reason: state.Reason,
				From: s.At, Until: until,
			})
		}
	}
	return rows
}

// LockTables is the command lock_tables. Two runs that write the same file could lose each other's rows.
func LockTables(
	ctx context.Context, x *service.Exec, b *protocol.LockTables,
) (*protocol.LockTablesOK, *protocol.Error) {
	locked, err := takeLock(ctx, x, "tables", b.Run, b.Release)
	return &protocol.LockTablesOK{Locked: locked}, err
}

// RecordTables is the command record_tables.
func RecordTables(ctx context.Context, x *service.Exec, b *protocol.RecordTables) (*protocol.Empty, *protocol.Error) {
	var r service.Reader
	r.LimitText("id", b.ID, 100)
	switch {
	case r.Err != nil:
		return nil, r.Err
	case b.Path == "" || len(b.Path) > erasures.MaxTablesPath:
		return nil, service.Invalid("path")
	}
	tables := &era.Tables{Path: b.Path, AsOf: b.AsOf}
	if b.ID != "" {
		tables.Id = x.Backend.Derive("tables destination", []byte(b.ID)).Bytes()
	}
	command := &era.Command{Body: &era.Command_TablesWritten{TablesWritten: tables}}
	if b.Removed {
		command.Body = &era.Command_TablesRemoved{TablesRemoved: tables}
	}
	_, err := x.AskAsSystem(ctx, erasures.Register, id.ID{}, command)
	return &protocol.Empty{}, err
}
