package main

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

// commandsInHelp lists the commands that a reader finds from the first page of a program's help.
func commandsInHelp(help func(args ...string) string) []string {
	first := help("--help")
	all := commandsOf(first) // up to release 0.5.0 it lists all of them
	if len(all) > 0 {
		return all
	}
	for _, m := range regexp.MustCompile(`(?m)^(?:\w+:)?  +([a-z]+)  +\S`).FindAllStringSubmatch(first, -1) {
		below := commandsOf(help(m[1], "--help"))
		if len(below) == 0 {
			below = []string{m[1]}
		}
		all = append(all, below...)
	}
	return all
}

func TestHelpFitsOneScreenAndLeadsToEveryCommand(t *testing.T) {
	help := func(args ...string) string {
		var out strings.Builder
		do(t, run(t.Context(), args, &out, io.Discard))
		return out.String()
	}
	lines := strings.Split(help("--help"), "\n")
	if len(lines) > 24 || slices.ContainsFunc(lines, func(l string) bool { return len(l) > 80 }) {
		t.Errorf("the help has more than 24 lines or 80 columns:\n%s", help("--help"))
	}
	found := commandsInHelp(help)
	for _, command := range kong.Must(&cli{}).Model.Leaves(true) {
		if !slices.Contains(found, command.Path()) {
			t.Errorf("the help does not lead to parley %s", command.Path())
		}
	}
}
