package main

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"parley/bench"
)

// addresses is what parley prints when it is ready.
type addresses struct {
	URL      string `json:"url"`
	AdminURL string `json:"admin_url"`
}

func startOurs(ctx context.Context, s *site, cmd *exec.Cmd) (at addresses, err error) {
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
	return func(ctx context.Context, s *site) (bench.Protocol, error) {
		cmd := s.command(program, "serve", "--json", "--port", "0", "--ops-port", "0", "--log-level", "error", "--join", "", "--data", "data")
		cmd.Env = append(cmd.Env, "PARLEY_PEERS_GOSSIP_PORT=0", "PARLEY_PEERS_LINK_PORT=0", "PARLEY_LIMITS_CONNECTIONS="+strconv.Itoa(2*conversations+100))
		at, err := startOurs(ctx, s, cmd)
		if err != nil {
			return nil, err
		}
		_, link, _ := strings.Cut(at.AdminURL, "#link=")
		token, err := bench.Redeem(ctx, at.URL, link)
		if err != nil {
			return nil, err
		}
		return bench.Parley(ctx, at.URL, token, conversations)
	}
}

func startRelay(program string, conversations int, durable bool) starter {
	return func(ctx context.Context, s *site) (bench.Protocol, error) {
		cmd := s.command(program, "bench", "floor")
		if durable {
			cmd.Args = append(cmd.Args, "--data", "data")
		}
		at, err := startOurs(ctx, s, cmd)
		if err != nil {
			return nil, err
		}
		return bench.Parley(ctx, at.URL, "", conversations)
	}
}

// commitOf returns the commit from which the program was built; empty if it does not know.
func commitOf(ctx context.Context, program string) string {
	var build struct {
		Commit string `json:"commit"`
	}
	cmd := exec.CommandContext(ctx, program, "version", "--json")
	cmd.Dir = "../.." // a program without a recorded commit asks the checkout
	if printed, err := cmd.Output(); err != nil || json.Unmarshal(printed, &build) != nil {
		return ""
	}
	return build.Commit
}
