package listing

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"
)

// MaxSample is about how many conversations all nodes together read for a QuestionsQuery.
const MaxSample = 2000

// CloneFor returns the query for some shards.
func (x *QuestionsQuery) CloneFor(shards []uint32) *QuestionsQuery {
	q := proto.CloneOf(x)
	q.Shards = shards
	return q
}

// MergeQuestions joins the answers of the nodes. The newest question comes first.
func MergeQuestions(_ *QuestionsQuery, parts ...*Questions) *Questions {
	all := &Questions{}
	for _, p := range parts {
		all.Questions = append(all.Questions, p.Questions...)
		all.Shards = append(all.Shards, p.Shards...)
		all.Total += p.Total
		all.Read += p.Read
		all.Behind = all.Behind || p.Behind
	}
	slices.SortStableFunc(all.Questions, func(a, b *Question) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(b.Number, a.Number))
	})
	return all
}
