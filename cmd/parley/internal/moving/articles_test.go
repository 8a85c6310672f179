package moving_test

import (
	"context"
	"strings"
	"testing"

	"parley/client"
	"parley/cmd/parley/internal/moving"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// articleStates returns the titles of all articles with their states.
func (r *rig) articleStates() string {
	var all []string
	for _, a := range ask[protocol.ArticlesOK](r, "articles", object{"states": []string{"published", "internal", "draft"}}).Articles {
		all = append(all, a.Title+" "+a.State)
	}
	return strings.Join(all, ", ")
}

func TestAMovePublishesNoArticle(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		for title, state := range map[string]string{"A": "published", "B": "internal", "C": "draft"} {
			ask[any](a, "put_article", protocol.Article{Title: title, Text: "Text", State: state})
		}
		folder, text := a.export()
		// An older release imports the first record as before, and publishes nothing under a key that it does not know.
		has(t, text, `{"article":{"title":"A","text":"Text"}}`, `{"unpublished_article":{"title":"B"`, `{"unpublished_article":{"title":"C"`)
		b.imports(folder, "articles: 3 created")
		b.imports(folder, "articles: 3 unchanged")
		stateless := &moving.Article{Title: "D", Text: "Text"}
		b.imports(recordList{{UnpublishedArticle: stateless}}, "articles: 1 created")
		equal(t, b.articleStates(), "A published, B internal, C draft, D draft")

		upgrading := newRigWith(t, gatewaytest.Options{ClusterVersion: 4})
		upgrading.imports(folder, "articles: 1 created, 2 refused", `"C": This is available after the upgrade`)
		equal(t, upgrading.articleStates(), "A published")
	})
}

func TestArticlesAreExportedFromAReleaseWithoutStates(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		ask[any](r, "put_article", protocol.Article{Title: "Returns", Text: "Within 30 days."})
		r.API = func(ctx context.Context, command string, body, ok any) error {
			if find, is := body.(protocol.FindArticles); is && find.States != nil {
				return &client.Error{Code: protocol.UnknownField}
			}
			return r.send(ctx, command, body, ok)
		}
		has(t, r.exported(), "Within 30 days.")
	})
}

func TestZendeskArticles(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(answers{"/help_center/articles": object{"articles": []object{
			{"title": "A", "body": "Text", "user_segment_id": nil},
			{"title": "B", "body": "Text", "user_segment_id": 7},
			{"title": "C", "body": "Text", "user_segment_ids": []int{7, 8}},
			{"title": "D", "body": "Text", "draft": true, "user_segment_id": 7},
		}}}.zendesk(), `"B" is for all agents and no customers`)
		equal(t, r.articleStates(), "A published, B internal, C internal, D draft")
	})
}
