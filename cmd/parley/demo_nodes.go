package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"

	"parley/demo/server"
	"parley/node/listen"
)

// nodesOutput is what demo --nodes --json prints: the demo's own object, and the nodes.
type nodesOutput struct {
	demoOutput
	NodesURL string            `json:"nodes_url"`
	Nodes    []server.NodeInfo `json:"nodes"`
}

// runNodes is demo --nodes 3.
func (c *demoCmd) runNodes(ctx context.Context, s streams) (err error) {
	conf, remove, err := c.configure()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	if err := server.CheckClusterFolder(conf.Data, wallClock); err != nil {
		return err
	}
	l, err := listen.TCP(conf.Bind, conf.Port, "--port", c.Port == nil)
	if err != nil {
		return err
	}
	defer l.Close()
	cluster := server.NewCluster(conf.Data, c.LogLevel, s.Err)
	cluster.URL, cluster.Temporary = listen.URL(l.Addr()), c.Data == ""
	cluster.Mail, err = c.startMail(ctx, slog.New(slog.NewTextHandler(s.Err, nil)), cluster.NodeURL)
	if err != nil {
		return err
	}
	defer cluster.Mail.Close()
	defer cluster.Stop()
	progress := s.Err
	if c.JSON {
		progress = io.Discard
	}
	fmt.Fprintln(progress, "starting the nodes")
	if err := cluster.Start(ctx); err != nil {
		return err
	}
	if err := cluster.AwaitReplicas(ctx, progress); err != nil {
		return err
	}
	at := nodesOutput{cluster.Links(), cluster.URL + "/", cluster.Nodes()}
	if c.Mail {
		at.MailURL = cluster.URL + server.MailPath
	}
	if err := c.tellNodes(s.Out, at); err != nil {
		return err
	}
	return cluster.Serve(ctx, l, c.Customers)
}

func (c *demoCmd) tellNodes(w io.Writer, at nodesOutput) error {
	if c.JSON {
		return writeJSON(w, at)
	}
	fmt.Fprintf(w, "\nA contact centre runs on %d nodes on this computer. ", len(at.Nodes))
	fmt.Fprint(w, "Other computers cannot reach it.\nIt continues when any one node is killed.\n\n")
	fmt.Fprintf(w, "  Nodes, and kill one   %s\n", at.NodesURL)
	printPeople(w, at.demoOutput)
	for _, n := range at.Nodes {
		fmt.Fprintf(w, "  Node %-15s  %s  (process %d, operations %s)\n", n.Name, n.URL, n.PID, n.OpsURL)
	}
	c.printData(w, at.Data)
	fmt.Fprintf(w, "\nEach sign-in link works once, within 30 minutes. Stop the demo with Ctrl+C.\n\n")
	return nil
}
