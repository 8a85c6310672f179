package listing

// CloneFor returns the query for other shards.
func (x *ChangesQuery) CloneFor(shards []uint32) *ChangesQuery {
	return &ChangesQuery{After: x.After, Shards: shards}
}

// MergeChanges joins the answers of several nodes.
func MergeChanges(_ *ChangesQuery, parts ...*Changes) *Changes {
	all := &Changes{}
	for _, p := range parts {
		all.Pages, all.Shards = append(all.Pages, p.Pages...), append(all.Shards, p.Shards...)
	}
	return all
}
