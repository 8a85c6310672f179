package service

import (
	"sync"
	"time"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/engine/msg/art"
)

// usesEvery is how long uses are gathered before they are written.
const usesEvery = 30 * time.Second

// uses counts messages that came from canned responses, suggested articles and votes.
// A message costs an addition in memory; see engine/DESIGN.md.
type uses struct {
	sync.Mutex
	counts map[id.Ref]map[id.ID]tally // by the entity that has the response
	timer  *time.Timer                // nil: nothing has been counted since the last time
}

// tally is what was counted for one canned response or article.
type tally struct{ uses, helpful, unhelpful uint64 }

// CountUse counts the use of a canned response or of an article, which the entity home keeps.
func (e *Env) CountUse(home id.Ref, answer id.ID) { e.addTally(home, answer, tally{uses: 1}) }

// CountVote counts a reader's answer to whether an article was helpful.
func (e *Env) CountVote(article id.ID, helpful bool) {
	vote := tally{unhelpful: 1}
	if helpful {
		vote = tally{helpful: 1}
	}
	e.addTally(articles.Base, article, vote)
}

func (e *Env) addTally(home id.Ref, of id.ID, t tally) {
	u := &e.uses
	u.Lock()
	defer u.Unlock()
	if u.timer == nil {
		u.counts, u.timer = map[id.Ref]map[id.ID]tally{}, time.AfterFunc(usesEvery, e.FlushUses)
	}
	if u.counts[home] == nil {
		u.counts[home] = map[id.ID]tally{}
	}
	old := u.counts[home][of]
	u.counts[home][of] = tally{old.uses + t.uses, old.helpful + t.helpful, old.unhelpful + t.unhelpful}
}

// FlushUses writes what was counted. Nobody waits for it, and what cannot be written is lost.
func (e *Env) FlushUses() {
	u := &e.uses
	u.Lock()
	counts := u.counts
	if u.timer != nil {
		u.timer.Stop()
	}
	u.counts, u.timer = nil, nil
	u.Unlock()
	for home, of := range counts {
		body := counting(home, of)
		e.Backend.Ask(actors.Ask{Target: home, By: event.System, Done: func(actors.Answer) {}, Body: body})
	}
}

// counting returns the command that adds counts to an entity of canned responses or of articles.
func counting(home id.Ref, of map[id.ID]tally) event.Message {
	use, count := &ans.Use{}, &art.Count{}
	for i, n := range of {
		use.Uses = append(use.Uses, &ans.Uses{Id: i.Bytes(), Count: n.uses})
		count.Counts = append(count.Counts, &art.Counts{
			Id: i.Bytes(), Suggested: n.uses, Helpful: n.helpful, Unhelpful: n.unhelpful,
		})
	}
	if home == articles.Base {
		return &art.Command{Body: &art.Command_Count{Count: count}}
	}
	return &ans.Command{Body: &ans.Command_Use{Use: use}}
}
