package main

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"math"
	"os"
	"os/exec"
	"runtime/debug"
	"strings"
	"time"

	"parley/engine/entities"
	"parley/engine/entity"
	"parley/node"
	"parley/node/config"
	"parley/node/ops"
	"parley/node/ops/probe"
	"parley/node/otlp"
)

// Only this file uses the clock, the environment and the files of the machine. Everything below main gets them as
// parameters, so that a test or a simulation can replace them. A lint test checks this.

var (
	processStart = time.Now()
	clock        = steadyClock{running: func() time.Duration { return time.Since(processStart) }, machine: time.Now}
)

// wallClock is the machine's clock in UTC, which is not set back while the process lives.
func wallClock() time.Time { return clock.now() }

// since returns a function that tells the time that has passed.
func since(began time.Time) func() time.Duration {
	return func() time.Duration { return wallClock().Sub(began) }
}

// environ returns the environment of the process as a map.
func environ() map[string]string {
	m := map[string]string{}
	for _, pair := range os.Environ() {
		name, value, _ := strings.Cut(pair, "=")
		m[name] = value
	}
	return m
}

// loadConfig combines file, environment and flags. An empty file name means that there is no file.
func loadConfig(file string, flags config.Flags) (config.Loaded, error) {
	home, _ := os.UserHomeDir() // config returns an error when it is needed and unknown
	s := config.Sources{Environ: environ(), Flags: flags, Home: home}
	var err error
	if s.FileName, err = config.ExpandHome(file, home); err != nil {
		return config.Loaded{}, fmt.Errorf("configuration: %s: %w", file, err)
	}
	if s.FileName != "" {
		text, err := os.ReadFile(s.FileName)
		if err != nil {
			return config.Loaded{}, fmt.Errorf("configuration: %w", err)
		}
		s.File = text
	}
	return config.Load(s)
}

// checkoutCommit returns the commit of the present checkout, because go run does not record it. It is empty outside of
// parley's checkout, or when git fails. changed reports uncommitted changes.
func checkoutCommit() (commit string, changed bool) {
	module, err := os.ReadFile("go.mod")
	if err != nil || !strings.HasPrefix(string(module), "module parley\n") {
		return "", false
	}
	head, err := exec.Command("git", "rev-parse", "HEAD").Output()
	if err != nil {
		return "", false
	}
	status, err := exec.Command("git", "status", "--porcelain", "--untracked-files=no").Output()
	return strings.TrimSpace(string(head)), err != nil || len(status) > 0
}

// createFile creates and writes a new file. It never overwrites one.
func createFile(name string, write func(io.Writer) error) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	if err := write(f); err != nil {
		_ = f.Close()
		return err
	}
	return f.Close()
}

// writeJSON prints v as one indented object, the form of every --json.
func writeJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// What tests replace to simulate another release: the newest cluster version that this program supports, and its entities.
var (
	newestVersion = entity.Version
	entityTypes   = entities.Types
)

// startTraces gives a node the exporter that the environment asks for. stop is called after the node has stopped.
func startTraces(o *node.Options) (stop func()) {
	log := o.Logger
	if p := o.Network.Proxy; p != nil {
		log = log.With("proxy", p.String())
		for name, value := range p.Environ() { // the exporter for gRPC takes a proxy in no other way
			_ = os.Setenv(name, value) // an address that could be parsed has no zero byte
		}
	}
	o.Traces, stop = otlp.Start(os.Getenv, o.Network.TLS, version, log)
	return stop
}

// exitRemoved is the exit code of a node that was replaced or decommissioned. A service manager should not restart it.
const exitRemoved = 4

// nodeOptions returns the options of a node in this process, without its listeners. Its log is written to stderr.
func nodeOptions(conf config.Config, stderr io.Writer) (node.Options, error) {
	log, err := ops.NewLogger(stderr, conf.Log.Format, conf.Log.Level)
	if err != nil {
		return node.Options{}, err
	}
	network, err := conf.Outgoing.Network(os.ReadFile)
	if err != nil {
		return node.Options{}, err
	}
	if network.Proxy != nil {
		network.Proxy.Logger = log
	}
	slog.SetDefault(log)
	openFiles, _ := probe.OpenFiles() // 0 if the system has no such limit
	return node.Options{
		Config: conf, Network: network, Version: version, NewestVersion: newestVersion, Types: entityTypes(), Memory: debug.SetMemoryLimit(-1),
		Now: wallClock, Rand: rand.Reader, Logger: log, Exit: func() { os.Exit(1) },
		OpenFiles:   int(min(openFiles, math.MaxInt32)),
		ExitRemoved: func() { os.Exit(exitRemoved) },
	}, nil
}
