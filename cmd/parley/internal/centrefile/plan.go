package centrefile

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// Options are those of a plan.
type Options struct {
	Prune  bool                // remove the objects that the files lack, in the sections that the files have
	Getenv func(string) string // returns an environment variable
	NewID  func() id.ID        // returns the id for a new object

	// WholeValues takes only a whole value for a variable, as ExportAll writes them. Texts of another centre then cannot name a variable.
	WholeValues bool
	// RedactedURLs accepts a URL whose password the files lack, also if the centre does not have it either.
	RedactedURLs bool
}

// Plan is the writes that make a centre equal to files.
type Plan struct {
	// Notes are what people should know beside the changes, as sentences.
	Notes []string

	api     API
	files   *Files
	options Options
	version uint64            // of the configuration that was compared
	names   map[string]string // by id
	changes []*change
	steps   []step
	gains   []string // of rights, as lines
}

// change is an object that is created, changed or removed.
type change struct {
	now, old *object // old is nil for a new object, and now for one that is deleted
	node     *node   // nil if the files do not have the object
	removal  bool
	secrets  bool // nothing differs, but the secrets are sent, because they cannot be compared

	written *object // what the centre has after the steps so far; nil = nothing
	done    bool
	effect  bool // a step changes something
}

func (c *change) object() *object {
	if c.now != nil {
		return c.now
	}
	return c.old
}

// Plan compares the files with a centre, and checks each change on a copy of the centre's configuration. It writes nothing.
//
// Errors: Faults, and those of the API.
func (f *Files) Plan(ctx context.Context, api API, o Options) (*Plan, error) {
	return f.plan(ctx, api, o, 0)
}

func (f *Files) plan(ctx context.Context, api API, o Options, atLeast uint64) (*Plan, error) {
	centre, err := read(ctx, api, atLeast)
	if err != nil {
		return nil, err
	}
	var faults Faults
	m := match(f, centre, o, &faults)
	p := &Plan{api: api, files: f, options: o, version: centre.version, names: centre.names()}
	for _, k := range kinds {
		if k.ordered {
			place(m.entries[k], centre.objects[k])
		}
		for _, e := range m.entries[k] {
			if !k.ofInbox {
				p.names[e.id] = e.label
			}
			p.compare(e, &faults)
		}
	}
	p.remove(m)
	if err := p.schedule(ctx, centre, &faults); err != nil {
		return nil, err
	}
	for _, c := range p.changes {
		if waiting, err := p.waiting(ctx, c); err != nil {
			return nil, err
		} else if waiting != "" {
			faults.add(p.position(c), "%s", waiting)
		}
	}
	if len(faults) > 0 {
		return nil, faults
	}
	p.changes = slices.DeleteFunc(p.changes, func(c *change) bool { return !c.effect || c.secrets })
	p.Notes = slices.Compact(slices.Sorted(slices.Values(append(p.Notes, m.notes...))))
	return p, nil
}

// Missing returns the entries of some sections that a centre lacks, such as `agent "ida"`. It ignores the faults of the files.
func (f *Files) Missing(ctx context.Context, api API, o Options, sections ...string) (all []string, _ error) {
	centre, err := read(ctx, api, 0)
	if err != nil {
		return nil, err
	}
	m := match(f, centre, o, &Faults{})
	for _, k := range kinds {
		for _, e := range m.entries[k] {
			if e.old == nil && slices.Contains(sections, k.section) {
				all = append(all, fmt.Sprintf("%s %q", k.noun, e.label))
			}
		}
	}
	return all, nil
}

