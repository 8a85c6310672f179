package main

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
)

// The version and its commit. A plain build has the number of the next release and "-dev", whether or not the clone has tags. The
// linker sets both for a release build (tools/release.sh).
var (
	version = "0.7.0-dev"
	commit  string
)

// build describes the source of this program. Commit is empty when it is unknown.
type build struct {
	Version  string `json:"version"`
	Commit   string `json:"commit"`
	Modified bool   `json:"modified"` // there were changes on top of the commit
	Go       string `json:"go"`
	System   string `json:"system"`
}

func thisBuild() build {
	b := build{Version: version, Commit: commit, Go: runtime.Version(), System: runtime.GOOS + "/" + runtime.GOARCH}
	if info, ok := debug.ReadBuildInfo(); ok && commit == "" {
		for _, s := range info.Settings {
			switch s.Key {
			case "vcs.revision":
				b.Commit = s.Value
			case "vcs.modified":
				b.Modified = s.Value == "true"
			}
		}
	}
	if b.Commit == "" {
		b.Commit, b.Modified = checkoutCommit()
	}
	return b
}

func (b build) String() string {
	commit := b.Commit
	if len(commit) > 12 {
		commit = commit[:12]
	}
	commit = cmp.Or(commit, "unknown")
	if b.Modified {
		commit += " with changes"
	}
	return fmt.Sprintf("parley %s, commit %s, %s, %s", b.Version, commit, b.Go, b.System)
}

type versionCmd struct {
	JSON bool `name:"json" help:"Print one JSON object."`
}

func (c *versionCmd) Run(s streams) error {
	if c.JSON {
		return writeJSON(s.Out, thisBuild())
	}
	_, err := fmt.Fprintln(s.Out, thisBuild())
	return err
}
