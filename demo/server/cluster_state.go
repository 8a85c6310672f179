package server

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"parley/cluster/feed"
	"parley/cluster/rebalancer"
	"parley/demo"
	"parley/node/admin"
)

// nodesState is the state of the page that shows the nodes (web/demo/nodes/state.ts).
type nodesState struct {
	Nodes     []nodeState `json:"nodes"`
	Most      int         `json:"most"` // number of nodes beyond which none can be added
	Safe      bool        `json:"safe"`
	Why       []string    `json:"why,omitempty"`
	Outage    string      `json:"outage,omitempty"` // see outage
	Shop      string      `json:"shop"`
	Customers demo.Rate   `json:"customers"`
}

type nodeState struct {
	NodeInfo
	Added    bool                `json:"added"`
	Change   change              `json:"change,omitempty"`
	Leads    int                 `json:"leads"`
	Held     int                 `json:"held"`
	Arriving int                 `json:"arriving"` // shards that are moving to the node
	Leaving  int                 `json:"leaving"`  // shards that are moving away from it
	Load     *rebalancer.Load    `json:"load,omitempty"`
	Rebuilds []indexRebuild      `json:"rebuilds"`
	Entities []admin.NamedEntity `json:"entities"`
}

type indexRebuild struct {
	Index string `json:"index"`
	feed.Rebuild
}

func (c *Cluster) state(ctx context.Context) nodesState {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	status, err := c.status(ctx)
	nodes := c.nodes()
	s := nodesState{
		Nodes: make([]nodeState, len(nodes)), Most: len(c.slots), Customers: c.crowd.Rate(),
		Safe: err == nil && status.Safe, Why: status.Stands,
	}
	var all sync.WaitGroup
	for i, n := range nodes {
		out := &s.Nodes[i]
		*out = nodeState{
			NodeInfo: n.info(), Added: n.added(), Change: n.changing(),
			Rebuilds: []indexRebuild{}, Entities: []admin.NamedEntity{},
		}
		if out.PID != 0 || out.Change == starting {
			out.addStatus(status)
		}
		if out.PID == 0 {
			continue
		}
		s.Shop = cmp.Or(s.Shop, out.URL+"/shop/")
		all.Go(func() {
			var l admin.LedEntities
			if (admin.Client{Addr: out.OpsURL}).Call(ctx, http.MethodGet, "/cluster/entities", nil, &l) == nil {
				out.Entities = l.Entities
			}
		})
	}
	all.Wait()
	s.Outage = outage(s.Nodes, err == nil && status.Led == status.Shards)
	return s
}

// outage returns "full" if so many nodes are down that no shard is available, "partial" if some shards are not, and
// otherwise "". A shard needs two of its three nodes, so the election after the loss of one node is no outage.
func outage(nodes []nodeState, allLed bool) string {
	running := 0
	for _, n := range nodes {
		if n.PID != 0 {
			running++
		}
	}
	switch {
	case running < 2:
		return "full"
	case len(nodes)-running >= 2 && !allLed:
		return "partial"
	}
	return ""
}

// addStatus copies what the status of the cluster says about the node.
func (n *nodeState) addStatus(status rebalancer.Status) {
	own, member := memberOf(status, n.Name)
	if !member || own.State == "gone" {
		return
	}
	n.Leads, n.Held, n.Load = own.Leads, own.Held, own.Load
	for _, move := range status.Moves {
		if slices.Contains(move.To, n.Name) {
			n.Arriving++
		}
		if slices.Contains(move.From, n.Name) {
			n.Leaving++
		}
	}
	for _, consumer := range status.Consumers {
		if consumer.Node == n.Name && consumer.Rebuild != nil {
			n.Rebuilds = append(n.Rebuilds, indexRebuild{consumer.Name, *consumer.Rebuild})
		}
	}
}
