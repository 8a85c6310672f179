package gateway_test

import (
	"slices"
	"testing"

	"parley/gateway/protocol"
	"parley/service"
)

// Supervisors share views. Everybody has the shared ones and their own, and columns of their own.
func TestSavedViews(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		agent, boss := r.as(service.Agent), r.as(service.Supervisor)
		read := func(who string) protocol.ViewsOK {
			return must[protocol.ViewsOK](t, r.call(who, "views", protocol.Empty{}))
		}

		late := must[protocol.OfView](t, r.call(boss, "put_view", protocol.PutView{Name: " Late ", Query: "status=open&by=-idle"})).View
		if got := read(agent); len(got.Views) != 0 || len(got.Columns) != 0 {
			t.Errorf("somebody else's view: %+v", got)
		}
		if a := r.call(agent, "put_view", protocol.PutView{Name: "All", Shared: true}); a.code() != protocol.Forbidden {
			t.Errorf("an agent shares a view: %s", a.body)
		}
		shared := must[protocol.OfView](t, r.call(boss, "put_view", protocol.PutView{View: late, Name: "Late", Query: "by=-idle", Shared: true})).View
		must[protocol.OfView](t, r.call(agent, "put_view", protocol.PutView{Name: "angry"}))
		want := protocol.SavedView{View: shared, Name: "Late", Query: "by=-idle", Shared: true}
		if got := read(agent).Views; len(got) != 2 || got[0].Name != "angry" || !got[0].Editing || got[1] != want {
			t.Errorf("the agent has %+v", got)
		}
		want.Editing = true
		if got := read(boss).Views; !slices.Equal(got, []protocol.SavedView{want}) {
			t.Errorf("after it was shared: %+v", got)
		}
		if a := r.call(agent, "delete_view", protocol.OfView{View: shared}); a.code() != protocol.Forbidden {
			t.Errorf("an agent deletes a shared view: %s", a.body)
		}
		must[protocol.Empty](t, r.call(boss, "delete_view", protocol.OfView{View: shared}))

		must[protocol.Empty](t, r.call(agent, "set_columns", protocol.SetColumns{Columns: []string{"idle", "name"}}))
		if got := read(agent); len(got.Views) != 1 || !slices.Equal(got.Columns, []string{"idle", "name"}) {
			t.Errorf("%+v", got)
		}
		for _, columns := range [][]string{{"idle", "idle"}, {"phone"}, {""}} {
			if a := r.call(agent, "set_columns", protocol.SetColumns{Columns: columns}); a.code() != protocol.Invalid {
				t.Errorf("columns %q: %s", columns, a.body)
			}
		}
	})
}
