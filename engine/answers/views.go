package answers

import (
	"bytes"
	"cmp"
	"maps"
	"net/url"
	"slices"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/engine/spelling"
)

// Bounds of the views of one entity.
const (
	MaxViews     = 200
	maxViewName  = 100   // code points
	maxViewQuery = 2_000 // bytes
	maxColumns   = 20
)

// decideView handles the commands about views and columns. A view shows only conversations that its reader may read, so everybody may
// know the shared ones. Supervisors change them. The cluster itself exports and imports all views.
func (s *State) decideView(cmd *ans.Command, by event.Author, env *entity.Env) (entity.Outcome, error) {
	if by != event.System && !s.sees(by, env) {
		return entity.Outcome{}, entity.ErrForbidden
	}
	if _, reads := cmd.Body.(*ans.Command_ReadViews); reads {
		return entity.Outcome{Reply: &ans.Reply{Views: s.viewsByName(), Columns: s.columns}}, nil
	}
	switch {
	case env.Self == Shared && by != event.System && !env.Config.Agent(by.ID).Leads():
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	}
	switch c := cmd.Body.(type) {
	case *ans.Command_PutView:
		return s.putView(proto.CloneOf(c.PutView), env)
	case *ans.Command_RemoveView:
		if s.views[id.FromBytes(c.RemoveView.Id)] == nil {
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
		return changes(&ans.Event{Body: &ans.Event_ViewRemoved{ViewRemoved: c.RemoveView}}, nil), nil
	case *ans.Command_SetColumns:
		if env.Self == Shared || len(c.SetColumns.Columns) > maxColumns {
			return entity.Outcome{}, entity.Invalid("columns")
		}
		if slices.Equal(c.SetColumns.Columns, s.columns) {
			return entity.Outcome{}, nil
		}
		return changes(&ans.Event{Body: &ans.Event_ColumnsSet{ColumnsSet: c.SetColumns}}, nil), nil
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

func changes(e *ans.Event, reply event.Message) entity.Outcome {
	return entity.Outcome{Events: []entity.New{{Body: e}}, Reply: reply}
}

func (s *State) putView(v *ans.View, env *entity.Env) (entity.Outcome, error) {
	_, err := url.ParseQuery(v.Query)
	old := s.views[id.FromBytes(v.Id)]
	switch {
	case !utf8.ValidString(v.Name), spelling.Blank(v.Name), utf8.RuneCountInString(v.Name) > maxViewName:
		return entity.Outcome{}, entity.Invalid("name")
	case err != nil, !utf8.ValidString(v.Query), len(v.Query) > maxViewQuery:
		return entity.Outcome{}, entity.Invalid("query")
	case len(v.Id) > 0 && old == nil:
		return entity.Outcome{}, entity.ErrUnknownEntity
	case old == nil && len(s.views) >= MaxViews:
		return entity.Outcome{}, ErrTooManyViews
	case old == nil:
		v.Id = newID(env).Bytes()
	}
	reply := &ans.Reply{Views: []*ans.View{v}}
	if proto.Equal(old, v) {
		return entity.Outcome{Reply: reply}, nil
	}
	return changes(&ans.Event{Body: &ans.Event_ViewPut{ViewPut: v}}, reply), nil
}

func (s *State) viewsByName() []*ans.View {
	return slices.SortedFunc(maps.Values(s.views), func(a, b *ans.View) int {
		return cmp.Or(cmp.Compare(spelling.Search(a.Name), spelling.Search(b.Name)), bytes.Compare(a.Id, b.Id))
	})
}

func (s *State) evolveView(body *ans.Event) {
	switch ev := body.Body.(type) {
	case *ans.Event_ViewPut:
		i := id.FromBytes(ev.ViewPut.Id)
		s.views[i] = ev.ViewPut
		s.Touch(rowView, i)
	case *ans.Event_ViewRemoved:
		i := id.FromBytes(ev.ViewRemoved.Id)
		delete(s.views, i)
		s.Touch(rowView, i)
	case *ans.Event_ColumnsSet:
		s.columns = ev.ColumnsSet.Columns
	}
}
