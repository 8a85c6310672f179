package report

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// severalThresholds is the Threshold of a row whose chats were counted against different ones.
const severalThresholds = -1

// ThresholdLog finds the earlier thresholds of the service level in the events of the org entity. The zero value has read none.
type ThresholdLog struct {
	Seq     uint64 // of the last event that was applied
	present map[id.ID]int64
	past    []*PastThreshold
}

// Apply follows the next event.
func (l *ThresholdLog) Apply(e *event.Event) {
	l.Seq = e.Seq
	body, _ := e.Body.(*cfg.Event)
	q := body.GetQueuePut()
	if q == nil {
		return
	}
	if l.present == nil {
		l.present = map[id.ID]int64{}
	}
	queue, ms := id.FromBytes(q.Id), q.ServiceLevelThreshold().Milliseconds()
	if before, known := l.present[queue]; known && before != ms {
		l.past = append(l.past, &PastThreshold{Queue: q.Id, Until: e.At.UnixMilli(), Ms: before})
	}
	l.present[queue] = ms
}

// Since returns the thresholds that were replaced at a time or later, oldest first.
func (l *ThresholdLog) Since(at int64) []*PastThreshold {
	return slices.DeleteFunc(slices.Clone(l.past), func(p *PastThreshold) bool { return p.Until < at })
}

// Thresholds has the thresholds of the service level over time.
type Thresholds struct {
	config *centre.Config
	past   map[id.ID][]*PastThreshold
}

// NewThresholds returns those of a configuration, and before them the result of ThresholdLog.Since.
func NewThresholds(c *centre.Config, past []*PastThreshold) Thresholds {
	t := Thresholds{config: c, past: map[id.ID][]*PastThreshold{}}
	for _, p := range past {
		queue := id.FromBytes(p.Queue)
		t.past[queue] = append(t.past[queue], p)
	}
	return t
}

// At returns the longest wait in milliseconds that was in time in a queue when it ended at a time.
func (t Thresholds) At(queue id.ID, at int64) int64 { return t.of(queue).at(at) }

// queueThresholds has those of one queue.
type queueThresholds struct {
	past    []*PastThreshold
	present int64
}

func (t Thresholds) of(queue id.ID) queueThresholds {
	return queueThresholds{t.past[queue], t.config.Queue(queue).ServiceLevelThreshold().Milliseconds()}
}

func (t queueThresholds) at(at int64) int64 {
	for _, p := range t.past {
		if at <= p.Until {
			return p.Ms
		}
	}
	return t.present
}

// threshold returns the threshold against which a wait counts. An imported one counts against that at its import, because the settings of
// its own time are those of another system.
func (t *Table) threshold(m *Measurement) int64 {
	if t.query.Within > 0 {
		return t.query.Within
	}
	return t.thresholds.At(id.FromBytes(m.Queue), max(m.At, m.ImportedAt))
}

// AddThreshold notes that the row has chats that were counted against a threshold. Zero changes nothing.
func (x *Row) AddThreshold(ms int64) { x.Threshold = joinThresholds(x.Threshold, ms) }

func joinThresholds(a, b int64) int64 {
	switch {
	case a == b, b == 0:
		return a
	case a == 0:
		return b
	}
	return severalThresholds
}