// compare adds the change that an entry makes, if there is one.
func (p *Plan) compare(e *entry, faults *Faults) {
	c := &change{now: &e.object, old: e.old, written: e.old, node: e.node}
	var old values
	if e.old != nil {
		old = e.old.values
	}
	if !keepPasswords(e.values, old) && !p.options.RedactedURLs {
		faults.add(e.node.position, "an address has %s in place of its user name and password, and the centre does not have them: write them as ${USER}:${PASSWORD}@", redacted)
		e.faulty = true
	}
	sendsSecret := false
	eachSecret(e.values, old, "", func(v variable, _ string, stored bool) {
		switch {
		case v.value != "":
			sendsSecret = true
		case stored:
			p.Notes = append(p.Notes, fmt.Sprintf("%s is not set, so the centre keeps the secret that it has.", v.name))
		default:
			faults.add(v.position, "the environment variable %s is not set", v.name)
			e.faulty = true
		}
	})
	c.secrets = e.old != nil && same(e.values, old) && e.order == e.old.order
	if !e.faulty && (!c.secrets || sendsSecret) {
		p.changes = append(p.changes, c)
	}
}

// remove adds the changes for the objects of the centre that the files lack.
func (p *Plan) remove(m *matcher) {
	archived := map[any]bool{}
	for _, k := range kinds {
		kept := 0
		for _, o := range m.centre.objects[k] {
			c := &change{old: o, written: o, removal: true}
			switch {
			case m.entries[k] == nil || m.claimed[o] != nil || o.retired():
				continue
			case !m.prune:
				kept++
				continue
			case k.prunable():
				c.now = o.with(k.retire, true)
			case k.ofInbox:
				c.now = &object{kind: k, id: o.id, values: values{k.nameBy.name: o.id}}
			case k.delete == "":
				p.Notes = append(p.Notes, fmt.Sprintf("The %s is not in the files, but it stays: --prune does not remove %s.", p.title(o), k.section))
				continue
			}
			p.changes = append(p.changes, c)
		}
		if kept > 0 {
			p.Notes = append(p.Notes, fmt.Sprintf("The files lack %d of the centre's %s, which stay without --prune.", kept, k.section))
		}
	}
	changed := map[*object]*change{}
	for _, c := range p.changes {
		if changed[c.old] = c; c.archivesQueue() {
			archived[c.now.id] = true
		}
	}
	// Agents who are not in the files leave a queue that is archived.
	for _, a := range m.centre.objects[kindOf(id.Agent)] {
		queues, _ := a.values["queues"].([]any)
		rest := slices.DeleteFunc(slices.Clone(queues), func(member any) bool { return archived[member.(values)["queue"]] })
		switch {
		case m.claimed[a] != nil || len(rest) == len(queues):
		case changed[a] != nil:
			changed[a].now = changed[a].now.with("queues", rest)
		default:
			p.changes = append(p.changes, &change{now: a.with("queues", rest), old: a, written: a})
		}
	}
}

// with returns a copy of the object with another value of a field; nil removes the field.
func (o *object) with(field string, value any) *object {
	changed := *o
	changed.values = maps.Clone(o.values)
	changed.values[field] = value
	changed.values = o.kind.shape.clean(changed.values).(values)
	return &changed
}

func (c *change) archivesQueue() bool {
	return c.old != nil && c.old.kind.id == id.Queue && !c.old.retired() && c.now.retired()
}

// waiting returns why a change is refused that archives a queue in which customers wait, or "".
func (p *Plan) waiting(ctx context.Context, c *change) (string, error) {
	if !c.archivesQueue() {
		return "", nil
	}
	var ok protocol.ListOK
	switch err := p.api.call(ctx, "list", protocol.List{Queue: c.old.id, Unassigned: true}, &ok); {
	case err != nil:
		return "", fmt.Errorf("find the customers who wait in the %s: %w", p.title(c.old), err)
	case ok.Total > 0:
		return fmt.Sprintf("the %s cannot be removed while customers wait in it (%d now): answer or transfer them first", p.title(c.old), ok.Total), nil
	case ok.Partial:
		return fmt.Sprintf("the %s cannot be removed now: part of the cluster does not say whether customers wait in it", p.title(c.old)), nil
	}
	return "", nil
}

