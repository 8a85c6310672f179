package main

import (
	"fmt"
	"text/tabwriter"

	"github.com/alecthomas/kong"
)

// printHelp prints the first page of the help on one screen, and leaves the others to kong.
// It takes a line for each command, because kong's groups need two more lines each.
func printHelp(options kong.HelpOptions, ctx *kong.Context) error {
	if ctx.Selected() != nil {
		return kong.DefaultHelpPrinter(options, ctx)
	}
	w := tabwriter.NewWriter(ctx.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "Usage: parley <command>. Add --help to a command for its subcommands and flags.\n")
	fmt.Fprintf(w, "%s\n", ctx.Model.Help)
	previous := ""
	for _, command := range ctx.Model.Children {
		section := command.Tag.Get("section")
		heading := ""
		if section != previous {
			heading = section + ":"
		}
		previous = section
		fmt.Fprintf(w, "%s\t%s\t%s\n", heading, command.Name, command.Tag.Get("summary"))
	}
	return w.Flush()
}
