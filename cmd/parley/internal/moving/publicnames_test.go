package moving_test

import (
	"encoding/json"
	"testing"

	"parley/cmd/parley/internal/moving"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestSkippedSettingsStillGiveTheNamesThatCustomersRead(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		from, to := newRig(t), newOtherRig(t)
		chat := pastChat("kim", day)
		chat.Inbox, chat.Events[2].Agent, chat.Events[3].Author = "Lamps (old)", "i.berg", "i.berg"
		from.imports(history{chat})
		config := ask[protocol.ConfigOK](from, "config", protocol.Empty{})
		for _, a := range config.Agents {
			if a.Login == "i.berg" {
				a.Name, a.Alias = "Ida Berg", new("${Lucy}")
				ask[protocol.VersionOK](from, "put_agent", a)
			}
		}
		for _, i := range config.Inboxes {
			if i.Name == chat.Inbox {
				i.PublicName = new("007")
				ask[protocol.VersionOK](from, "put_inbox", i)
			}
		}
		export, _ := from.export()
		_, err := to.tryImport(export, moving.Options{SkipSettings: true})
		must(t, err)
		has(t, string(ask[json.RawMessage](to, "config", protocol.Empty{})), `"name":"Ida Berg"`, `"public_name":"007"`)
		customer := protocol.OfContact{Contact: to.rows()[0].Contact}
		data := string(ask[json.RawMessage](to, "export_contact", customer))
		has(t, data, `"${Lucy}"`)
		lacks(t, data, "i.berg", "Ida", chat.Inbox)
	})
}

func TestSkippedSettingsNeedNotBeValid(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		export := recordList{{Settings: "agents: ["}, {Label: "Refund"}}
		out, err := newRig(t).tryImport(export, moving.Options{SkipSettings: true})
		must(t, err)
		has(t, out, "names and aliases are left out", "labels: 1 created")
	})
}
