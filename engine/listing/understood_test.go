package listing_test

import (
	"testing"

	"parley/engine/listing"
)

// The page of an older node is used only if that node knows every field of the query.
func TestUnderstood(t *testing.T) {
	for since, q := range []*listing.Query{{}, {Mine: true}, {Figure: listing.Figure_LATE}} {
		for version := range listing.FieldsVersion + 1 {
			if got := q.Understood(&listing.Page{Version: uint32(version)}); got != (version >= since) {
				t.Errorf("%v by a node of version %d: %v", q, version, got)
			}
		}
	}
}
