package conversations

import (
	"context"
	"slices"
	"strings"

	"parley/engine/answers"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/gateway/protocol"
	"parley/service"
)

func readSavedViews(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.ViewsOK, *protocol.Error) {
	ok := &protocol.ViewsOK{Views: []protocol.SavedView{}, Columns: []string{}}
	leads := x.Caller.Can(service.QueueManage)
	replies, err := askOwnAndShared(ctx, x, &ans.Command{Body: &ans.Command_ReadViews{ReadViews: &ans.ReadViews{}}})
	for i, a := range replies {
		for _, v := range a.GetViews() {
			ok.Views = append(ok.Views, protocol.SavedView{View: viewID(v), Name: v.Name, Query: v.Query, Shared: i > 0, Editing: i == 0 || leads})
		}
		ok.Columns = append(ok.Columns, a.GetColumns()...)
	}
	slices.SortStableFunc(ok.Views, func(a, b protocol.SavedView) int {
		return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	return ok, err
}

func viewID(v *ans.View) string { return id.Format(id.View, id.FromBytes(v.GetId())) }

func putView(_ context.Context, x *service.Exec, b *protocol.PutView) (service.Plan, *protocol.Error) {
	var r service.Reader
	v := &ans.View{Name: strings.TrimSpace(b.Name), Query: b.Query}
	p := service.Plan{Target: answers.Own(x.Caller.ID), OK: func(reply event.Message) any {
		a, _ := reply.(*ans.Reply)
		return &protocol.OfView{View: viewID(slices.Concat(a.GetViews(), []*ans.View{nil})[0])}
	}}
	if b.Shared {
		p.Target = answers.Shared
	}
	if b.View != "" {
		old := r.ID(id.View, "view", b.View)
		if home := answers.Home(old, x.Caller.ID); home == p.Target {
			v.Id = old.Bytes()
		} else {
			p.Then = moved(x, home, viewRemoval(old))
		}
	}
	p.Body = &ans.Command{Body: &ans.Command_PutView{PutView: v}}
	return p, r.Err
}

func viewRemoval(view id.ID) *ans.Command {
	return &ans.Command{Body: &ans.Command_RemoveView{RemoveView: &ans.Remove{Id: view.Bytes()}}}
}

func deleteView(_ context.Context, x *service.Exec, b *protocol.OfView) (service.Plan, *protocol.Error) {
	var r service.Reader
	view := r.ID(id.View, "view", b.View)
	return service.Plan{Target: answers.Home(view, x.Caller.ID), Body: viewRemoval(view)}, r.Err
}

func setColumns(_ context.Context, x *service.Exec, b *protocol.SetColumns) (service.Plan, *protocol.Error) {
	var r service.Reader
	for i, c := range b.Columns {
		if !isColumn(x.Backend.Config(), c) || slices.Contains(b.Columns[:i], c) {
			r.Fail("columns")
		}
	}
	return service.Plan{Target: answers.Own(x.Caller.ID), Body: &ans.Command{Body: &ans.Command_SetColumns{SetColumns: &ans.SetColumns{Columns: b.Columns}}}}, r.Err
}

// needsForView requires queue.manage for a view that is shared, or is to be.
func needsForView(who *service.Caller, body any) *service.Permission {
	b, isPut := body.(*protocol.PutView)
	if !isPut {
		b = &protocol.PutView{View: body.(*protocol.OfView).View}
	}
	if view, err := id.Parse(id.View, b.View); b.Shared || err == nil && answers.Home(view, who.ID) == answers.Shared {
		return service.QueueManage
	}
	return nil
}

// isColumn reports whether the console can show a column.
func isColumn(config *centre.Config, name string) bool {
	if key, ok := strings.CutPrefix(name, "attribute."); ok {
		return config.Attribute(key) != nil
	}
	return columns[name] != 0 && name != "inbox" || name == "subject" || name == "due"
}
