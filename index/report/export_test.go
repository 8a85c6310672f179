package report

import "parley/engine/report"

// PutMeasured writes conversations as if they had happened some days later, with slightly other durations.
// A benchmark repeats one day with it, because measuring the events of ten million conversations takes too long.
func (x *Index) PutMeasured(shard uint16, conversations []report.Recounted, days int) error {
	w := x.writer(shard, nil)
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
			at, value, own := m.At, m.Value, m.Own
			m.At += int64(days) * dayMS
			m.Value += value * int64(days) / 499 // leaves scores and reasons as they are
			m.Own += own * int64(days) / 499
			w.add(ordinal, m)
			m.At, m.Value, m.Own = at, value, own
		}
	}
	return w.commit(0)
}
