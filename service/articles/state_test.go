package articles_test

import (
	"testing"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A node of cluster version 4 would publish every article.
func TestOnlyPublishedArticlesBeforeVersion5(t *testing.T) {
	RunWith(t, gatewaytest.Options{ClusterVersion: 4}, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		for state, want := range map[string]string{"": "", "published": "", "internal": "cluster_version", "draft": "cluster_version"} {
			if a := boss.Call("put_article", protocol.Article{Title: "Returns", Text: "Within 30 days.", State: state}); a.Code() != want {
				t.Errorf("the state %q: %s", state, a)
			}
		}
		// The knowledge base would refuse the missing title first, so this answer shows that it was not asked.
		if a := boss.Call("put_article", protocol.Article{Text: "Within 30 days.", State: "draft"}); a.Code() != "cluster_version" {
			t.Errorf("a draft was passed on: %s", a)
		}
		for state, want := range map[string]int{"published": 2, "draft": 0} {
			if found := Do[protocol.ArticlesOK](boss, "articles", protocol.FindArticles{States: []string{state}}).Articles; len(found) != want {
				t.Errorf("the state %q: %+v", state, found)
			}
		}
	})
}

func TestUnknownStatesOfArticlesAreRefused(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		if a := boss.Call("put_article", protocol.Article{Title: "Returns", Text: "Within 30 days.", State: "Draft"}); a.Detail("field") != "state" {
			t.Errorf("put_article: %s", a)
		}
		if a := boss.Call("articles", protocol.FindArticles{States: []string{"hidden"}}); a.Detail("field") != "states" {
			t.Errorf("articles: %s", a)
		}
	})
}
