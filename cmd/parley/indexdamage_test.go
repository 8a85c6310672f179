package main

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

// A query finds a flipped bit in the middle of an index. The process rebuilds the index, and does not end.
func TestADamagedIndexIsRebuiltByTheRunningProcess(t *testing.T) {
	testlevel.CI(t)
	t.Parallel()
	dir, port := filepath.Join(t.TempDir(), "centre"), testport.Reserve(t)
	n := startProgram(t, "parley", dir, "--port", port, "--join", "", "--shards", "2")
	admin := redeemed(t, n.at.URL, n.at.AdminURL)
	const created = 100 // their entries fill most of the index
	for range created {
		restCaller(t, n.at.URL)(admin, "put_label", map[string]any{"name": rand.Text(), "color": "teal"})
	}
	complete := func() bool {
		entries := 0
		for query := (map[string]any{}); ; {
			var page protocol.AuditOK
			if err := client.REST(t.Context(), n.at.URL, admin, "audit", query, &page); err != nil || page.Partial {
				return false
			}
			entries += len(page.Entries)
			if !page.More {
				return entries >= created
			}
			query["after"] = page.Entries[len(page.Entries)-1].Cursor
		}
	}
	eventually(t, "the audit log is complete", complete)
	n.stop(t)
	startProgram(t, "parley", dir).stop(t) // this writes the table

	tables, err := filepath.Glob(filepath.Join(dir, "index", "audit", "*.sst"))
	do(t, err)
	damaged := slices.Min(tables)
	table, err := os.ReadFile(damaged)
	do(t, err)
	table[len(table)/10] ^= 1
	do(t, os.WriteFile(damaged, table, 0o600))

	n = startProgram(t, "parley", dir, "--port", port)
	eventually(t, "the audit log is complete again", complete)
	if left, _ := os.ReadFile(damaged); slices.Equal(left, table) {
		t.Error("the damaged table is still there")
	}
	n.stop(t)
}
