package centrefile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/spelling"
	"parley/internal/nearest"
)

// entry is an object in a file.
type entry struct {
	object
	node   *node
	label  string  // its name as the file has it
	old    *object // in the centre; nil = it is new
	faulty bool
}

// Files are parsed files.
type Files struct {
	sections map[*kind][]*node // the entries; a section that no file has is not in the map
	faults   Faults            // that do not keep the rest from being checked
}

// Parse reads files. A section can be spread over several files and documents.
//
// Errors: Faults, if a file is no YAML or all are empty.
func Parse(files ...File) (*Files, error) {
	var syntax Faults
	parsed := &Files{sections: map[*kind][]*node{}}
	for _, f := range files {
		for _, document := range parse(f, &syntax) {
			if document.form != record {
				syntax.add(document.position, "a file consists of sections, such as queues:")
			}
			for _, p := range document.pairs {
				parsed.add(p)
			}
		}
	}
	if len(syntax)+len(parsed.sections)+len(parsed.faults) == 0 {
		for _, f := range files {
			syntax.add(position{file: f.Name}, "the file has no section, such as queues:")
		}
	}
	if len(syntax) > 0 {
		return nil, syntax
	}
	return parsed, nil
}

func (f *Files) add(section pair) {
	i := slices.IndexFunc(kinds, func(k *kind) bool { return k.section == section.key })
	switch n := section.value; {
	case strings.HasPrefix(section.key, "x-"): // a place for anchors, as in Compose
	case i < 0:
		f.faults.add(section.position, "unknown section %.60q%s", section.key,
			cmp.Or(nearest.Suggestion(section.key, Sections()), "; the sections are "+strings.Join(Sections(), ", ")))
	case kinds[i].id == 0:
		f.sections[kinds[i]] = append(f.sections[kinds[i]], n)
	case n.form != list:
		f.faults.add(section.position, "%s is a list: begin each entry with a hyphen, or write [] for none", section.key)
	default:
		f.sections[kinds[i]] = append(f.sections[kinds[i]], n.items...)
	}
}

// matcher finds the objects of the centre that the entries of the files stand for, and reads the entries.
type matcher struct {
	decoder
	centre  *snapshot
	prune   bool
	newID   func() id.ID
	entries map[*kind][]*entry // has the kinds that the files have
	inFiles map[*kind]map[string]*entry
	present map[*kind]map[string][]*object // both by spelling.Login of the name
	claimed map[*object]*entry
}

func match(files *Files, centre *snapshot, o Options, faults *Faults) *matcher {
	m := &matcher{centre: centre, prune: o.Prune, newID: o.NewID, entries: map[*kind][]*entry{}, inFiles: map[*kind]map[string]*entry{},
		present: map[*kind]map[string][]*object{}, claimed: map[*object]*entry{}}
	m.decoder = decoder{getenv: o.Getenv, resolve: m.resolve, faults: faults, wholeValues: o.WholeValues}
	*faults = append(*faults, files.faults...)
	for _, k := range kinds {
		m.present[k], m.inFiles[k] = map[string][]*object{}, map[string]*entry{}
		for _, o := range centre.objects[k] {
			key := spelling.Login(o.name())
			m.present[k][key] = append(m.present[k][key], o)
		}
		if nodes, ok := files.sections[k]; ok {
			m.list(k, nodes)
			m.identify(k)
		}
	}
	for _, k := range kinds {
		for _, e := range m.entries[k] {
			m.read(e)
		}
	}
	return m
}

// list makes the entries of a kind. An entry without a name is kept, so that its other faults are found.
func (m *matcher) list(k *kind, nodes []*node) {
	m.entries[k] = []*entry{}
	for _, n := range nodes {
		if n.form != record {
			m.decode(k.shape, "an entry of "+k.section, n)
			continue
		}
		e := &entry{kind: k, node: n}
		if k.nameBy != nil && n.get(k.nameBy.key) != nil {
			e.label, _ = m.expand(k.nameBy, n.get(k.nameBy.key))
		}
		key := spelling.Login(e.label)
		if first := m.inFiles[k][key]; first != nil && k.nameBy == nil {
			m.faults.add(n.position, "the section %s is also at %s", k.section, first.node.position)
		} else if first != nil && key != "" {
			m.faults.add(n.position, "the %s %.60q is also at %s", k.noun, e.label, first.node.position)
		} else {
			m.inFiles[k][key], m.entries[k] = e, append(m.entries[k], e)
		}
	}
}

