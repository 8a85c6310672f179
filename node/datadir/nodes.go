package datadir

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"parley/cluster/journal"
	"parley/cluster/member"
)

// KnownNodes returns the gossip addresses of known nodes, so that --join is needed only once.
func KnownNodes(dir string) ([]string, error) {
	text, err := os.ReadFile(filepath.Join(dir, journal.NodesName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return strings.Fields(string(text)), err
}

// RememberNodes stores the addresses of the other nodes until ctx ends. Those of missing nodes are kept, because they may
// come back. A file that cannot be written is logged, and does not stop the node.
func RememberNodes(ctx context.Context, dir string, c *member.Cluster, log *slog.Logger) {
	var last []byte
	for {
		view, changed := c.View()
		var all []string
		for _, m := range view.Members {
			if m.ID != c.Self().ID && !m.Replaced && m.Gossip != "" {
				all = append(all, m.Gossip)
			}
		}
		slices.Sort(all)
		text := []byte(strings.Join(all, "\n") + "\n")
		if len(all) > 0 && !bytes.Equal(text, last) {
			if err := replaceFile(filepath.Join(dir, journal.NodesName), text); err != nil {
				log.Warn("the addresses of the other nodes cannot be stored", "err", err)
			}
			last = text
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
	}
}

// replaceFile replaces a file atomically.
func replaceFile(name string, text []byte) error {
	next := name + ".tmp"
	if err := os.WriteFile(next, text, 0o644); err != nil {
		return err
	}
	return os.Rename(next, name)
}
