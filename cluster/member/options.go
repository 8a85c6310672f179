package member

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net"
	"net/netip"
	"time"

	"github.com/hashicorp/memberlist"

	"parley/cluster/link/keys"
	"parley/engine/id"
	"parley/internal/pace"
)

// KeyLength is the length of the gossip key in bytes.
const KeyLength = keys.GossipKeyLength

// Options configures a Cluster. Self, Cluster, Key and Now have no default.
type Options struct {
	Self    Info   // at least Name, ID, Run and Link
	Cluster id.ID  // nodes of other clusters are ignored
	Key     []byte // encrypts what this node sends
	// Accepted are further keys with which other nodes may encrypt, during a rotation.
	Accepted [][]byte

	Bind          string // address to listen on; "": all addresses
	Port          int    // UDP and TCP; 0: any free port
	Advertise     string // address for the other nodes; "": the one it listens on, or the first private address of the machine
	AdvertisePort int    // 0: Port

	Seeds []string // host or host:port of nodes of the cluster; the default port is Port
	// Must makes Join fail if no seed answers within Within. A node that has a store does not need it, because all nodes may be
	// starting.
	Must bool
	// Named reports that an operator has just specified the seeds. In this case Join fails if they refuse this node permanently, but
	// not if none of them answers. Without Named, such a node continues with the data that it has.
	Named  bool
	Within time.Duration // 0: 15 s

	// Older is called repeatedly while this node does not support the cluster's version; nil: nothing is called.
	Older func(error)
	// Abandoned is called repeatedly after the cluster was recovered, or has replaced its gossip key, without this node; nil: nothing is called.
	Abandoned func(error)

	Now    func() time.Time
	Logger *slog.Logger // nil: messages are discarded

	// Tests replace these.
	transport memberlist.Transport
	lookup    func(ctx context.Context, network, host string) ([]netip.Addr, error)
}

// EnsureDefaults sets the defaults. It is called by Join.
func (o *Options) EnsureDefaults() {
	o.Within = cmp.Or(o.Within, 15*time.Second)
	o.Bind = cmp.Or(o.Bind, "0.0.0.0")
	if o.lookup == nil {
		o.lookup = net.DefaultResolver.LookupNetIP
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	need := func(ok bool, what string) {
		if !ok {
			errs = append(errs, errors.New("member: "+what))
		}
	}
	need(!o.Self.ID.IsZero() && o.Self.Name != "", "Self: the node's id and name are needed")
	need(o.Self.Run != 0, "Self: Run: a random number is needed")
	need(!o.Cluster.IsZero(), "Cluster: the cluster's id is needed")
	need(len(o.Key) == KeyLength, fmt.Sprintf("Key: the gossip key has %d bytes", KeyLength))
	need(o.Now != nil, "Now: a clock is needed")
	need(!o.Must || len(o.Seeds) > 0, "Seeds: to join, an address is needed")
	longest := o.Self // what the node reports later must fit too
	longest.Birth, longest.Version, longest.Skewed, longest.Health = math.MaxUint64, o.Self.Newest, true, Health{CPUStarved, true}
	_, err := longest.encode()
	return errors.Join(append(errs, err)...)
}

// config returns the configuration of memberlist. All other nodes notice a killed one in about 3 s (TestComesAndGoes), against 5.7 to 7 s
// with the defaults of memberlist.
func (o *Options) config() *memberlist.Config {
	c := memberlist.DefaultLANConfig()
	c.Name = o.Self.Name
	c.Label = "parley/" + o.Cluster.String()
	c.Transport = o.transport
	c.BindAddr, c.BindPort = o.Bind, o.Port
	c.AdvertiseAddr, c.AdvertisePort = o.Advertise, o.AdvertisePort
	c.AdvertisePort = cmp.Or(c.AdvertisePort, o.Port)
	c.ProbeInterval = 3 * pace.Beat // a node is suspected unless it answers within this time, so it exceeds a round trip of 500 ms
	c.ProbeTimeout = 150 * time.Millisecond
	c.SuspicionMult = 3
	c.SuspicionMaxTimeoutMult = 2
	c.GossipInterval = pace.Beat
	c.GossipNodes = 4
	c.EnableCompression = false // it would allocate 80 KB for each packet; compressed packets of other nodes are read in any case
	c.PushPullInterval = 10 * time.Second
	c.TCPTimeout = 2 * time.Second
	c.AwarenessMaxMultiplier = 4
	c.DeadNodeReclaimTime = time.Second
	return c
}