// position returns where a change is written. That of a removal is the file with the first entry of its kind.
func (p *Plan) position(c *change) position {
	if c.node != nil {
		return c.node.position
	}
	if all := p.files.sections[c.old.kind]; len(all) > 0 {
		return position{file: all[0].file}
	}
	return position{file: "--prune"}
}

// title returns the kind and the name of an object, such as: queue "Sales".
func (p *Plan) title(o *object) string {
	if o.kind.nameBy == nil {
		return o.kind.noun
	}
	return fmt.Sprintf("%s %q", o.kind.noun, p.names[o.id])
}

// Changes returns how many objects differ.
func (p *Plan) Changes() int { return len(p.changes) }

// EachNew calls visit with the section, the id and the name of each object that the plan creates.
func (p *Plan) EachNew(visit func(section, id, name string)) {
	for _, c := range p.changes {
		if c.old == nil {
			visit(c.now.kind.section, c.now.id, p.names[c.now.id])
		}
	}
}

// Writes returns how many commands Apply sends. Without changes, these send secrets.
func (p *Plan) Writes() int { return len(p.steps) }

// Print writes the changes, the gains of rights, the notes and a summary.
func (p *Plan) Print(out io.Writer) error {
	w := &writer{names: p.names}
	created, removed := 0, 0
	for _, c := range p.changes {
		switch o := c.object(); {
		case c.removal:
			removed++
			fmt.Fprintf(w, "- %s%s\n", p.title(o), map[bool]string{true: " (" + o.kind.retire + ")"}[o.kind.retire != ""])
		case c.old == nil:
			created++
			fmt.Fprintf(w, "+ %s\n", p.title(o))
			w.differences(o.kind.shape, o.with(o.kind.nameBy.name, nil).values, nil, "")
		default:
			fmt.Fprintf(w, "~ %s\n", p.title(o))
			w.differences(o.kind.shape, o.values, c.old.values, "")
			if o.order != c.old.order {
				w.WriteString("    moves to its place in the files\n")
			}
		}
	}
	for _, line := range slices.Concat(p.gains, p.Notes) {
		w.WriteString(line + "\n")
	}
	if len(p.changes) == 0 {
		w.WriteString("No changes.\n")
	} else {
		fmt.Fprintf(w, "%d to create, %d to change, %d to remove.\n", created, len(p.changes)-created-removed, removed)
	}
	_, err := io.WriteString(out, w.String())
	return err
}

// differences writes a line for each field that differs. old is nil for a new object.
func (w *writer) differences(s *shape, now, old values, prefix string) {
	for _, f := range s.fields {
		a, b := old[f.name], now[f.name]
		inner, isRecord := b.(values)
		oldInner, wasRecord := a.(values)
		switch {
		case same(b, a):
		case f.name == "tools":
			w.toolDifferences(f, b, a)
		case isRecord && wasRecord:
			w.differences(f, inner, oldInner, prefix+f.key+".")
		case old == nil:
			fmt.Fprintf(w, "    %s%s: %s\n", prefix, f.key, shorten(w.line(f, b, false), 0))
		default:
			from, to := w.orNone(f, a), w.orNone(f, b)
			common := 0
			for common < min(len(from), len(to)) && from[common] == to[common] {
				common++
			}
			fmt.Fprintf(w, "    %s%s: %s -> %s\n", prefix, f.key, shorten(from, common), shorten(to, common))
		}
	}
}

func (w *writer) orNone(s *shape, v any) string {
	switch {
	case v != nil:
		return w.line(s, v, false)
	case s.form == flag:
		return "false"
	}
	return "(not set)"
}

// shorten cuts a long value, such as a logo, to the part around a byte.
func shorten(text string, around int) string {
	const most, before = 200, 40
	if len(text) > most && around > before {
		text = "…" + text[around-before:]
	}
	if len(text) > most {
		text = text[:most] + "…"
	}
	return strings.ToValidUTF8(text, "")
}
