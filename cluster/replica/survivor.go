package replica

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Distance between the highest ids and terms that this node knows and the new ones. The lost replicas may have changed the
// members and held elections without this node.
const (
	unseenReplicas = 1 << 10
	unseenTerms    = 1 << 20
)

// ErrNotAll is returned if a data folder does not contain all shards.
var ErrNotAll = errors.New("replica: shards are missing in the folder")

// ShardSurvey describes what a stopped store contains of one shard.
type ShardSurvey struct {
	Shard   uint16    `json:"shard"`
	Held    bool      `json:"held"`              // false: there is no replica in the store, and all other fields are zero
	Learner bool      `json:"learner,omitempty"` // it had no vote, and may be missing more entries than others
	Replica uint64    `json:"replica"`           // its own id in the group
	Term    uint64    `json:"term"`
	Last    uint64    `json:"last"`              // index of the last entry in the store
	Known   uint64    `json:"known"`             // index up to which entries are known to be committed; later ones may or may not have been acknowledged
	At      time.Time `json:"at,omitzero"`       // time of the last entry that contains one; zero: unknown
	Members []Member  `json:"members,omitempty"` // as known to this replica
	Files   int       `json:"files,omitempty"`   // number of attachments that are referenced but missing
}

// Survey describes the contents of a store whose host is stopped. It does not change the store.
func Survey(s *journal.Store) ([]ShardSurvey, error) {
	all := make([]ShardSurvey, 0, s.Shards())
	for shard := range s.Shards() {
		v, err := surveyShard(s, shard)
		if err != nil {
			return nil, fmt.Errorf("shard %d: %w", shard, err)
		}
		all = append(all, v)
	}
	return all, nil
}

func surveyShard(s *journal.Store, shard uint16) (ShardSurvey, error) {
	g := s.Group(shard)
	v := ShardSurvey{Shard: shard}
	if g.State != journal.Held {
		return v, nil
	}
	m, err := storedMembers(s, g)
	if err != nil {
		return v, err
	}
	v = ShardSurvey{
		Shard: shard, Held: true, Replica: g.Replica, Term: g.Hard.Term, Last: g.Last, Known: g.Hard.Commit, Members: m.list(),
		Learner: !slices.Contains(m.voters, g.Replica) && !slices.Contains(m.outgoing, g.Replica),
	}
	missing, err := s.MissingFiles(shard)
	if err != nil {
		return v, err
	}
	v.Files = len(missing)
	v.At, err = s.LastTime(shard)
	return v, err
}

// MakeOnlyMember makes this node the only member of every group after the other nodes were lost permanently. Each replica becomes
// a new one, in a later term, that is the only voter, and all entries in its log are committed. Everything that the other nodes
// have acknowledged without this node is lost. After a crash either all of the changes exist or none.
//
// mark is a random number that distinguishes nodes of the old cluster from those of the recovered one (journal.Lineage). rows are
// written in the same step, for shard 0's own entity. The host must be stopped. After the next start the groups run normally.
//
// Errors: ErrNotAll (nothing has changed), and those of journal.Store.Recover.
func MakeOnlyMember(s *journal.Store, mark uint64, rows ...journal.Row) error {
	was := s.Lineage()
	a := journal.Recovery{Lineage: journal.Lineage{Count: was.Count + 1, Mark: mark}, Rows: rows}
	var missing []string
	for shard := range s.Shards() {
		g := s.Group(shard)
		if g.State != journal.Held {
			missing = append(missing, fmt.Sprint(shard))
			continue
		}
		n, err := onlyMemberOf(s, shard, g)
		if err != nil {
			return fmt.Errorf("shard %d: %w", shard, err)
		}
		a.Groups = append(a.Groups, n)
	}
	if len(missing) > 0 {
		return fmt.Errorf("shards %s: %w", strings.Join(missing, ", "), ErrNotAll)
	}
	return s.Recover(a)
}

func onlyMemberOf(s *journal.Store, shard uint16, g journal.Group) (journal.RecoveredGroup, error) {
	m, err := storedMembers(s, g)
	if err != nil {
		return journal.RecoveredGroup{}, err
	}
	next := max(m.next, g.Replica+1) + unseenReplicas
	alone := members{voters: []uint64{next}, next: next + 1, nodes: map[uint64]id.ID{next: s.NodeID()}}
	return journal.RecoveredGroup{Shard: shard, Replica: next, Term: g.Hard.Term + unseenTerms, Conf: alone.encode()}, nil
}
