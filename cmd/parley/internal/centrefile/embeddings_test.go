package centrefile_test

import (
	"strings"
	"testing"

	"parley/node/nodetest"
)

func TestTheEmbeddingsServer(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		without := r.export()
		r.env["KEY"] = "hunter2"
		shown := r.apply(`embeddings: {url: "http://model.test/v1", model: small, wait: 500ms, key: "${KEY}"}`)
		r.apply(without)
		exported := r.export()
		if strings.Contains(shown+exported, "hunter2") || !strings.Contains(exported, "key: ${EMBEDDINGS_KEY}") {
			t.Error(shown, exported)
		}
		if !strings.Contains(exported, "wait: 500ms") || r.plan(exported).Changes() > 0 {
			t.Error("the export differs from the centre")
		}
		r.apply(`embeddings: {}`)
		equal(t, r.export(), without)
	})
}
