package entity_test

import (
	"testing"
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

func TestNext(t *testing.T) {
	now, past := time.UnixMilli(2000).UTC(), time.UnixMilli(1000).UTC()
	sender, customer, rule := event.Agent(id.ID{1}), event.Customer(id.ID{2}), event.Rule(id.ID{3})
	in := entity.Input{By: sender, Key: id.ID{4}, Cause: event.Source{Seq: 7}}
	imported := &event.Imported{}
	for _, test := range []struct {
		name string
		new  entity.New
		want event.Event
	}{
		{"of the sender", entity.New{}, event.Event{At: now, By: sender, Key: in.Key}},
		{"public", entity.New{Pub: true}, event.Event{Pub: 4, At: now, By: sender, Key: in.Key}},
		{"own author", entity.New{By: customer}, event.Event{At: now, By: customer, Key: in.Key}},
		{"own key", entity.New{Key: id.ID{5}}, event.Event{At: now, By: sender, Key: id.ID{5}}},
		{"of a rule", entity.New{By: rule}, event.Event{At: now, By: rule}},
		{
			"imported", entity.New{Past: &entity.Past{At: 1000, Imported: imported}},
			event.Event{At: past, By: sender, Key: in.Key, Imported: imported},
		},
	} {
		end, got := entity.Position{Seq: 9, Pub: 3}, event.Event{Erased: "an earlier event"}
		end.Next(&got, &test.new, &in, now)
		test.want.Seq, test.want.Cause = 10, in.Cause
		if got != test.want || end != (entity.Position{Seq: 10, Pub: max(3, test.want.Pub)}) {
			t.Errorf("%s: %+v at %+v, want %+v", test.name, got, end, test.want)
		}
	}
}

func TestEncodeChecksTheClusterVersion(t *testing.T) {
	for _, test := range []struct {
		name           string
		since, cluster uint32
		want           bool
	}{
		{"known to all nodes", 5, 5, true},
		{"too new", 6, 5, false},
		{"unknown to this build", 0, 5, false},
		{"of the first version, in a new cluster", 1, 0, true},
	} {
		typ := entity.Type{Since: func(uint32) uint32 { return test.since }}
		e := event.Event{Body: &entity.Effect{Kind: 1}}
		if _, err := typ.Encode(&e, test.cluster); (err == nil) != test.want || e.Version != test.since {
			t.Errorf("%s: version %d, %v", test.name, e.Version, err)
		}
	}
}
