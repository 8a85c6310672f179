package report

import (
	"cmp"
	"encoding/binary"
)

// tagVerdicts decides on the conversations of a shard by their present tags, a page at a time.
type tagVerdicts struct {
	needed verdicts
	decide func(codes varints) int32
	known  map[string]int32 // by the codes of the needed tags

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
			code := codes.next()
			if v.needed.on(int64(code)) != dropped {
				needed = binary.AppendUvarint(needed, code)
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
