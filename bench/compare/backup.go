//go:build linux

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"filippo.io/age"

	"parley/bench/measure"
)

// withContinuousBackup is like inSequence, but the server with the index at makes a continuous backup.
func withContinuousBackup(at int) func(context.Context, string, []string, ...string) ([]*report, error) {
	return func(ctx context.Context, client string, scenario []string, servers ...string) (reports []*report, err error) {
		reports = make([]*report, len(servers))
		for i, server := range servers {
			if i == at {
				reports[i], err = runWithBackup(ctx, client, scenario, server)
			} else {
				reports[i], err = runAlone(ctx, client, scenario, server)
			}
			if err != nil {
				return nil, err
			}
		}
		return reports, nil
	}
}

// runWithBackup fails if the server has stored no log, because a build without the setting would seem to pay nothing for it.
func runWithBackup(ctx context.Context, client string, scenario []string, server string) (*report, error) {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "parley-compare")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	r, err := runAlone(ctx, client, scenario, server, "PARLEY_BACKUP_CONTINUOUS=true", "PARLEY_BACKUP_TO="+dir, "PARLEY_BACKUP_RECIPIENTS="+key.Recipient().String())
	if err != nil {
		return nil, err
	}
	stored := measure.FolderBytes(filepath.Join(dir, "log"))
	if stored == 0 {
		return nil, fmt.Errorf("%s has stored no log in %s", server, dir)
	}
	fmt.Fprintf(os.Stderr, "the stored log has %.1f MB\n", stored/1e6)
	return r, nil
}
