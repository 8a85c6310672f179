package report

import (
	"cmp"
	"slices"
	"strings"
)

// tagVerdicts decides on the conversations of a shard by their present tags, a page at a time.
// It decides once for each set of the tags that the query needs.
type tagVerdicts struct {
	query      *Query
	dictionary *Dictionary
	decide     func(Tags) int32

	sets     []Tags // each is sorted; the first one is empty
	setOf    map[string]int32
	verdicts []int32 // on each set

	byCode []*seenTag          // nil until the tag is seen
	byText map[string]*seenTag // those without a code

	shard Shard
	pages []*tagVerdictPage
	spare []*tagVerdictPage // of the shard before
	err   error             // the first one of the shard
}

type tagVerdictPage [TagPageSize]int32

// seenTag is a tag of a page, with the sets that result from adding it.
type seenTag struct {
	text     string
	isNeeded bool
	alone    int32
	with     map[int32]int32
}

func newTagVerdicts(q *Query, d *Dictionary, decide func(Tags) int32) tagVerdicts {
	v := tagVerdicts{
		query: q, dictionary: d, decide: decide,
		setOf: map[string]int32{}, byCode: make([]*seenTag, len(d.Values[dimTag])), byText: map[string]*seenTag{},
	}
	v.intern(nil)
	return v
}

func (v *tagVerdicts) reset(shard Shard) {
	v.spare = append(v.spare, slices.DeleteFunc(v.pages, func(p *tagVerdictPage) bool { return p == nil })...)
	v.shard, v.pages = shard, nil
}

// join adds the verdicts on the conversations of a batch to its cells.
func (v *tagVerdicts) join(b *batch) {
	b.isPlain = false
	b.read(colOrdinal, b.codes)
	cells := b.cells
	for n, ordinal := range b.codes[:len(cells)] {
		if cells[n] == dropped {
			continue
		}
		page := int(uint64(ordinal) / TagPageSize)
		if page >= len(v.pages) || v.pages[page] == nil {
			v.load(page)
		}
		cells[n] |= v.pages[page][uint64(ordinal)%TagPageSize]
	}
}

func (v *tagVerdicts) load(n int) {
	data, err := v.shard.TagPage(uint32(n))
	v.err = cmp.Or(v.err, err)
	var sets [TagPageSize]int32
	for stored, places := range tagPage(data).all() {
		tag := v.find(stored)
		if !tag.isNeeded {
			continue
		}
		for _, place := range places {
			if sets[place] == 0 {
				sets[place] = tag.alone
			} else {
				sets[place] = v.add(sets[place], tag)
			}
		}
	}
	page := v.newPage()
	for place, set := range &sets {
		page[place] = v.verdicts[set]
	}
	v.pages = append(v.pages, make([]*tagVerdictPage, max(n+1-len(v.pages), 0))...)
	v.pages[n] = page
}

func (v *tagVerdicts) newPage() *tagVerdictPage {
	if len(v.spare) == 0 {
		return &tagVerdictPage{}
	}
	page := v.spare[len(v.spare)-1]
	v.spare = v.spare[:len(v.spare)-1]
	return page
}

func (v *tagVerdicts) find(stored storedTag) *seenTag {
	rest := varints(stored)
	code := rest.next()
	tag := v.byCode[code]
	if code == 0 {
		tag = v.byText[string(stored)]
	}
	if tag != nil {
		return tag
	}
	tag = &seenTag{text: stored.text(v.dictionary), with: map[int32]int32{}}
	tag.isNeeded = v.query.needsTag(tag.text)
	if tag.isNeeded {
		tag.alone = v.intern(Tags{tag.text})
	}
	if code == 0 {
		v.byText[string(stored)] = tag
	} else {
		v.byCode[code] = tag
	}
	return tag
}

// add returns the number of a set with one more tag.
func (v *tagVerdicts) add(set int32, tag *seenTag) int32 {
	larger, known := tag.with[set]
	if !known {
		tags := append(slices.Clone(v.sets[set]), tag.text)
		slices.Sort(tags)
		larger = v.intern(tags)
		tag.with[set] = larger
	}
	return larger
}

func (v *tagVerdicts) intern(tags Tags) int32 {
	name := strings.Join(tags, "\x00")
	set, known := v.setOf[name]
	if !known {
		set = int32(len(v.sets))
		v.setOf[name] = set
		v.sets, v.verdicts = append(v.sets, tags), append(v.verdicts, v.decide(tags))
	}
	return set
}
