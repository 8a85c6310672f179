package scenario

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/client"
	"parley/gateway/protocol"
)

// someCapacity has dialogues of 90 s, with 40 s between two customers.
func someCapacity(first, steps int) Capacity {
	return Capacity{Speed: 20, Steps: steps,
		Settings: reporting.Settings{Speed: 20}, Progress: measure.Quiet,
		Conversations: first, Corpus: []people.Dialogue{{Turns: make([]people.Turn, 6)}}}
}

// loadOf returns the simultaneous conversations that a run of someCapacity stands for.
func loadOf(run Chats) float64 { return float64(run.Conversations) * 20 * 90 / 130 }

// modelServer has the delays of a queue, which reach the limit of an acknowledgement at the given load.
func modelServer(limit int) func(context.Context, Chats) (*Report, error) {
	return func(_ context.Context, run Chats) (*Report, error) {
		delay := 10 / max(0.001, 1-0.9*loadOf(run)/float64(limit))
		return &Report{Rate: run.Rate, Ack: measure.Quantiles{P99: delay}, Offer: measure.Quantiles{P99: 2 * delay}}, nil
	}
}

func TestCapacityFindsTheLimitWithinATenth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		limit, first := rapid.IntRange(1000, 150_000).Draw(t, "limit"), rapid.IntRange(1, 500_000).Draw(t, "first")
		disturbed, step := rapid.IntRange(0, 10).Draw(t, "disturbed step"), 0
		got, err := someCapacity(first, 40).Run(t.Context(), 1_000_000, func(ctx context.Context, run Chats) (*Report, error) {
			if step++; step == disturbed && loadOf(run) < float64(limit)/2 {
				return &Report{Ack: measure.Quantiles{P99: 900}, Offer: measure.Quantiles{P99: 900}}, nil
			}
			return modelServer(limit)(ctx, run)
		})
		if err != nil {
			t.Fatal(err)
		}
		// The failures above the limit confirm a disturbance below it, if they precede it.
		if first > limit && disturbed > 0 {
			limit = min(limit, got.FailedAt)
		}
		if got.Conversations > limit || float64(got.Conversations) < float64(limit)/1.12 || !slices.Contains(got.Missed, "ack_p99") {
			t.Fatalf("limit %d: %+v", limit, got)
		}
	})
}

func TestCapacityOfAModelServer(t *testing.T) {
	got, err := someCapacity(2000, 10).Run(t.Context(), 19_500, modelServer(12_000))
	if err != nil {
		t.Fatal(err)
	}
	var loads []int
	for _, s := range got.Steps {
		loads = append(loads, s.Conversations)
	}
	// 11,300 conversations of 90 s are 452,000 an hour, and take 11,300 * 130 / 90 places, of which an agent has four.
	if !slices.Equal(loads, []int{2000, 4000, 8000, 11_300, 12_300, 13_400, 16_000}) || got.Conversations != 11_300 || got.FailedAt != 12_300 ||
		got.Agents != 4081 || math.Abs(float64(got.PerHour-452_000)) > 1 {
		t.Errorf("%+v", got)
	}
	var page strings.Builder
	if err := reporting.WriteHTML(&page, got); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"11300 simultaneous conversations", "20 times as fast", "<h2>p99 of an offer", "<span>12300 conversations</span>"} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestWhatEndsTheSearch(t *testing.T) {
	tests := []struct {
		name        string
		connections int
		above       func(run Chats) (*Report, error) // what happens above 5,000 conversations; nil = nothing
		want        int
		wantText    string
	}{
		{"steps", 19_500, nil, 16_000, "the number of steps"},
		{"open files", 500, nil, 5427, "ulimit -n"},
		{"ports", 19_500, func(run Chats) (*Report, error) {
			run.People.Counters.OnFault("dial tcp 127.0.0.1:1: connect: cannot assign requested address")
			return nil, context.Canceled
		}, 4000, "the ports"},
		{"connections", 19_500, func(Chats) (*Report, error) {
			return nil, errors.New("connect customer 201: 429 Too Many Requests: websocket: bad handshake")
		}, 4000, "limits.per_address"},
		{"rates", 19_500, func(run Chats) (*Report, error) {
			run.People.Noted(client.Note{What: client.Refused, Code: protocol.RateLimited})
			return nil, context.Canceled
		}, 4000, "limits.starts_minute"},
		{"a lost message", 19_500, func(Chats) (*Report, error) { return &Report{Lost: 1}, nil }, 4000, "lost 1"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			got, err := someCapacity(2000, 4).Run(t.Context(), tt.connections, func(ctx context.Context, run Chats) (*Report, error) {
				if run.Connections() > tt.connections {
					t.Errorf("%d connections", run.Connections())
				}
				if tt.above != nil && loadOf(run) > 5000 {
					return tt.above(run)
				}
				return modelServer(1_000_000)(ctx, run)
			})
			if err != nil {
				t.Fatal(err)
			}
			var text strings.Builder
			if got.Write(&text); got.Conversations != tt.want || !strings.Contains(text.String(), tt.wantText) || tt.above != nil && len(got.Steps) != 3 {
				t.Errorf("want %d and %q:\n%s", tt.want, tt.wantText, &text)
			}
		})
	}
}

func TestWhatLimitsAStep(t *testing.T) {
	tests := []struct {
		name   string
		report Report
		memory float64
		want   Resource
	}{
		{"server", Report{CPUPercent: 120, ClientCPUPercent: 40, MachineCPUPercent: 165, SlowSyncPercent: 5}, 0.5, serverCPU},
		{"benchmark beside a remote cluster", Report{ClientCPUPercent: 170, MachineCPUPercent: 175}, 0.5, benchmarkCPU},
		{"other programs", Report{CPUPercent: 30, ClientCPUPercent: 10, MachineCPUPercent: 195}, 0.5, otherPrograms},
		{"disk", Report{CPUPercent: 30, ClientCPUPercent: 10, MachineCPUPercent: 45, SlowSyncPercent: 5}, 0.5, disk},
		{"memory", Report{CPUPercent: 120, ClientCPUPercent: 40}, 0.01, memory},
		{"nothing", Report{CPUPercent: 30, ClientCPUPercent: 10}, 0, ""},
	}
	for _, tt := range tests {
		var s Step
		tt.report.Ack.P99, tt.report.Offer.P99 = 1, measure.OfferLimit
		if s.judge(&tt.report, machine{2, 2, tt.memory}); s.Resource != tt.want || s.Passed || !slices.Equal(s.Missed, []string{"offer_p99"}) {
			t.Errorf("%s: %+v", tt.name, s)
		}
	}
}

func TestSlowSyncsCountWithTheLowerBoundOfTheirBucket(t *testing.T) {
	first := map[string]float64{measure.SyncBucket + "0.0256": 5, measure.SyncBucket + "0.0512": 5, measure.SyncBucket + "0.1024": 6, measure.SyncBucket + "+Inf": 6}
	last := map[string]float64{measure.SyncBucket + "0.0256": 90, measure.SyncBucket + "0.0512": 95, measure.SyncBucket + "0.1024": 98, measure.SyncBucket + "+Inf": 99}
	if got, want := measure.SlowSyncSeconds(last)-measure.SlowSyncSeconds(first), 2*0.0512+0.1024; math.Abs(got-want) > 1e-9 {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAStepWithoutMessagesDoesNotPass(t *testing.T) {
	var s Step
	if s.judge(&Report{}, machine{cores: 2, usable: 2}); s.Passed {
		t.Errorf("%+v", s)
	}
}
