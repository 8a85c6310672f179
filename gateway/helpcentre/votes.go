package helpcentre

import (
	"cmp"
	"net/http"
	"sync"
	"time"

	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

const (
	maxVoteBytes = 1 << 10
	// A generation of voters ends after this time or with this number, which takes about 4 MB.
	votersFor = 24 * time.Hour
	maxVoters = 100_000
)

// takesVotes reports whether the cluster can store votes.
func takesVotes(env *service.Env) bool {
	return env.Backend.ClusterVersion() >= articles.HelpCentreSince
}

// vote counts an answer to "Was this helpful?", and leads back to the article.
func (s *server) vote(w http.ResponseWriter, r *http.Request) {
	from, failed := s.admit(r)
	if failed != nil {
		s.refuse(w, failed)
		return
	}
	if !takesVotes(s.svc.Env) {
		s.refuse(w, service.Fault(entity.ErrClusterVersion))
		return
	}
	// Another site could make each of its visitors vote.
	if r.Header.Get("Sec-Fetch-Site") == "cross-site" {
		s.refuse(w, protocol.NewError(protocol.Forbidden))
		return
	}
	req := requestOf(r)
	article, err := id.Parse(id.Articles, req.article)
	if err != nil {
		s.refuse(w, protocol.NewError(protocol.NotFound))
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxVoteBytes)
	req.voted = clean(r.PostFormValue("helpful"))
	if req.voted != "yes" && req.voted != "no" {
		s.refuse(w, service.Invalid("helpful"))
		return
	}
	// The page that the reader gets next shows whether the article is public, and it is cached.
	page, _, failed := s.load(r.Context(), from, req)
	if page == nil {
		s.refuse(w, failed)
		return
	}
	if failed == nil && s.voters.add(voter{from.As16(), article}, s.svc.Now()) {
		s.svc.CountVote(article, req.voted == "yes")
	}
	name := cmp.Or(page.name, req.article)
	// http.Redirect would make the address absolute, without the path of a proxy.
	w.Header().Set("Location", withQuery(name, "lang", req.chosen, "voted", req.voted)+"#vote")
	w.WriteHeader(http.StatusSeeOther)
}

// voter is an address that has voted on an article. A cookie would not stop a program.
type voter struct {
	address [16]byte
	article id.ID
}

// voters remembers two generations of voters, only in the memory of this node.
type voters struct {
	mu struct {
		sync.Mutex
		current, previous map[voter]bool
		since             time.Time // the start of the current generation
	}
}

// add reports whether a voter is new.
func (v *voters) add(who voter, now time.Time) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if now.Sub(v.mu.since) >= votersFor || len(v.mu.current) >= maxVoters {
		v.mu.previous = v.mu.current
		v.mu.current = map[voter]bool{}
		v.mu.since = now
	}
	known := v.mu.current[who] || v.mu.previous[who]
	v.mu.current[who] = true
	return !known
}