// identify gives the entries their ids. Renamed ones come first, because a new entry can have the name that one of them gives up.
func (m *matcher) identify(k *kind) {
	for _, e := range m.entries[k] {
		if from := e.node.get(renamedFrom); from != nil && k.nameBy != nil && !k.ofInbox {
			m.rename(e, from)
		}
	}
	for _, e := range m.entries[k] {
		name := e.label
		if k.ofInbox && name != "" {
			name = m.resolve(kindOf(id.Inbox), name, e.node.get(k.nameBy.key).position)
		}
		if old := m.find(k, name, e.node.position); e.old == nil && old != nil && m.claimed[old] == nil {
			e.old, m.claimed[old] = old, e
		}
		switch {
		case e.old != nil:
			e.id = e.old.id
		case k.ofInbox:
			e.id = name
		case k.id == id.Role && m.isNewFallbackRole(e):
			e.id = id.Format(id.Role, centre.FallbackRole)
		default:
			e.id = id.Format(k.id, m.newID())
		}
	}
}

// isNewFallbackRole recognises the role that another centre has created for people without a group. Its id gives it that meaning.
// A role that only has its name must not get the id, because people who lose a group would then get its rights.
func (m *matcher) isNewFallbackRole(e *entry) bool {
	is := func(key, value string) bool { return e.node.get(key) != nil && e.node.get(key).text == value }
	permissions := e.node.get("permissions")
	return e.label == centre.FallbackRoleName && is("base", "agent") && is("scope", centre.ScopeOwn) &&
		(permissions == nil || permissions.form == list && len(permissions.items) == 0) &&
		!slices.ContainsFunc(m.centre.objects[e.kind], func(o *object) bool { return o.id == id.Format(id.Role, centre.FallbackRole) })
}

// rename does nothing once the centre has the new name, so that the key can stay in the file.
func (m *matcher) rename(e *entry, from *node) {
	k, key := e.kind, spelling.Login(from.text)
	old, done, successor := m.find(k, from.text, from.position), m.find(k, e.label, e.node.position), m.inFiles[k][key]
	switch {
	case from.form != text || key == "":
		m.faults.add(from.position, "%s is the name that the %s had before", renamedFrom, k.noun)
	case successor != nil && successor != e && successor.node.get(renamedFrom) != nil:
		m.faults.add(from.position, "another %s is renamed to %.60q: apply one of the two changes first", k.noun, from.text)
	case old == nil, old == done, done != nil && successor != nil:
	case done != nil:
		m.faults.add(from.position, "%.60q cannot be renamed, because the centre already has the %s %.60q", from.text, k.noun, done.name())
	case m.claimed[old] != nil:
		m.faults.add(from.position, "%.60q is also renamed at %s", from.text, m.claimed[old].node.position)
	default:
		e.old, m.claimed[old] = old, e
	}
}

// find returns the object of the centre with a name, or nil.
func (m *matcher) find(k *kind, name string, at position) *object {
	all := m.present[k][spelling.Login(name)]
	if len(all) > 1 {
		m.faults.add(at, "more than one %s in the centre has the name %.60q: rename them in the settings", k.noun, name)
	}
	if len(all) == 0 {
		return nil
	}
	return all[0]
}

// removes reports whether an object of the centre is to be removed.
func (m *matcher) removes(o *object) bool {
	return m.prune && m.entries[o.kind] != nil && m.claimed[o] == nil && !o.retired()
}

// resolve finds a name in the files, or else in the centre.
func (m *matcher) resolve(k *kind, name string, at position) string {
	if e := m.inFiles[k][spelling.Login(name)]; e != nil {
		return e.id
	}
	switch o := m.find(k, name, at); {
	case o == nil:
		m.faults.add(at, "unknown %s %.60q%s", k.noun, name, m.suggest(k, name))
	case m.claimed[o] != nil:
		m.faults.add(at, "the %s %.60q is renamed to %.60q: use the new name", k.noun, name, m.claimed[o].label)
	case m.removes(o) && k.prunable():
		m.faults.add(at, "the %s %.60q is not in the files, so --prune would remove it", k.noun, name)
	default:
		return o.id
	}
	return ""
}

// maxSuggestions limits the searches for a similar name, each of which may compare thousands.
const maxSuggestions = 100

