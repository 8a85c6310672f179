package service

// Table has the commands of a gateway. The package commands assembles it.
type Table struct {
	All    []*Command // in the order of the reference pages
	byName map[string]*Command
	ofBots []string // the names of the commands that bots may use
}

// NewTable returns a table with these rows.
func NewTable(all []*Command) *Table {
	t := &Table{All: all, byName: map[string]*Command{}}
	for _, c := range all {
		t.byName[c.Name], c.table = c, t
		if c.Bots {
			t.ofBots = append(t.ofBots, c.Name)
		}
	}
	return t
}

// Find returns a command by its name; nil when there is none.
func (t *Table) Find(name string) *Command { return t.byName[name] }
