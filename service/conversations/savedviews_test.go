package conversations_test

import (
	"slices"
	"testing"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// Supervisors share views. Everybody has the shared ones and their own, and columns of their own.
func TestSavedViews(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent, boss := r.As(service.Agent), r.As(service.Supervisor)
		read := func(who *Client) protocol.ViewsOK {
			return Do[protocol.ViewsOK](who, "views", protocol.Empty{})
		}

		late := Do[protocol.OfView](boss, "put_view", protocol.PutView{Name: " Late ", Query: "status=open&by=-idle"}).View
		if got := read(agent); len(got.Views) != 0 || len(got.Columns) != 0 {
			t.Errorf("somebody else's view: %+v", got)
		}
		if a := agent.Call("put_view", protocol.PutView{Name: "All", Shared: true}); a.Code() != protocol.Forbidden {
			t.Errorf("an agent shares a view: %s", a.Body)
		}
		shared := Do[protocol.OfView](boss, "put_view", protocol.PutView{View: late, Name: "Late", Query: "by=-idle", Shared: true}).View
		Do[protocol.OfView](agent, "put_view", protocol.PutView{Name: "angry"})
		want := protocol.SavedView{View: shared, Name: "Late", Query: "by=-idle", Shared: true}
		if got := read(agent).Views; len(got) != 2 || got[0].Name != "angry" || !got[0].Editing || got[1] != want {
			t.Errorf("the agent has %+v", got)
		}
		want.Editing = true
		if got := read(boss).Views; !slices.Equal(got, []protocol.SavedView{want}) {
			t.Errorf("after it was shared: %+v", got)
		}
		if a := agent.Call("delete_view", protocol.OfView{View: shared}); a.Code() != protocol.Forbidden {
			t.Errorf("an agent deletes a shared view: %s", a.Body)
		}
		Do[protocol.Empty](boss, "delete_view", protocol.OfView{View: shared})

		Do[protocol.Empty](agent, "set_columns", protocol.SetColumns{Columns: []string{"idle", "name"}})
		if got := read(agent); len(got.Views) != 1 || !slices.Equal(got.Columns, []string{"idle", "name"}) {
			t.Errorf("%+v", got)
		}
		for _, columns := range [][]string{{"idle", "idle"}, {"phone"}, {"attribute.unknown"}, {""}} {
			if a := agent.Call("set_columns", protocol.SetColumns{Columns: columns}); a.Code() != protocol.Invalid {
				t.Errorf("columns %q: %s", columns, a.Body)
			}
		}
	})
}
