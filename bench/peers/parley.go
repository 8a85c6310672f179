//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/reporting"
	"parley/bench/scenario"
)

// addresses is what parley prints when it is ready.
type addresses struct {
	URL      string `json:"url"`
	AdminURL string `json:"admin_url"`
}

func startAndReadAddresses(ctx context.Context, s *sandbox, cmd *exec.Cmd) (at addresses, err error) {
	out, err := os.Create(filepath.Join(s.dir, "addresses"))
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

func startParley(program string, conversations int) starter {
	return func(ctx context.Context, s *sandbox) (scenario.Protocol, error) {
		args, env := measure.ServeCommand(conversations)
		cmd := s.command(program, append(args, "--join", "", "--data", "data")...)
		cmd.Env = append(cmd.Env, env...)
		at, err := startAndReadAddresses(ctx, s, cmd)
		if err != nil {
			return nil, err
		}
		token, err := fixture.Administrator(ctx, at.URL, at.AdminURL)
		if err != nil {
			return nil, err
		}
		return scenario.Parley(ctx, at.URL, token, conversations)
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
		return scenario.Parley(ctx, at.URL, "", conversations)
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
