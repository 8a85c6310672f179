package actornode_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
)

// scrape returns the values of gauges and counters, and the counts of histograms. A key is the name of the metric and
// the values of its labels, separated by spaces.
func scrape(t *testing.T, g prometheus.Gatherer) map[string]float64 {
	t.Helper()
	families, err := g.Gather()
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]float64{}
	for _, f := range families {
		for _, m := range f.GetMetric() {
			key := f.GetName()
			for _, label := range m.GetLabel() {
				key += " " + label.GetValue()
			}
			all[key] = m.GetGauge().GetValue() + m.GetCounter().GetValue() + float64(m.GetHistogram().GetSampleCount())
		}
	}
	return all
}

// scrapeQueues returns a function that scrapes the metrics of the queues after a second.
func (s *testCentre) scrapeQueues() func() map[string]float64 {
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(s.node.QueueMetrics())
	return func() map[string]float64 {
		time.Sleep(time.Second)
		return scrape(s.t, registry)
	}
}

func (s *testCentre) putQueue(queue id.ID, name string, archived bool) {
	s.t.Helper()
	q := &centre.Queue{Id: queue.Bytes(), Name: name, Pool: s.pool.Bytes(), Archived: archived}
	s.org(&cfg.Command{Given: []string{"archived"}, Body: &cfg.Command_PutQueue{PutQueue: q}})
}

func wantSeries(t *testing.T, got, want map[string]float64) {
	t.Helper()
	for key, value := range want {
		found, ok := got[key]
		if !ok || found != value {
			t.Errorf("%s: got %v (present: %v), want %v", key, found, ok, value)
		}
	}
}

func TestQueueMetrics(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		scraped := s.scrapeQueues()
		served, leaving := s.begin(1), s.begin(2)
		time.Sleep(2 * time.Second)
		wantSeries(t, scraped(), map[string]float64{
			"parley_queue_waiting live support": 2, "parley_queue_waiting ticket support": 0,
			"parley_queue_oldest_wait_seconds live support": 3, "parley_queue_agents support": 0,
			"parley_queue_started_total support": 2,
		})

		customer := event.Customer(ref(id.Contact, 2).ID)
		s.must(leaving, customer, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		s.accepting(0)
		s.eventually("offered", time.Second, func() bool { return s.talk(served).Route == conv.Route_OFFERED })
		accept := &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: s.talk(served).R}}}
		s.must(served, event.Agent(agentID(0)), accept)
		wantSeries(t, scraped(), map[string]float64{
			"parley_queue_waiting live support": 0, "parley_queue_oldest_wait_seconds live support": 0,
			"parley_queue_agents support": 1, "parley_queue_started_total support": 2,
			"parley_queue_assigned_total support": 1, "parley_queue_abandoned_total support": 1,
		})
	})
}

func TestQueueMetricsSurviveARestart(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.begin(1)
		time.Sleep(time.Second)
		began := time.Now().Add(-time.Second)
		s.kill()
		got := s.scrapeQueues()()
		wantSeries(t, got, map[string]float64{
			"parley_queue_waiting live support": 1, "parley_queue_started_total support": 0,
			"parley_queue_oldest_wait_seconds live support": time.Since(began).Seconds(),
		})
	})
}

func TestQueueMetricsFollowTheConfiguration(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		scraped := s.scrapeQueues()
		seriesOf := func(name string) int {
			all := scraped()
			maps.DeleteFunc(all, func(key string, _ float64) bool { return !strings.HasSuffix(key, " "+name) })
			return len(all)
		}
		s.begin(1)
		const odd = `"VIP" \ {Zürich}`
		s.putQueue(s.queue, odd, false)
		want(t, "series of the old name", seriesOf("support"), 0)
		wantSeries(t, scraped(), map[string]float64{
			"parley_queue_waiting live " + odd: 1, "parley_queue_started_total " + odd: 1,
		})

		s.putQueue(named("sales"), "sales", false)
		want(t, "series of a new queue", seriesOf("sales"), seriesPerQueue)
		s.putQueue(named("sales"), "sales", true)
		want(t, "series of an archived queue", seriesOf("sales"), 0)
		s.putQueue(named("sales"), "sales", false)
		want(t, "series of a restored queue", seriesOf("sales"), seriesPerQueue)
	})
}

// seriesPerQueue is stated in docs/reference/metrics.md.
const seriesPerQueue = 8

func TestSeriesOfAThousandQueues(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		const queues = 1000
		scraped := s.scrapeQueues()
		others := len(scrape(t, s.reg))
		for i := 1; i < queues; i++ {
			s.putQueue(ref(id.Queue, i).ID, fmt.Sprint("queue ", i), false)
		}
		want(t, "series by queue", len(scraped()), queues*seriesPerQueue)
		added := len(scrape(t, s.reg)) - others // a few appear with the first use of a kind of actor or of a shard
		if added > 10 {
			t.Errorf("the queues have added %d other series", added)
		}
	})
}
