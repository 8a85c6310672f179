package listing_test

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/listing"
)

func TestBacklogsOfNodesAreAddedUp(t *testing.T) {
	a, b := []byte{1}, []byte{2}
	got := listing.Merge(&listing.Query{Backlog: true},
		&listing.Page{Backlog: []*listing.Backlog{{Queue: a, Inbox: b, Total: 1, Assigned: 1}, {Queue: a, Inbox: a, Total: 2, Waiting: 1, OldestSince: 9, Overdue: 1}}},
		&listing.Page{Backlog: []*listing.Backlog{{Queue: a, Inbox: a, Total: 1, Waiting: 1, OldestSince: 7}}},
		&listing.Page{Backlog: []*listing.Backlog{{Queue: a, Inbox: a, Total: 1, Tickets: 1, Overdue: 1}}})
	want := &listing.Page{Backlog: []*listing.Backlog{
		{Queue: a, Inbox: a, Total: 4, Waiting: 2, OldestSince: 7, Tickets: 1, Overdue: 2}, {Queue: a, Inbox: b, Total: 1, Assigned: 1},
	}}
	if !proto.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
