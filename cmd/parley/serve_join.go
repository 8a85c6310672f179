package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/alecthomas/kong"

	"parley/node/datadir"
)

// seeds returns the addresses of --join.
func (c *serveCmd) seeds() []string {
	if c.Join == nil {
		return nil
	}
	return strings.Fields(strings.ReplaceAll(*c.Join, ",", " "))
}

// checkExpect checks that --join names each of the expected nodes. Counting any nodes without data would not do: one that has lost
// its disk and two that are being added would create a second cluster.
func (c *serveCmd) checkExpect() error {
	different := len(slices.Compact(slices.Sorted(slices.Values(c.seeds()))))
	switch {
	case c.Join != nil && *c.Join != "" && different == 0:
		return fmt.Errorf("--join %q names no node. Only --join \"\" creates a new cluster", *c.Join)
	case c.Discover != "" && c.Expect == 0:
		return errors.New("--discover needs --expect")
	case c.Expect < 0:
		return fmt.Errorf("--expect %d: give the number of the first nodes, such as 3", c.Expect)
	case c.Expect > 0 && (different != c.Expect || len(c.seeds()) != c.Expect):
		return fmt.Errorf("--expect %d needs --join with the address of each of these nodes once, including this one and separated by commas; it has %d different ones. Nodes that are added later get the same arguments", c.Expect, different)
	}
	return nil
}

// mayStart refuses an empty folder if nothing says what the node should do with it. The folder may be mistyped, or
// its disk not mounted. A service is not refused, because it waits for parley init.
func (c *serveCmd) mayStart(dir string) error {
	fresh, err := datadir.Empty(dir)
	if err != nil || !fresh || c.Join != nil || runsAsService() {
		return err
	}
	known, err := datadir.KnownNodes(dir)
	if err != nil || len(known) > 0 {
		return err
	}
	return fmt.Errorf(`%s contains no data yet. Run the command again with
  --join ""    to create a new cluster
  --join HOST  to join the cluster of the node HOST`, dir)
}

// createsCentre reports whether this start is itself the explicit step that creates a centre: the command line has
// --join "". A variable does not count, and nor does the command line of a service, because both are still there
// after the loss of a disk.
func (c *serveCmd) createsCentre(commandLine *kong.Context) bool {
	typed := slices.ContainsFunc(commandLine.Path, func(p *kong.Path) bool {
		return p.Flag != nil && p.Flag.Name == "join"
	})
	return typed && *c.Join == "" && !runsAsService()
}

// runsAsService reports whether systemd has started this process, or whether it is the main process of a container.
func runsAsService() bool {
	return os.Getpid() == 1 || os.Getenv("SYSTEMD_EXEC_PID") == strconv.Itoa(os.Getpid())
}
