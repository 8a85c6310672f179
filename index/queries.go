package index

import (
	"slices"
	"time"

	"parley/engine/audit"
	"parley/engine/facts"
	"parley/engine/listing"
	"parley/engine/msg/stm"
	"parley/engine/report"
)

// List returns a page of conversations. It is answered by index/list.
var List = &Query[*listing.Query, *listing.Page]{
	name: "list", kind: 11, firstShard: 1, within: 2 * time.Second, slow: (*listing.Query).MayReadHistory,
	empty: empty[listing.Query, listing.Page],
	valid: func(q *listing.Query) bool { return q.Limit >= 1 && q.Limit <= listing.MaxLimit },
	merge: func(q *listing.Query, pages ...*listing.Page) *listing.Page {
		// An older node ignores filters that it does not know.
		return listing.Merge(q, slices.DeleteFunc(pages, func(p *listing.Page) bool { return !q.Understood(p) })...)
	},
}

// Changes returns the entities that have changed lately. It is answered by index/list.
var Changes = &Query[*listing.ChangesQuery, *listing.Changes]{
	name: "changes", kind: 1600, firstShard: 1, within: 2 * time.Second,
	empty: empty[listing.ChangesQuery, listing.Changes],
	merge: listing.MergeChanges,
}

// Search returns a page of the conversations that contain a text. It is answered by index/search.
var Search = &Query[*listing.Search, *listing.Found]{
	name: "search", kind: 26, firstShard: 1, within: 2 * time.Second,
	empty: empty[listing.Search, listing.Found],
	valid: func(q *listing.Search) bool { return q.Limit >= 1 && q.Limit <= listing.MaxLimit },
	merge: func(q *listing.Search, pages ...*listing.Found) *listing.Found {
		return listing.MergeFound(int(q.Limit), pages...)
	},
}

// Questions returns what customers have asked in a sample of conversations. It is answered by index/search.
var Questions = &Query[*listing.QuestionsQuery, *listing.Questions]{
	name: "questions", kind: 2240, firstShard: 1, within: 10 * time.Second,
	empty: empty[listing.QuestionsQuery, listing.Questions],
	valid: func(q *listing.QuestionsQuery) bool { return q.PerShard >= 1 && q.PerShard <= listing.MaxSample },
	merge: listing.MergeQuestions,
}

// Scan returns a page of the ids of all entities of a kind. It is answered from the journal, at the same cost for each page.
var Scan = &Query[*listing.Scan, *listing.Scanned]{
	name: "scan", kind: 1550, firstShard: 1, within: 10 * time.Second,
	empty: empty[listing.Scan, listing.Scanned],
	valid: func(q *listing.Scan) bool { return q.Limit >= 1 && q.Limit <= listing.MaxLimit },
	merge: listing.MergeScanned,
}

// Report counts a figure. It is answered by index/report.
var Report = &Query[*report.Query, *report.Answer]{
	name: "report", kind: 30, firstShard: 1, within: 10 * time.Second,
	empty: empty[report.Query, report.Answer],
	valid: func(q *report.Query) bool { return report.Find(q.Metric) != nil },
	merge: report.Merge,
}

// Audit returns a page of the audit log. It is answered by index/audit.
var Audit = &Query[*audit.Query, *audit.Page]{
	name: "audit", kind: 370, within: 10 * time.Second,
	empty: empty[audit.Query, audit.Page],
	merge: audit.Merge,
}

// States returns the states of agents in a time. It is answered by index/audit.
var States = &Query[*audit.StatesQuery, *audit.States]{
	name: "states", kind: 371, firstShard: 1, within: 10 * time.Second,
	empty: empty[audit.StatesQuery, audit.States],
	merge: func(_ *audit.StatesQuery, parts ...*audit.States) *audit.States {
		all := &audit.States{}
		for _, p := range parts {
			all.Agents, all.Shards = append(all.Agents, p.Agents...), append(all.Shards, p.Shards...)
		}
		return all
	},
}

// Stream reads the events that programs get from the feeds. It is answered by index/eventstream.
var Stream = &Query[*stm.Query, *stm.Answer]{
	name: "stream", kind: 1130, firstShard: 1, within: 2 * time.Second,
	empty: empty[stm.Query, stm.Answer],
	valid: func(q *stm.Query) bool { return len(q.After) == 0 || q.Limit >= 1 },
	merge: stm.Merge,
}

// Facts returns the conversations that have changed, for the tables. It is answered by index/facts.
var Facts = &Query[*facts.Query, *facts.Answer]{
	name: "facts", kind: 2100, firstShard: 1, within: 10 * time.Second,
	empty: empty[facts.Query, facts.Answer],
	merge: facts.Merge,
}

func empty[Q, A any]() (*Q, *A) { return new(Q), new(A) }
