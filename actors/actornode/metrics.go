package actornode

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/id"
	"parley/internal/labelled"
)

// metrics are the metrics of one node. Ids are never used as labels.
type metrics struct {
	answers       func(answerLabels) prometheus.Counter
	answerSeconds func(id.Kind) prometheus.Observer
	broken        prometheus.Counter
}

type answerLabels struct {
	kind   id.Kind
	result string
}

func newMetrics(r prometheus.Registerer) *metrics {
	f := promauto.With(r)
	answers := f.NewCounterVec(prometheus.CounterOpts{Name: "parley_answers_total", Help: "Answers to commands of clients."}, []string{"kind", "result"})
	seconds := f.NewHistogramVec(prometheus.HistogramOpts{Name: "parley_answer_seconds", Help: "From a command to its answer.", Buckets: entityactor.DurationBuckets}, []string{"kind"})
	return &metrics{
		answers:       labelled.Cache(func(l answerLabels) prometheus.Counter { return answers.WithLabelValues(l.kind.String(), l.result) }),
		answerSeconds: labelled.Cache(func(k id.Kind) prometheus.Observer { return seconds.WithLabelValues(k.String()) }),
		broken:        f.NewCounter(prometheus.CounterOpts{Name: "parley_served_broken_total", Help: "Invalid requests of other nodes."}),
	}
}

func (m *metrics) answered(k id.Kind, a actors.Answer, took time.Duration) {
	result := "done"
	switch {
	case a.Err != nil:
		result = actors.ErrorName(a.Err)
	case a.Refusal != nil:
		result = "refused"
	}
	m.answers(answerLabels{k, result}).Inc()
	m.answerSeconds(k).Observe(took.Seconds())
}
