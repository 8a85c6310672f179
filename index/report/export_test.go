package report

import (
	"time"

	"parley/engine/report"
)

// PutMeasured writes conversations as if they had happened some time later. A benchmark repeats one day with it,
// because measuring the events of ten million conversations takes too long.
func (x *Index) PutMeasured(shard uint16, conversations []report.Recounted, later time.Duration) error {
	w := x.writer(shard)
	for _, c := range conversations {
		ordinal, err := w.number(c.Conversation)
		if err != nil {
			return err
		}
		p := &progress{ordinal: ordinal, retagged: true}
		for _, label := range c.Labels {
			p.Labels = append(p.Labels, label.Bytes())
		}
		for _, v := range c.Attributes {
			if report.IsGrouping(x.opts.Config().Attribute(v.Key)) {
				p.Attributes = append(p.Attributes, v)
			}
		}
		w.progress[c.Conversation] = p
		for _, m := range c.Measured {
			m.At += later.Milliseconds()
			w.add(ordinal, m)
			m.At -= later.Milliseconds()
		}
	}
	return w.commit(0)
}
