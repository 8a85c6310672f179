package server

import (
	"context"
	"net/http"
	"slices"

	"parley/demo"
)

// colleaguePath, followed by a name, gives the cluster's process the link of a simulated agent.
const colleaguePath = "/demo/colleagues/"

// colleagueLink returns the sign-in link of a simulated agent, or "" for a deactivated one.
func (p *startPage) colleagueLink(ctx context.Context, colleague demo.Person) (string, error) {
	actors := p.node.Core().Actors
	known := actors.Config().Agent(colleague.ID)
	if known.GetDeactivated() {
		return "", nil
	}
	if known == nil {
		if err := demo.AddColleague(ctx, actors, colleague); err != nil {
			return "", err
		}
	}
	return p.node.SignInLink(ctx, colleague.ID)
}

func serveColleagueLink(w http.ResponseWriter, r *http.Request, page *startPage) {
	if !requireJSON(w, r) {
		return
	}
	i := slices.IndexFunc(demo.Colleagues, func(p demo.Person) bool { return p.Name == r.PathValue("name") })
	if i < 0 {
		http.NotFound(w, r)
		return
	}
	link, err := page.colleagueLink(r.Context(), demo.Colleagues[i])
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	writeJSON(w, link)
}
