package rebalancer

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"

	"parley/cluster/feed"
)

// ConsumerStatus is the status of a consumer of events on one node.
type ConsumerStatus struct {
	feed.Consumer
	Node string `json:"node"` // name of the node
}

// consumers adds the consumers of a node.
func (b *statusBuilder) consumers(r Report) {
	for _, c := range r.Consumers {
		b.s.Consumers = append(b.s.Consumers, ConsumerStatus{c, b.node(r.Node).Name})
	}
}

func (s *Status) sortConsumers() {
	slices.SortFunc(s.Consumers, func(a, b ConsumerStatus) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Node, b.Node)) })
}

func (s *Status) textRebuilds(w io.Writer) {
	for _, c := range s.Consumers {
		if c.Rebuild != nil {
			fmt.Fprintf(w, "%s rebuilds the index %s: %v\n", c.Node, c.Name, c.Rebuild)
		}
	}
}

func (s *Status) textConsumers(w io.Writer) error {
	if len(s.Consumers) == 0 {
		return nil
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "\nCONSUMER\tNODE\tBEHIND\tERROR")
	for _, c := range s.Consumers {
		fmt.Fprintf(t, "%s\t%s\t%d\t%s\n", c.Name, c.Node, c.Behind, cmp.Or(c.Error, "-"))
	}
	return t.Flush()
}
