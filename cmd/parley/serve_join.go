package main

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/alecthomas/kong"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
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

// asksForCentre reports whether the command line has --join "". A variable does not count, and nor does the command
// line of a known service, because both are still there after the loss of a whole machine.
func (c *serveCmd) asksForCentre(commandLine *kong.Context) bool {
	typed := slices.ContainsFunc(commandLine.Path, func(p *kong.Path) bool {
		return p.Flag != nil && p.Flag.Name == "join"
	})
	return typed && *c.Join == "" && !runsAsService()
}

// createsCentre reports whether a start with --join "" is itself the explicit step that creates a centre. Any script
// may repeat that argument, so it counts only once for a data folder.
func (c *serveCmd) createsCentre(dir string, log *slog.Logger) (bool, error) {
	if c.Demo { // its parent decides, and its data may be removed at any time
		return true, nil
	}
	marks, err := datadir.MarksOf(dir)
	if err != nil {
		return false, err
	}
	c.marks = &marks
	if hasData, _ := journal.Exists(vfs.Default, dir); hasData {
		log.Warn(`leave out --join "": it is only for the first start, and this centre exists`)
		return false, nil
	}
	if c.NewCentre {
		return true, nil
	}
	if err := marks.CheckFirst(); err != nil {
		log.Warn(`--join "" creates no centre: restore a backup, or run parley init for an empty one`, "reason", err)
		return false, nil
	}
	return true, nil
}

// recordCentre keeps --join "" from creating another centre in the data folder of a node that has started.
func (c *serveCmd) recordCentre(log *slog.Logger) {
	if c.marks == nil {
		return
	}
	if err := c.marks.Write(); err != nil {
		log.Warn("the existence of this centre cannot be recorded outside of its data folder", "err", err)
	}
}

// runsAsService reports whether systemd has started this process, or whether it is the main process of a container.
func runsAsService() bool {
	return os.Getpid() == 1 || os.Getenv("SYSTEMD_EXEC_PID") == strconv.Itoa(os.Getpid())
}
