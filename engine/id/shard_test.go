package id_test

import (
	"testing"

	"parley/engine/id"
)

// The data of every cluster depends on these results.
func TestShardOfIsFrozen(t *testing.T) {
	for _, tt := range []struct {
		kind        id.Kind
		last        byte
		of128, of10 uint16
	}{
		{id.Org, 1, 0, 0},
		{id.Conversation, 1, 15, 1},
		{id.Conversation, 2, 11, 7},
		{id.SetAside, 2, 11, 7},
		{id.Agent, 1, 67, 8},
		{id.Contact, 3, 37, 1},
		{id.Pool, 4, 21, 5},
	} {
		i := id.ID{0: 1, 15: tt.last}
		if a, b := id.ShardOf(tt.kind, i, 128), id.ShardOf(tt.kind, i, 10); a != tt.of128 || b != tt.of10 {
			t.Errorf("%v %v is in shard %d of 128 and %d of 10, want %d and %d", tt.kind, i, a, b, tt.of128, tt.of10)
		}
	}
}
