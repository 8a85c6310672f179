package listing_test

import (
	"testing"

	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// The page of an older node is used only if that node knows every field of the query.
func TestUnderstood(t *testing.T) {
	for q, since := range map[*listing.Query]int{
		{}: 0, {Mine: true}: 1, {Figure: listing.Figure_LATE}: 2,
		{Channel: conv.Channel_EMAIL}: 6, {Priority: new(int32)}: 6, {Sla: listing.Sla_OVERDUE}: 6, {Backlog: true}: 6, {Column: listing.Column_INBOX}: 6,
		{EndedSince: 1}: 7, {Commented: true}: 8, {Choices: []*listing.Choices{{}}}: 8, {Durations: true}: 8,
		{Column: listing.Column_RATING}: 8, {Column: listing.Column_COMMENT}: 8,
	} {
		for version := range listing.FieldsVersion + 1 {
			if got := q.Understood(&listing.Page{Version: uint32(version)}); got != (version >= since) {
				t.Errorf("%v by a node of version %d: %v", q, version, got)
			}
		}
	}
}
