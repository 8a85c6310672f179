// Package stm has the messages by which the event stream is read from the leaders of the shards.
package stm

// CloneFor returns the query for other shards.
func (x *Query) CloneFor(shards []uint32) *Query {
	return &Query{Shards: shards, After: x.After, Limit: x.Limit, Since: x.Since}
}

// Merge returns one answer of those of several nodes.
func Merge(_ *Query, answers ...*Answer) *Answer {
	all := &Answer{}
	for _, a := range answers {
		all.Shards, all.Parts = append(all.Shards, a.Shards...), append(all.Parts, a.Parts...)
	}
	return all
}
