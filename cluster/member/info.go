// Package member finds the nodes of a cluster and reports which of them are alive, using gossip with memberlist. The result is
// only a hint: the groups of cluster/replica decide which node may write.
package member

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"parley/engine/id"
)

// State is the state that a node reports about itself. The numbers are part of the protocol.
type State uint8

// The states of a node.
const (
	Joining  State = iota // has no store yet and receives no requests
	Serving               // holds and leads shards
	Draining              // leads no shards, because it will soon be stopped or is degraded
	Leaving               // is being decommissioned: gives up its replicas too
)

// String returns the name of the state for logs and the status.
func (s State) String() string {
	switch s {
	case Joining:
		return "joining"
	case Serving:
		return "serving"
	case Draining:
		return "draining"
	case Leaving:
		return "leaving"
	}
	return "unknown"
}

// maxMeta is the maximum number of bytes that memberlist transmits for each node.
const maxMeta = 512

// Info contains what a node reports about itself to all other nodes. A change reaches every node within about a second.
type Info struct {
	ID     id.ID
	Name   string // as in its certificate
	Link   string // address of its links, host:port
	Client string // URL of its gateway
	Zone   string // name of the nodes that may fail together with it; empty: none
	Oldest int    // oldest format of links, log and rows that it supports
	Newest int    // newest format that it supports
	Run    uint64 // random number that identifies the process
	Birth  uint64 // Secret.Fingerprint; 0 while it has no secret
	State  State
	Skewed bool // its clock differs from the others by more than 1 s
	// Version is the cluster version that the node has read from the log; 0: none yet. The version in the log never decreases, so the
	// highest reported version is correct.
	Version int
	// Recovered is the number of times that its cluster was recovered from one node. Nodes with a lower number are refused.
	Recovered uint64
	Health
	// Unindexed has the shards about which it could not answer a query: it does not hold them, or its indexes have not
	// caught up. Nodes of 0.5.0 report none.
	Unindexed ShardSet
}

// meta is the encoded form of Info. Unknown fields are ignored, so a newer node may send additional ones.
type meta struct {
	ID     string `json:"i"`
	Link   string `json:"l"`
	Client string `json:"c,omitempty"`
	Zone   string `json:"z,omitempty"`
	Oldest int    `json:"o"`
	Newest int    `json:"n"`
	Run    uint64 `json:"r"`
	Birth  uint64 `json:"b,omitempty"`
	State  State  `json:"s"`
	Skewed bool   `json:"k,omitempty"`

	Version   int    `json:"v,omitempty"`
	Recovered uint64 `json:"e,omitempty"`
	Health
	Unindexed []byte `json:"x,omitempty"`
}

var errMeta = errors.New("member: the description of the node cannot be read")

func (i Info) encode() ([]byte, error) {
	m := meta{
		i.ID.String(), i.Link, i.Client, i.Zone, i.Oldest, i.Newest, i.Run, i.Birth, i.State, i.Skewed, i.Version,
		i.Recovered, i.Health, bytes.TrimRight(i.Unindexed[:], "\x00"),
	}
	b, err := json.Marshal(m)
	if len(b) > maxMeta { // a node whose addresses fitted in 0.5.0 must still start
		m.Unindexed = nil
		b, err = json.Marshal(m)
	}
	if err == nil && len(b) > maxMeta {
		err = fmt.Errorf("member: the description of this node is longer than %d bytes: shorten its addresses %s and %s, or its zone", maxMeta, i.Link, i.Client)
	}
	return b, err
}

func decode(name string, b []byte) (Info, error) {
	var m meta
	if err := json.Unmarshal(b, &m); err != nil {
		return Info{}, fmt.Errorf("%s: %w", name, errMeta)
	}
	raw, err := hex.DecodeString(m.ID)
	node := id.FromBytes(raw)
	if err != nil || node.IsZero() {
		return Info{}, fmt.Errorf("%s: %w", name, errMeta)
	}
	var unindexed ShardSet
	copy(unindexed[:], m.Unindexed)
	return Info{
		node, name, m.Link, m.Client, m.Zone, m.Oldest, m.Newest, m.Run, m.Birth, m.State, m.Skewed, m.Version,
		m.Recovered, m.Health, unindexed,
	}, nil
}

// Member is a node as known to this node.
type Member struct {
	Info
	Gossip string    // host:port of its gossip
	Alive  bool      // false if it has left or was found to be dead
	Since  time.Time // time of the last change of Alive, according to this node's clock
	// Replaced reports that the node was replaced, and will not come back.
	Replaced bool
}
