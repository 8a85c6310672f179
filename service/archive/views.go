package archive

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"net/url"
	"slices"

	"parley/engine/answers"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// viewsSince is the cluster version from which the cluster itself may read and write views.
const viewsSince = 5

// viewReferences are the filters of a view that name an object.
var viewReferences = map[string]id.Kind{"queue": id.Queue, "owner": id.Agent, "team": id.Team, "label": id.Label}

// replaceReferences turns the ids in the query of a view into names, or back.
func replaceReferences(text string, replace func(id.Kind, string) string) string {
	query, err := url.ParseQuery(text)
	if err != nil {
		return text // no view can have it
	}
	for filter, k := range viewReferences {
		for i, value := range query[filter] {
			query[filter][i] = replace(k, value)
		}
	}
	return query.Encode()
}

// viewsOf returns the views of an agent, or the shared ones for zero.
func viewsOf(ctx context.Context, x *service.Exec, agent id.ID) ([]*ans.View, *protocol.Error) {
	reply, err := x.AskAsSystem(ctx, answers.Own(agent), id.ID{}, &ans.Command{Body: &ans.Command_ReadViews{ReadViews: &ans.ReadViews{}}})
	r, _ := reply.(*ans.Reply)
	return r.GetViews(), err
}

func exportViews(ctx context.Context, x *service.Exec, b *protocol.ExportPage) (*protocol.ExportViewsOK, *protocol.Error) {
	var r service.Reader
	after, config := r.OptionalID(id.Agent, "after", b.After), x.Backend.Config()
	if r.Err != nil {
		return nil, r.Err
	}
	owners := slices.SortedFunc(maps.Keys(config.Agents), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
	owners = slices.DeleteFunc(append([]id.ID{{}}, owners...), func(a id.ID) bool { return bytes.Compare(a[:], after) <= 0 })
	ok := &protocol.ExportViewsOK{Views: []protocol.ArchivedView{}}
	if len(owners) > exportedEntities {
		owners, ok.Next = owners[:exportedEntities], id.Format(id.Agent, owners[exportedEntities-1])
	}
	for _, owner := range owners {
		views, err := viewsOf(ctx, x, owner)
		if err != nil {
			return nil, err
		}
		for _, v := range views {
			query := replaceReferences(v.Query, func(k id.Kind, value string) string {
				i, _ := id.Parse(k, value) // any other value stays
				return cmp.Or(config.Queue(i).GetName(), config.Agent(i).GetLogin(), config.Teams[i].GetName(), config.Labels[i].GetName(), value)
			})
			ok.Views = append(ok.Views, protocol.ArchivedView{Name: v.Name, Query: query, Agent: config.Agent(owner).GetLogin()})
		}
	}
	return ok, nil
}

func (svc *Service) importViews(ctx context.Context, x *service.Exec, b *protocol.ImportViews) (*protocol.ImportOK, *protocol.Error) {
	return svc.importEach(x, "views", len(b.Views), b.Version, func(i int, names *wire.ArchiveNames, result *protocol.ImportResult) *protocol.Error {
		var unknown *protocol.Error
		find := func(k id.Kind, name string) id.ID {
			found := names.Find(k, name)
			if found.IsZero() && name != "" {
				unknown = protocol.NewError(protocol.Invalid).Say("unknown %s %.60q", k, name)
			}
			return found
		}
		from := b.Views[i]
		owner := find(id.Agent, from.Agent)
		v := &ans.View{Name: from.Name, Query: replaceReferences(from.Query, func(k id.Kind, name string) string { return id.Format(k, find(k, name)) })}
		if result.Outcome = protocol.ImportCreated; unknown != nil && b.Check { // the import would create what it names first
			return nil
		} else if unknown != nil {
			return unknown
		}
		present, err := viewsOf(ctx, x, owner)
		if at := slices.IndexFunc(present, func(p *ans.View) bool { return p.Name == v.Name }); at >= 0 {
			result.Outcome = protocol.ImportUnchanged
			if replaceReferences(present[at].Query, func(_ id.Kind, value string) string { return value }) != v.Query {
				result.Problems = []string{"it is left out, because another view has that name"}
			}
		} else if err == nil && !b.Check {
			_, err = x.AskAsSystem(ctx, answers.Own(owner), id.ID{}, &ans.Command{Body: &ans.Command_PutView{PutView: v}})
		}
		return err
	})
}
