package pushes_test

import (
	"testing"

	"parley/actors/internal/networks"
)

// The leader changes, or restarts at its address in the same term.
func TestConformance(t *testing.T) { networks.Each(t, moved) }
