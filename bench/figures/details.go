//go:build linux

package main

import (
	"fmt"
	"slices"
	"time"

	"parley/bench/history"
	"parley/bench/measure"
	"parley/bench/scenario"
)

// details are all figures but the capacity.
type details struct {
	origin
	Centres     []load                   `json:"centres"`
	Figures     []figure                 `json:"figures"`
	FailoverP99 float64                  `json:"failover_p99_ms,omitempty"`
	Growth      []*scenario.ScaleCluster `json:"growth,omitempty"`
	Commands    []string                 `json:"commands"` // the arguments of parley bench
	Failures    []failure                `json:"failures,omitempty"`
}

// figure is a row of the table of single loads.
type figure struct {
	Load  string `json:"load,omitempty"` // empty if it is that of the previous row
	Name  string `json:"name"`
	Value string `json:"value"`
}

type failure struct {
	Command string `json:"command"`
	Reason  string `json:"reason"`
}

// measureDetails runs all scenarios but the search.
func measureDetails(from origin, quick bool, run runFunc) details {
	d := details{origin: from}
	recorded := func(args string, report any) error {
		d.Commands = append(d.Commands, args)
		err := run(args, report)
		if err != nil {
			d.Failures = append(d.Failures, failure{args, err.Error()})
		}
		return err
	}
	d.measureMessages(recorded)
	d.measureStorage(recorded)
	d.measureGrowth(recorded)
	if quick {
		d.measureCentres(100, 4*time.Second, recorded)
	} else {
		d.measureCentres(5000, 40*time.Second, recorded)
	}
	return d
}

func (d *details) add(load, name, value string) {
	d.Figures = append(d.Figures, figure{load, name, value})
}

func (d *details) measureMessages(run runFunc) {
	const args = "chats --conversations 500 --lines 400 --duration 10s --no-floor --no-indexes"
	var chats, hooked, failover scenario.Report
	if run(args, &chats) == nil {
		d.add(count(chats.Conversations)+" conversations without pauses and without consoles, one node",
			"messages a second", number(chats.Rate))
		d.add("", "CPU time of a message", number(chats.ServerCPU)+" µs")
		d.add("", "a sync of the disk", milliseconds(chats.Fdatasync.P50))
	}
	if run(args+" --webhook", &hooked) == nil {
		d.add(count(hooked.Conversations)+" conversations with a webhook for each message",
			"deliveries a second", number(hooked.Webhook.Rate))
	}
	if run("failover --duration 6s", &failover) == nil && failover.Recovered != nil {
		d.FailoverP99 = failover.Recovered.P99
		d.add("one of three nodes is killed, **and it has no clients**", "until the next acknowledgement, p50 and p99",
			milliseconds(failover.Recovered.P50)+" and "+milliseconds(failover.Recovered.P99))
	}
}

func (d *details) measureGrowth(run runFunc) {
	var scale scenario.ScaleReport
	if run("scale", &scale) == nil {
		d.Growth = scale.Clusters
	}
}

// Cluster returns the largest centre on several nodes that has figures, or nil.
func (d details) Cluster() *load {
	for _, l := range slices.Backward(d.Centres) {
		if l.Nodes > 1 && l.Error == "" {
			return &l
		}
	}
	return nil
}

func (d *details) measureStorage(run runFunc) {
	var idle scenario.CrowdReport
	if run("idle --rest 1s", &idle) == nil && idle.Connected != nil {
		memory := func(m measure.Memory) string { return number((m.Heap+m.Stacks)/1024) + " KB" }
		d.add(count(idle.Connections)+" idle customers", "live memory of a connection", memory(*idle.Connected))
		if idle.Conversation != nil {
			d.add("", "of a waiting conversation, in addition", memory(*idle.Conversation))
		}
	}
	var history history.Report
	if run("history --queries 100", &history) != nil {
		return
	}
	p99 := func(name string) string {
		for _, q := range history.Queries {
			if q.Name == name {
				return milliseconds(q.Page.P99)
			}
		}
		return "not measured"
	}
	d.add(count(history.Conversations)+" short stored conversations", "the first page of a list, p99", p99("first page"))
	d.add("", "a list that is filtered by a text, p99", p99("with a text"))
	d.add("", "a search for two words, p99", p99("two words"))
	d.add("", "the start of the node after `kill -9`", number(history.StartKilled.Ready)+" s")
}

func (d *details) measureCentres(most int, duration time.Duration, run runFunc) {
	for _, nodes := range []int{1, 3} {
		for _, agents := range []int{most, most / 10} { // a machine that fails with the first size still gets figures
			args := fmt.Sprintf("centre --agents %d --queues %d --nodes %d --duration %v",
				agents, max(1, agents/agentsPerQueue), nodes, duration)
			var r scenario.CentreReport
			if err := run(args, &r); err != nil {
				d.Centres = append(d.Centres, load{Agents: agents, Nodes: nodes, Error: err.Error()})
				continue
			}
			d.Centres = append(d.Centres, loadOf(r.Small, nodes), loadOf(r.Large, nodes))
			break
		}
	}
}
