package index_test

import (
	"context"
	"testing"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/report"
	"parley/index"
)

// Nodes of different releases ask each other during an upgrade, so the kinds of the requests are those of version 0.2.0.
func TestKindsAreThoseOfTheRelease(t *testing.T) {
	for want, h := range map[actors.RequestKind]actors.QueryHandler{
		11: index.List.Handler(nil), 26: index.Search.Handler(nil), 30: index.Report.Handler(nil),
		370: index.Audit.Handler(nil), 371: index.States.Handler(nil),
	} {
		if h.Kind != want {
			t.Errorf("%s has kind %d, want %d", h.Name, h.Kind, want)
		}
	}
}

func TestInvalidRequestsOfOtherNodesAreRefused(t *testing.T) {
	for _, c := range []struct {
		name    string
		handler actors.QueryHandler
		request event.Message
		want    bool
	}{
		{"list", index.List.Handler(nil), &listing.Query{Limit: 1}, true},
		{"list without a limit", index.List.Handler(nil), &listing.Query{}, false},
		{"search over the limit", index.Search.Handler(nil), &listing.Search{Limit: listing.MaxLimit + 1}, false},
		{"report", index.Report.Handler(nil), &report.Query{Metric: report.Metrics[0].Name}, true},
		{"unknown metric", index.Report.Handler(nil), &report.Query{Metric: "weather"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			body, _ := c.request.MarshalVT()
			if _, _, ok := c.handler.Decode(body); ok != c.want {
				t.Errorf("accepted: %v, want %v", ok, c.want)
			}
		})
	}
}

// answers is a cluster whose nodes always give the same answers.
type answers []event.Message

func (answers) Shards() uint16                                        { return id.MaxShards }
func (a answers) Query(context.Context, actors.Query) []event.Message { return a }

func TestAListLeavesOutANodeThatIgnoresAFilter(t *testing.T) {
	older, newer := &listing.Page{Total: 5, Shards: []uint32{1}}, &listing.Page{Total: 2, Version: listing.FieldsVersion}
	for shard := uint32(2); shard < id.MaxShards; shard++ {
		newer.Shards = append(newer.Shards, shard)
	}
	if p, partial := index.List.Ask(t.Context(), answers{older, newer}, &listing.Query{Limit: 1}); partial || p.Total != 7 {
		t.Errorf("without a filter: total %d, partial %v", p.Total, partial)
	}
	if p, partial := index.List.Ask(t.Context(), answers{older, newer}, &listing.Query{Limit: 1, Deleted: true}); !partial || p.Total != 2 {
		t.Errorf("with a filter: total %d, partial %v", p.Total, partial)
	}
}
