package org_test

import (
	"reflect"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

func objectsIn(c *centre.Config) (n int) {
	for f, v := range reflect.ValueOf(*c).Fields() {
		if f.IsExported() && v.Kind() == reflect.Map {
			n += v.Len()
		} else if f.IsExported() && v.Kind() == reflect.Pointer && !v.IsNil() {
			n++
		}
	}
	return n
}

func TestEveryKindReachesEntityRowsAndFollowers(t *testing.T) {
	m, loaded, follower := org.New(), org.New(), org.New().Config()
	fields := (&cfg.Event{}).ProtoReflect().Descriptor().Fields()
	var log []event.Event
	for i := range fields.Len() {
		body, before := &cfg.Event{}, follower
		body.ProtoReflect().Mutable(fields.Get(i))
		log = append(log, event.Event{Seq: uint64(i + 1), Body: body})
		m.Evolve(&log[i])
		for _, row := range m.Dirty() {
			if err := loaded.LoadRow(row.Rest, row.Value, false); err != nil {
				t.Fatal(err)
			}
		}
		if follower = org.Apply(before, log); follower == nil {
			t.Fatalf("%s has no kind", fields.Get(i).Name())
		}
		got := [...]int{objectsIn(m.Config()), objectsIn(loaded.Config()), objectsIn(follower), objectsIn(before)}
		if want := [...]int{i + 1, i + 1, i + 1, i}; got != want {
			t.Fatalf("after %s, entity, rows, follower and its previous version have %v objects, want %v", fields.Get(i).Name(), got, want)
		}
	}
	if empty := org.New().Config(); org.Apply(empty, log[1:]) != nil || org.Apply(empty, []event.Event{{Seq: 1}}) != nil {
		t.Error("a gap or an unknown event was accepted")
	}
}
