//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
	"parley/node"
	"parley/node/keystore"
)

// addresses is what parley prints when it is ready.
type addresses struct {
	node.Addresses
	AdminURL string `json:"admin_url"`
}

func startAndReadAddresses(ctx context.Context, s *sandbox, cmd *exec.Cmd) (at addresses, err error) {
	out, err := os.CreateTemp(s.dir, "addresses")
	if err != nil {
		return at, err
	}
	defer out.Close()
	cmd.Stdout = out
	err = s.start(ctx, cmd, func() error {
		printed, err := os.ReadFile(out.Name())
		if err != nil {
			return err
		}
		return json.Unmarshal(printed, &at)
	})
	return at, err
}

func startParley(program string, nodes, conversations int) starter {
	return func(ctx context.Context, s *sandbox) (scenario.Protocol, error) {
		var first addresses
		var urls []string
		for i := range nodes {
			args, env := measure.ServeCommand(conversations)
			name := measure.NodeName(i)
			args = append(args, "--name", name, "--data", name, "--join", first.Gossip)
			if i > 0 {
				args = append(args, "--keys", filepath.Join(first.Data, keystore.Folder))
			}
			cmd := s.command(program, args...)
			cmd.Env = slices.Concat(cmd.Env, env, []string{"PARLEY_PEERS_REBALANCE_CLIENTS=false"})
			at, err := startAndReadAddresses(ctx, s, cmd)
			if err != nil {
				return nil, err
			}
			if i == 0 {
				first = at
			}
			urls = append(urls, at.URL)
		}
		if err := runner.AwaitBalance(ctx, first.OpsURL, nodes, func(string, int, int) {}); err != nil {
			return nil, err
		}
		token, err := fixture.Administrator(ctx, first.URL, first.AdminURL)
		if err != nil {
			return nil, err
		}
		return scenario.Parley(ctx, urls, token, conversations)
	}
}

func startRelay(program string, conversations int, durable bool) starter {
	return func(ctx context.Context, s *sandbox) (scenario.Protocol, error) {
		cmd := s.command(program, "bench", "floor")
		if durable {
			cmd.Args = append(cmd.Args, "--data", "data")
		}
		at, err := startAndReadAddresses(ctx, s, cmd)
		if err != nil {
			return nil, err
		}
		return scenario.Parley(ctx, []string{at.URL}, "", conversations)
	}
}

// commitOf returns the commit from which the program was built. If it has recorded none, it asks the checkout in dir, if dir is one.
func commitOf(ctx context.Context, program, dir string) (string, error) {
	var build struct {
		Commit   string `json:"commit"`
		Modified bool   `json:"modified"`
	}
	cmd := exec.CommandContext(ctx, program, "version", "--json")
	cmd.Dir = dir
	printed, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(printed, &build)
	}
	if err != nil {
		return "", fmt.Errorf("%s version: %w", program, err)
	}
	return reporting.Commit(build.Commit, build.Modified), nil
}
