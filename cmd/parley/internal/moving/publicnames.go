package moving

import (
	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
)

// names are what an agent or an inbox is called in the settings of an export.
type names struct {
	internal string
	public   *string // the alias or the public name; nil if there is none
}

// readNames keeps the names from settings that are skipped, for the agents and inboxes that the
// import creates. Customers would otherwise read logins and internal names in their history.
func (w *writer) readNames(yaml string) {
	files, err := centrefile.Parse(centrefile.File{Name: "settings", Content: []byte(yaml)})
	if err != nil {
		w.summary.problem("names and aliases are left out, because the settings cannot be read: %.200s", err)
		return
	}
	w.skipped = map[string]names{}
	keep := func(k id.Kind, section, key, publicKey string) {
		for _, texts := range files.Texts(section) {
			n := names{internal: texts["name"]}
			if public := texts[publicKey]; public != "" {
				n.public = &public
			}
			w.skipped[nameKey(k.Prefix(), texts[key])] = n
		}
	}
	keep(id.Agent, "agents", "login", "alias")
	keep(id.Inbox, "inboxes", "name", "public_name")
}

// namesOf returns the names that the skipped settings have for an object.
func (w *writer) namesOf(k id.Kind, name string) names { return w.skipped[nameKey(k.Prefix(), name)] }
