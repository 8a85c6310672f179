package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/node/admin"
)

// crashPath, followed by a kind and a name, crashes an actor on a node of the demo's cluster.
const crashPath = "/demo/crash/"

// crashReport describes the restart of an actor (web/demo/nodes/state.ts).
type crashReport struct {
	Before string  `json:"before"` // the state that the crashed actor has shown
	After  string  `json:"after"`  // the state that the new actor has shown
	MS     float64 `json:"ms"`     // from the crash to the first answer of the new actor
}

func serveCrash(w http.ResponseWriter, r *http.Request, page *startPage) {
	if page.clusterURL == "" {
		http.NotFound(w, r)
		return
	}
	if !requireJSON(w, r) {
		return
	}
	target := admin.NamedEntity{Kind: r.PathValue("kind"), Name: r.PathValue("name")}
	report, err := page.crash(r.Context(), target)
	switch {
	case errors.Is(err, entity.ErrUnknownEntity):
		http.Error(w, fmt.Sprintf("there is no %s %s", target.Kind, target.Name), http.StatusNotFound)
	case errors.Is(err, actors.ErrNotHere), errors.Is(err, actors.ErrBusy):
		http.Error(w, "the actor is moving to another node or out of memory: try again", http.StatusConflict)
	case err != nil:
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	default:
		writeJSON(w, report)
	}
}

// crash makes an actor panic, and reads the entity's state before and after that.
func (p *startPage) crash(ctx context.Context, target admin.NamedEntity) (report crashReport, err error) {
	n := p.node.Core().Actors
	ref, err := findEntity(ctx, n, target)
	if err != nil {
		return report, err
	}
	if report.Before, err = describeEntity(ctx, n, ref); err != nil { // it also loads the entity
		return report, err
	}
	start := p.elapsed()
	if err := n.Crash(ctx, ref); err != nil {
		return report, err
	}
	report.After, err = describeEntity(ctx, n, ref)
	report.MS = float64(p.elapsed()-start) / float64(time.Millisecond)
	return report, err
}

// findEntity returns the entity that GET /cluster/entities lists under a name. Errors: entity.ErrUnknownEntity.
func findEntity(ctx context.Context, n *actornode.Node, e admin.NamedEntity) (id.Ref, error) {
	switch e.Kind {
	case "agent":
		for agent, a := range n.Config().Agents {
			if a.Name == e.Name {
				return id.Ref{Kind: id.Agent, ID: agent}, nil
			}
		}
	case "queue":
		for queue, q := range n.Config().Queues {
			if q.Name == e.Name {
				return id.Ref{Kind: id.Queue, ID: queue}, nil
			}
		}
	case "conversation":
		if number, err := strconv.ParseUint(strings.TrimPrefix(e.Name, "#"), 10, 64); err == nil {
			return n.Find(ctx, number)
		}
	}
	return id.Ref{}, entity.ErrUnknownEntity
}

// describeEntity asks an entity's actor for its state, and returns it in a few words.
func describeEntity(ctx context.Context, n *actornode.Node, r id.Ref) (string, error) {
	view, err := n.View(ctx, r)
	if errors.Is(err, entity.ErrUnknownEntity) {
		return "no events yet", nil
	}
	switch v := view.(type) {
	case *conv.View:
		return fmt.Sprintf("%s, at event %d", inWords(v.Status), v.Seq), err
	case *agt.View:
		return fmt.Sprintf("%s, %d of %d slots in use", inWords(v.Presence), v.Workload, v.Limit), err
	case *que.Digest:
		return fmt.Sprintf("%d waiting", v.Waiting), err
	}
	return "", err
}

// inWords turns ON_HOLD into "on hold".
func inWords(constant fmt.Stringer) string {
	return strings.ToLower(strings.ReplaceAll(constant.String(), "_", " "))
}
