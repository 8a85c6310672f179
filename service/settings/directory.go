package settings

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

const (
	maxColleagues = 50  // in short_config of a large centre
	fewAgents     = 100 // if more have changed, sorting all is cheaper than inserting them
	maxMentions   = 100 // that are looked up in a text
)

// directory is one version of the configuration, prepared for the requests of consoles.
type directory struct {
	config  *centre.Config
	shared  protocol.ConsoleConfig   // with agents only in a small centre
	parts   func() configParts       // of shared; made for the first request that needs an etag
	agents  []*listedAgent           // by name
	members map[string][]int         // by queue, the indexes of its first active members in agents
	rows    func() []searchableAgent // made when the settings first ask for a page
	skills  func() map[string]int    // the number of agents by skill; made when it is first needed
}

type listedAgent struct {
	protocol.Colleague
	id    id.ID
	words string // the name as it is searched, after a space
}

// directories keeps the directory of the newest configuration. It is made by the first request after a change, for which the others wait.
type directories struct {
	mu     sync.Mutex
	newest *directory
}

func (all *directories) of(c *centre.Config) *directory {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.newest == nil || all.newest.config != c {
		d := &directory{config: c, shared: wire.ConsoleConfig(c), agents: listAgents(c, all.newest)}
		d.rows = sync.OnceValue(func() []searchableAgent { return agentRows(c) })
		d.skills = sync.OnceValue(func() map[string]int { return skillCounts(c, d.shared.Skills) })
		d.index()
		all.newest = d
	}
	return all.newest
}

// listAgents returns the agents by name. It takes those who have not changed from an earlier directory, which may be nil.
func listAgents(c *centre.Config, earlier *directory) (agents []*listedAgent) {
	listed := func(a id.ID) *listedAgent {
		return &listedAgent{wire.Colleague(c.Agents[a], c), a, " " + spelling.Search(c.Agents[a].Name)}
	}
	byName := func(a, b *listedAgent) int { return cmp.Or(cmp.Compare(a.words, b.words), cmp.Compare(a.ID, b.ID)) }
	if earlier != nil {
		if d := centre.Diff(earlier.config, c); !d.Settings && !d.Roles && len(d.Teams) == 0 && len(d.Agents) <= fewAgents {
			agents = slices.DeleteFunc(slices.Clone(earlier.agents), func(a *listedAgent) bool { return slices.Contains(d.Agents, a.id) })
			for _, a := range d.Agents {
				if c.Agents[a] != nil {
					changed := listed(a)
					at, _ := slices.BinarySearchFunc(agents, changed, byName)
					agents = slices.Insert(agents, at, changed)
				}
			}
			return agents
		}
	}
	for a := range c.Agents {
		agents = append(agents, listed(a))
	}
	slices.SortFunc(agents, byName)
	return agents
}

func (d *directory) index() {
	if d.shared.MoreAgents = d.config.IsLarge(); !d.shared.MoreAgents {
		d.shared.Agents, _ = d.find(0, len(d.agents), func(*listedAgent) bool { return true })
	}
	d.parts, d.members = sync.OnceValue(func() configParts { return sharedParts(d.shared) }), map[string][]int{}
	for i, a := range d.agents {
		for _, q := range a.Queues {
			if !a.Deactivated && len(d.members[q]) <= maxColleagues {
				d.members[q] = append(d.members[q], i)
			}
		}
	}
}

// find returns the first agents from an index on that match.
func (d *directory) find(from, limit int, matches func(*listedAgent) bool) (found []protocol.Colleague, more bool) {
	found = []protocol.Colleague{}
	for i := from; i < len(d.agents); i++ {
		if !matches(d.agents[i]) {
			continue
		}
		if len(found) == limit {
			return found, true
		}
		found = append(found, d.agents[i].Colleague)
	}
	return found, false
}

// emptyConfig has no nil slices, with which an answer would be encoded twice.
var emptyConfig = protocol.ConsoleConfig{
	Centre: protocol.Centre{Queues: []protocol.Named{}, Agents: []protocol.Person{}, BreakReasons: []protocol.Named{}},
	Agents: []protocol.Colleague{}, Labels: []protocol.Label{}, Attributes: []protocol.Attribute{}, Skills: []string{}, Required: map[string][]string{},
}

