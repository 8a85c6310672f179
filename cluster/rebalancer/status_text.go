package rebalancer

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"
)

// Text writes the status as text for a terminal.
func (s *Status) Text(w io.Writer) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "NODE"+s.zoneCell("ZONE")+"\tSTATE\tSINCE\tLEADS\tHOLDS\tLAG\tVERSION\tLINK\tGATEWAY")
	var skewed []string
	for _, n := range s.Nodes {
		state, leads := n.State, strconv.Itoa(n.Leads)
		if n.Degraded != "" {
			state += ", " + n.Describe()
		}
		if n.Skewed {
			state += ", clock off"
			skewed = append(skewed, n.Name)
		}
		if n.Silent {
			state += ", " + noAnswer
			leads = "?"
		}
		holds, lag := strconv.Itoa(n.Held), strconv.FormatUint(n.Lag, 10)
		if s.Led == 0 { // only leaders report these
			holds, lag = "?", "?"
		}
		since := time.Duration(n.Seconds) * time.Second
		cells := []string{n.Name + s.zoneCell(n.Zone), state, since.String(), leads, holds, lag, n.version(), n.Link, n.Client}
		fmt.Fprintln(t, strings.Join(cells, "\t"))
	}
	if err := t.Flush(); err != nil {
		return err
	}
	if err := s.textRoundTrips(w); err != nil {
		return err
	}
	if err := s.textLoads(w); err != nil {
		return err
	}
	fmt.Fprintf(w, "\n%d of %d shards are led", s.Led, s.Shards)
	for _, f := range s.Fewer {
		fmt.Fprintf(w, "; %d with %d up-to-date replicas", f.Shards, f.Replicas)
	}
	fmt.Fprintln(w)
	if s.Shard0Leader != "" {
		fmt.Fprintf(w, "shard 0 is led by %s\n", s.Shard0Leader)
	} else if s.Led < s.Shards { // otherwise the status is that of an earlier release
		fmt.Fprintln(w, "the leader of shard 0 is not known")
	}
	s.textPending(w)
	for i, m := range s.Moves {
		if i == maxMovesShown {
			fmt.Fprintf(w, "and %d more shards move\n", len(s.Moves)-i)
			break
		}
		fmt.Fprintf(w, "shard %d moves%s\n", m.Shard, m.text())
	}
	s.textRebuilds(w)
	s.textVersion(w)
	s.textDetours(w)
	s.textHealth(w)
	if len(skewed) > 0 {
		fmt.Fprintf(w, "clock off: %s. Synchronise these clocks with NTP; /readyz?verbose of the node shows the difference\n", strings.Join(skewed, ", "))
	}
	if s.Safe {
		fmt.Fprintln(w, "the cluster can lose any one node now")
	}
	for _, why := range s.Stands {
		fmt.Fprintf(w, "the cluster cannot lose a node now: %s\n", why)
	}
	s.textZones(w)
	if err := s.textKeys(w); err != nil {
		return err
	}
	return s.textConsumers(w)
}

// textLoads writes what the nodes are busy with. It is a table of its own, so that scripts find the columns of the first.
func (s *Status) textLoads(w io.Writer) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	heading := "\nLOAD\tCLIENTS\tACTORS\tCPU\n"
	for _, n := range s.Nodes {
		if n.Load != nil {
			fmt.Fprintf(t, "%s%s\t%d\t%d\t%.0f %%\n", heading, n.Name, n.Load.Clients, n.Load.Actors, 100*n.Load.CPU)
			heading = ""
		}
	}
	return t.Flush()
}

// maxMovesShown is the maximum number of moving shards in the text.
const maxMovesShown = 10

func (m *MoveStatus) text() string {
	var b strings.Builder
	if len(m.From) > 0 {
		fmt.Fprintf(&b, " from %s", strings.Join(m.From, ", "))
	}
	if len(m.To) > 0 {
		fmt.Fprintf(&b, " to %s", strings.Join(m.To, ", "))
	}
	switch {
	case !m.Begun:
		b.WriteString(", waiting")
	case m.Behind > 0:
		fmt.Fprintf(&b, ", %d entries to go", m.Behind)
	}
	return b.String()
}