func (m *matcher) suggest(k *kind, name string) string {
	if len(*m.faults) > maxSuggestions {
		return ""
	}
	var known []string
	for _, e := range m.entries[k] {
		known = append(known, e.label)
	}
	for _, o := range m.centre.objects[k] {
		known = append(known, o.name())
	}
	return nearest.Suggestion(name, known)
}

func (m *matcher) read(e *entry) {
	var also []string
	if e.kind.nameBy != nil && !e.kind.ofInbox {
		also = []string{renamedFrom}
	}
	before := len(*m.faults)
	e.values = e.kind.shape.clean(m.record(e.kind.shape, e.node, also...)).(values)
	e.faulty = len(*m.faults) > before
	if e.old != nil {
		m.keepNotified(e)
		keepChanges(e.values, e.old.values)
		keepCheckedBy(e.values, e.old.values)
	}
	if m.wholeValues && e.kind.id == id.Inbox && e.values["origins"] != nil {
		m.dropUnusableSites(e)
	}
	if m.wholeValues && e.kind.put == "put_mail" {
		m.fillCheckedBy(e)
	}
	if e.old != nil && e.values["pool"] == nil && e.old.values["pool"] != nil { // a queue stays in its pool
		e.values["pool"] = e.old.values["pool"]
	}
}

// keepCheckedBy gives the parts of a mail account that lack the key checked_by the stored value, as put_mail does.
func keepCheckedBy(account, old values) {
	for _, name := range []string{"imap", "push"} {
		part, _ := account[name].(values)
		stored, _ := old[name].(values)
		host, _ := part["host"].(string)
		storedHost, _ := stored["host"].(string)
		sameServer := len(part) > 0 && strings.EqualFold(host, storedHost)
		if sameServer && part["checked_by"] == nil && stored["checked_by"] != nil {
			part["checked_by"] = stored["checked_by"]
		}
	}
}

// noChecker is the name of no mail server (RFC 6761), so a mailbox that has it as checked_by confirms no sender.
const noChecker = "checker.invalid"

// fillCheckedBy completes a mail account of an export for which nobody has decided who checks the senders. Earlier
// releases have stored such accounts, and put_mail refuses them. The account then receives all e-mail, and believes
// no sender.
func (m *matcher) fillCheckedBy(e *entry) {
	for _, name := range []string{"imap", "push"} {
		part, _ := e.values[name].(values)
		host, _ := part["host"].(string)
		if len(part) > 0 && part["checked_by"] == nil && centre.KnownChecker(host) == "" {
			part["checked_by"] = noChecker
			m.notes = append(m.notes, fmt.Sprintf("The mail account %q confirms no sender until you replace %s by the "+
				"server that checks senders.", e.label, noChecker))
		}
	}
}

// noSite is the address of no site (RFC 6761).
const noSite = "https://site.invalid"

// dropUnusableSites removes the allowed sites that match no page from an inbox of an export. Earlier releases have
// stored such entries, and put_inbox refuses them. An empty list would allow every site, so noSite takes its place.
func (m *matcher) dropUnusableSites(e *entry) {
	var usable []any
	for _, one := range e.values["origins"].([]any) {
		site, _ := one.(string)
		if centre.Site(site) == site {
			usable = append(usable, site)
			continue
		}
		m.notes = append(m.notes, fmt.Sprintf("The allowed site %q of the inbox %q matches no page, and is left out.",
			site, e.label))
	}
	if usable == nil {
		usable = []any{noSite}
	}
	e.values["origins"] = usable
}

// keepNotified reads notify: supervisors as the agent with that login, if that is whom the action notifies in the
// centre. Exports of release 0.4 have the same word for both.
func (m *matcher) keepNotified(e *entry) {
	actions, _ := e.values["actions"].([]any)
	old, _ := e.old.values["actions"].([]any)
	notifies := func(whom string) bool {
		return slices.ContainsFunc(old, func(action any) bool { return same(values{"do": "notify", "value": whom}, action) })
	}
	for i, one := range actions {
		action, _ := one.(values)
		word, _ := action["value"].(string)
		if action["do"] != "notify" || !isAudience(word) {
			continue
		}
		for _, agent := range m.present[kindOf(id.Agent)][word] {
			inPlace := i < len(old) && same(values{"do": "notify", "value": agent.id}, old[i])
			if inPlace || notifies(agent.id) && !notifies(word) {
				action["value"] = agent.id
			}
		}
	}
}
