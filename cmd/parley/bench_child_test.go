package main

import (
	"strings"
	"testing"
)

func TestBenchRefusesAFullDisk(t *testing.T) {
	free := func(n uint64) func(string) (uint64, error) { return func(string) (uint64, error) { return n, nil } }
	if err := enoughSpace(free(600 << 20)); err == nil || !strings.Contains(err.Error(), "600 MiB are free, and a temporary server needs 768 MiB") {
		t.Errorf("with little more than the reserve: %v", err)
	}
	if err := enoughSpace(free(1 << 30)); err != nil {
		t.Errorf("with 1 GiB: %v", err)
	}
}
