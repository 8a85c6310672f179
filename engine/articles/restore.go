package articles

import (
	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/art"
)

// decideRestore adds a deleted article again. It becomes a draft, because it may have been
// deleted for being wrong. An article that exists stays as it is, so the command can be repeated.
func (s *State) decideRestore(deleted *art.Article, by id.ID, env *entity.Env) (entity.Outcome, error) {
	article := id.FromBytes(deleted.GetId())
	switch {
	case article.IsZero():
		return entity.Outcome{}, entity.Invalid("article")
	case !ManagedBy(deleted, env.Config, by):
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < HelpCentreSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case s.all[article] != nil:
		return entity.Outcome{}, nil
	case len(s.all) >= MaxArticles:
		return entity.Outcome{}, ErrTooMany
	}
	a := proto.CloneOf(deleted)
	a.Visibility = art.Visibility_DRAFT
	if err := check(a, env); err != nil {
		return entity.Outcome{}, err
	}
	return emit(&art.Event{Body: &art.Event_ArticlePut{ArticlePut: &art.ArticlePut{Article: a}}}), nil
}