func (svc *Service) shortConfig(_ context.Context, x *service.Exec, b *protocol.ShortConfig) (*protocol.ShortConfigOK, *protocol.Error) {
	if len(b.ETag) > maxETagChars || b.ETag != "" && b.Part != "" {
		return nil, service.Invalid("etag")
	}
	d := svc.directories.of(x.Backend.Config())
	config := d.shared
	switch b.Part {
	case "":
	case "shared":
		if config.MoreAgents {
			config.Agents = []protocol.Colleague{}
		}
		return &protocol.ShortConfigOK{Config: &config}, nil
	case "own":
		config = emptyConfig
		config.MoreAgents = d.shared.MoreAgents
	default:
		return nil, service.Invalid("part")
	}
	if config.MoreAgents {
		config.Agents = d.colleaguesOf(x.Caller.ID)
	}
	config.SupervisedTeams = wire.SupervisedTeams(d.config, x.Caller.ID)
	if b.Part == "own" {
		return &protocol.ShortConfigOK{Config: &config}, nil
	}
	ok := &protocol.ShortConfigOK{}
	if ok.ETag, ok.Changes = d.parts().compare(config, b.ETag); b.ETag == "" {
		ok.Config, ok.Changes = &config, nil
	}
	return ok, nil
}

// colleaguesOf returns an agent and the first of those who serve one of the same queues. A program has none.
func (d *directory) colleaguesOf(agent id.ID) []protocol.Colleague {
	a := d.config.Agent(agent)
	if a == nil {
		return []protocol.Colleague{}
	}
	self := wire.Colleague(a, d.config)
	var members []int
	for _, q := range self.Queues {
		members = append(members, d.members[q]...)
	}
	slices.Sort(members)
	found := make([]protocol.Colleague, 0, min(len(members), maxColleagues)+1)
	for _, i := range slices.Compact(members) {
		if len(found) < maxColleagues && d.agents[i].ID != self.ID {
			found = append(found, d.agents[i].Colleague)
		}
	}
	return append(found, self)
}

func (a *listedAgent) servesOneOf(queues map[string]bool) bool {
	return slices.ContainsFunc(a.Queues, func(q string) bool { return queues[q] })
}

func (svc *Service) findAgents(_ context.Context, x *service.Exec, b *protocol.Agents) (*protocol.AgentsOK, *protocol.Error) {
	var r service.Reader
	limit, word := r.PageLimit(b.Limit), " "+spelling.Search(r.LimitText("text", b.Text, service.MaxNameSearched))
	r.IDs(id.Queue, "queues", b.Queues)
	r.AgentIDs("ids", b.IDs)
	d, from := svc.directories.of(x.Backend.Config()), 0
	r.Team(b.Team, d.config)
	if b.After != "" {
		if from = 1 + slices.IndexFunc(d.agents, func(a *listedAgent) bool { return a.ID == b.After }); from == 0 {
			r.Fail("after")
		}
	}
	if r.Err != nil {
		return nil, r.Err
	}
	ids, queues, mentions := setOf(b.IDs), setOf(b.Queues), d.mentionedIn(b.MentionedIn)
	found, more := d.find(from, limit, func(a *listedAgent) bool {
		return (b.Deactivated || !a.Deactivated) && strings.Contains(a.words, word) && (len(ids) == 0 || ids[a.ID]) && (len(queues) == 0 || a.servesOneOf(queues)) &&
			(b.Team == "" || slices.Contains(a.Teams, b.Team)) && (!b.Supervisors || a.Role != service.Agent.String()) && (!b.CanReply || !a.CannotReply) &&
			(b.MentionedIn == "" || mentions[a.ID])
	})
	return &protocol.AgentsOK{Agents: found, More: more}, nil
}

// firstWord matches the first word of a name, as web/console/conversation/mentions.ts does.
var firstWord = regexp.MustCompile(`^[\pL\pM\d_-]+(?:['’.][\pL\pM\d_-]+)*`)

// mentionedIn returns the ids of the agents whose names follow an @ in a text. For an @ without a whole name, it returns
// up to two active agents with that first name, which tells the caller whether the first name is unique.
func (d *directory) mentionedIn(text string) map[string]bool {
	ids := map[string]bool{}
	for _, rest := range afterEachAt(text) {
		word := spelling.Search(firstWord.FindString(rest))
		var named, namesakes []string
		hasWholeName := false
		for _, a := range d.agents {
			name := a.words[1:]
			mayBeMeant := word != "" && !a.Deactivated && strings.HasPrefix(name, word) && firstWord.FindString(name) == word
			switch {
			case strings.HasPrefix(rest, a.Name):
				named = append(named, a.ID)
				hasWholeName = hasWholeName || mayBeMeant
			case mayBeMeant && len(namesakes) < 2:
				namesakes = append(namesakes, a.ID)
			}
		}
		if !hasWholeName {
			named = append(named, namesakes...)
		}
		maps.Copy(ids, setOf(named))
	}
	return ids
}

// afterEachAt returns the rest of the text after each @.
func afterEachAt(text string) (rests []string) {
	for _, rest, found := strings.Cut(text, "@"); found && len(rests) < maxMentions; _, rest, found = strings.Cut(rest, "@") {
		rests = append(rests, rest)
	}
	return rests
}

func setOf(list []string) map[string]bool {
	set := map[string]bool{}
	for _, s := range list {
		set[s] = true
	}
	return set
}
