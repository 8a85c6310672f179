package articles

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/rows"
)

const (
	// MaxReviewKeys is the number of wordings of a question that one review covers.
	MaxReviewKeys = 20
	// Beyond maxReviewed wordings, the oldest forgetReviewed are forgotten.
	maxReviewed    = 100_000
	forgetReviewed = 200

	rowReviewed = "q"
)

// reviews has the keys of the questions that were approved or dismissed, each with the seq of that
// event. The keys are keyed hashes, so a customer's words are stored only if an editor approves them.
type reviews map[id.ID]uint64

func (s *State) reviewsTable() rows.Table {
	s.reviewed = reviews{}
	get := func(key id.ID) *art.ReviewedKey {
		if seq, ok := s.reviewed[key]; ok {
			return &art.ReviewedKey{Seq: seq}
		}
		return nil
	}
	return rows.TableOf(rowReviewed, get, func(key id.ID, r *art.ReviewedKey) { s.reviewed[key] = r.Seq })
}

func (s *State) applyReviewed(e *art.QuestionReviewed, seq uint64) {
	for _, k := range e.Keys {
		key := id.FromBytes(k)
		if e.Undo {
			delete(s.reviewed, key)
		} else {
			s.reviewed[key] = seq
		}
		s.Touch(rowReviewed, key)
	}
	if len(s.reviewed) <= maxReviewed {
		return
	}
	oldestKept := slices.Sorted(maps.Values(s.reviewed))[forgetReviewed]
	for key, seq := range s.reviewed {
		if seq < oldestKept {
			delete(s.reviewed, key)
			s.Touch(rowReviewed, key)
		}
	}
}

// decideReview records a review. An approval changes the article in the same step, so that it
// cannot overwrite the change of another editor.
//
// Errors: those of decidePut.
func (s *State) decideReview(c *art.ReviewQuestion, by id.ID, env *entity.Env) (entity.Outcome, error) {
	malformed := func(key []byte) bool { return len(key) != len(id.ID{}) }
	switch {
	case len(c.Keys) == 0, len(c.Keys) > MaxReviewKeys, slices.ContainsFunc(c.Keys, malformed):
		return entity.Outcome{}, entity.Invalid("question")
	case env.ClusterVersion < HelpCentreSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	}
	reviewed := emit(&art.Event{Body: &art.Event_QuestionReviewed{
		QuestionReviewed: &art.QuestionReviewed{Keys: c.Keys, Undo: c.Undo},
	}})
	if len(c.Article) == 0 {
		return reviewed, nil
	}
	old := s.all[id.FromBytes(c.Article)]
	if old == nil {
		return entity.Outcome{}, entity.ErrUnknownEntity
	}
	changed := proto.CloneOf(old.Article)
	changed.Category = s.categoryOf(old)
	if !old.hasQuestion(TextHash(c.Text)) {
		changed.Questions = append(changed.Questions, c.Text)
	}
	out, err := s.decidePut(&art.Put{Article: changed, SetQuestions: true}, by, env)
	if err != nil {
		return entity.Outcome{}, err
	}
	out.Events = append(out.Events, reviewed.Events...)
	return out, nil
}

// filterQuestions leaves out the questions that were reviewed, and those for an article that is
// deleted, has the question already, or that the editor may not change.
func (s *State) filterQuestions(c *art.FilterQuestions, by id.ID, config *centre.Config) *art.Reply {
	reviewed := func(key []byte) bool {
		_, ok := s.reviewed[id.FromBytes(key)]
		return ok
	}
	reply := &art.Reply{}
	for n, q := range c.Candidates {
		if len(reply.OpenQuestions) == int(c.Limit) {
			break
		}
		if slices.ContainsFunc(q.Keys, reviewed) {
			continue
		}
		open := &art.OpenQuestion{Candidate: uint32(n)}
		if len(q.Article) > 0 {
			a := s.all[id.FromBytes(q.Article)]
			if a == nil || !ManagedBy(a.Article, config, by) || a.hasQuestion(q.TextHash) {
				continue
			}
			open.Title = a.Title
		}
		reply.OpenQuestions = append(reply.OpenQuestions, open)
	}
	return reply
}

// TextHash is equal for questions that differ only in case, accents, punctuation and greetings.
// Thousands of hashes fit into one request between nodes, which their texts might not.
func TextHash(question string) []byte {
	sum := sha256.Sum256([]byte(gist(split(question))))
	return sum[:8]
}

func (a *article) hasQuestion(hash []byte) bool {
	return slices.ContainsFunc(a.Questions, func(q string) bool { return bytes.Equal(TextHash(q), hash) })
}
