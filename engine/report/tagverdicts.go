package report

import "cmp"

// tagVerdicts decides on the conversations of a shard by their present tags, a page at a time.
type tagVerdicts struct {
	query  *Query
	needed verdicts
	decide func(codes varints) int32
	known  map[string]int32 // by the needed tags, as a page has them

	shard Shard
	pages []*[TagPageSize]int32
	err   error // the first one of the shard
}

func (v *tagVerdicts) reset(shard Shard) { v.shard, v.pages = shard, nil }

func (v *tagVerdicts) on(ordinal int64) int32 {
	n := int(ordinal / TagPageSize)
	if n >= len(v.pages) || v.pages[n] == nil {
		v.load(n)
	}
	return v.pages[n][ordinal%TagPageSize]
}

func (v *tagVerdicts) load(n int) {
	data, err := v.shard.TagPage(uint32(n))
	v.err = cmp.Or(v.err, err)
	page, rest := new([TagPageSize]int32), varints(data)
	var needed []byte
	for i := range page {
		needed = needed[:0]
		for codes := varints(rest.nextBytes()); len(codes) > 0; {
			tag := codes
			code := codes.next()
			isNeeded := v.needed.on(int64(code)) != dropped
			if code == 0 {
				isNeeded = v.query.needsTag(string(codes.nextBytes()))
			}
			if isNeeded {
				needed = append(needed, tag[:len(tag)-len(codes)]...)
			}
		}
		verdict, known := v.known[string(needed)]
		if !known {
			verdict = v.decide(needed)
			v.known[string(needed)] = verdict
		}
		page[i] = verdict
	}
	v.pages = append(v.pages, make([]*[TagPageSize]int32, max(n+1-len(v.pages), 0))...)
	v.pages[n] = page
}
