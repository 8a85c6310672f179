package main

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// unpack extracts an archive that packFolder wrote.
func unpack(t *testing.T, archive, dir string) {
	t.Helper()
	f, err := os.Open(archive)
	do(t, err)
	defer f.Close()
	z, err := gzip.NewReader(f)
	do(t, err)
	for r := tar.NewReader(z); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		do(t, err)
		name := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.FileInfo().IsDir() {
			do(t, os.MkdirAll(name, 0o700))
			continue
		}
		do(t, os.MkdirAll(filepath.Dir(name), 0o700))
		text, err := io.ReadAll(r)
		do(t, err)
		do(t, os.WriteFile(name, text, 0o600))
	}
}

// oneOf returns the first file in a folder that matches.
func oneOf(t *testing.T, dir, pattern string) string {
	t.Helper()
	all, err := filepath.Glob(filepath.Join(dir, pattern))
	do(t, err)
	if len(all) == 0 {
		t.Fatalf("no %s in %s", pattern, dir)
	}
	return all[0]
}

// onlyEntry returns the only backup in a folder. The list of erasures may be beside it.
func onlyEntry(t *testing.T, dir string) string {
	t.Helper()
	all, err := os.ReadDir(dir)
	do(t, err)
	all = slices.DeleteFunc(all, func(e os.DirEntry) bool { return !e.IsDir() })
	if len(all) != 1 {
		t.Fatalf("%d entries in %s", len(all), dir)
	}
	return filepath.Join(dir, all[0].Name())
}
