// Command parley is the chat engine: one program with all subcommands.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"github.com/alecthomas/kong"
	_ "golang.org/x/crypto/x509roots/fallback" // certificates of authorities, for containers that have none

	"parley/node/config"
)

// cli lists the subcommands. Each is in the file of its name. printHelp uses section and summary.
type cli struct {
	Demo     demoCmd     `cmd:"" section:"Try" summary:"Run a contact centre with sample data." help:"Run a contact centre with sample data on this computer to try parley."`
	Simulate simulateCmd `cmd:"" section:"Try" summary:"Simulate waits, service level and occupancy." help:"Simulate a contact centre to see waits, service level and occupancy."`
	Bench    benchCmd    `cmd:"" section:"Try" summary:"Measure a server's speed and capacity." help:"Measure a server through its public protocol."`

	Serve   serveCmd   `cmd:"" section:"Run" summary:"Run a node." help:"Run a node."`
	Init    initCmd    `cmd:"" section:"Run" summary:"Create a new centre, once." help:"Create a new centre on a node that runs without data, and print the sign-in link of its first administrator."`
	Config  configCmd  `cmd:"" section:"Run" summary:"Create, check and show a node's configuration." help:"Create, check and show the configuration of a node."`
	Cluster clusterCmd `cmd:"" section:"Run" summary:"Manage the keys and nodes of a cluster." help:"Manage the keys and nodes of a cluster."`
	Admin   adminCmd   `cmd:"" section:"Run" summary:"Get a sign-in link, or resume a restored centre." help:"Get a sign-in link, or resume a restored centre. Needs the data folder of a running node."`
	Probe   probeCmd   `cmd:"" section:"Run" summary:"Measure availability through the public address." help:"Keep one test conversation going through the public address, and serve the result to Prometheus."`
	Version versionCmd `cmd:"" section:"Run" summary:"Print the version." help:"Print version, commit and Go version."`

	Backup      backupCmd      `cmd:"" section:"Store" summary:"Create, check and list backups." help:"Create, check and list backups."`
	Restore     restoreCmd     `cmd:"" section:"Store" summary:"Create a new cluster from a backup." help:"Create the first node of a new cluster from a backup."`
	Attachments attachmentsCmd `cmd:"" section:"Store" summary:"Show where files are kept, and move them to S3." help:"Show where attachments are kept, and move them to an S3-compatible store."`

	Centre centreCmd `cmd:"" section:"Move" summary:"Keep queues, inboxes, agents and rules in YAML files." help:"Keep the queues, inboxes, agents and rules of a centre in YAML files."`
	Export exportCmd `cmd:"" section:"Move" summary:"Write a whole centre into a folder." help:"Write the conversations, customers, files, articles and settings of a centre into a folder."`
	Import importCmd `cmd:"" section:"Move" summary:"Read an export, Chatwoot, Zendesk or articles." help:"Bring history into a centre: from an export, from Chatwoot or from Zendesk."`
	Tables tablesCmd `cmd:"" section:"Move" summary:"Write conversations as Parquet or CSV files." help:"Write conversations, agents' parts in them and their states as Parquet or CSV files, by day."`

	Doctor  doctorCmd  `cmd:"" section:"Repair" summary:"Check this machine and its connections." help:"Check this machine: folder, disk, ports, other nodes, keys, clock, limits, and the connections to other systems."`
	Entity  entityCmd  `cmd:"" section:"Repair" summary:"Show and repair a conversation, agent, queue or contact." help:"Show a conversation, agent, queue or contact, and repair it."`
	Search  searchCmd  `cmd:"" section:"Repair" summary:"Show and rebuild the search index." help:"Show and rebuild the index of the full-text search of a running node."`
	Recount recountCmd `cmd:"" section:"Repair" summary:"Compute the figures of the reports again." help:"Compute the figures of the reports again from the log of a stopped node."`
}

// streams is where a subcommand writes: results to Out, and all other messages to Err.
type streams struct{ Out, Err io.Writer }

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop) // a second signal ends the process at once
	os.Exit(exitCode(run(ctx, os.Args[1:], os.Stdout, os.Stderr), os.Stderr))
}

// run parses the arguments and runs the subcommand. Errors: usageError for wrong arguments, errSilent when the error was
// printed already, and those of the subcommand.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) (err error) {
	type exit struct{ code int }
	defer func() { // kong's --help exits from within the parser
		switch r := recover().(type) {
		case nil:
		case exit:
			err = nil
		default:
			panic(r)
		}
	}()
	var c cli
	parser, err := kong.New(&c,
		kong.Name("parley"),
		kong.Description("A chat engine for contact centres: one node or a cluster, nothing else needed."),
		kong.Writers(stdout, stderr),
		kong.Exit(func(code int) { panic(exit{code}) }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
		kong.Help(printHelp),
		kong.BindTo(ctx, (*context.Context)(nil)),
		kong.Bind(streams{Out: stdout, Err: stderr}),
	)
	if err != nil {
		return fmt.Errorf("command line: %w", err)
	}
	if args, err = expandHome(args); err != nil {
		return err
	}
	chosen, err := parser.Parse(args)
	if err != nil {
		return usageError{err}
	}
	return c.Bench.explain(chosen.Run())
}

// expandHome replaces ~ with the home folder where no shell did: after --data=, and in the command line of a service
// manager.
func expandHome(args []string) ([]string, error) {
	home, _ := os.UserHomeDir() // ExpandHome returns an error when the home folder is needed and unknown
	expanded := slices.Clone(args)
	for i, arg := range args {
		flag, path := "", arg
		if name, value, found := strings.Cut(arg, "="); found && strings.HasPrefix(arg, "--") {
			flag, path = name+"=", value
		}
		path, err := config.ExpandHome(path, home)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", arg, err)
		}
		expanded[i] = flag + path
	}
	return expanded, nil
}

// usageError is an error in the command line.
type usageError struct{ error }

// errSilent ends a command with exit code 1 and prints nothing.
var errSilent = errors.New("silent")

// exitCode prints the error and returns the exit code: 0 success, 1 failure, 2 wrong usage, 3 differences or a failed
// load test, 5 an undecided part of a load test. A removed node ends with 4, exitRemoved.
func exitCode(err error, stderr io.Writer) int {
	var usage usageError
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errSilent):
		return 1
	case errors.Is(err, errDiffers):
		return 3
	case errors.Is(err, errUndecided):
		return 5
	case errors.As(err, &usage):
		fmt.Fprintf(stderr, "parley: %v\nparley --help lists the commands\n", err)
		return 2
	}
	fmt.Fprintf(stderr, "parley: %v\n", err)
	return 1
}
