package moving_test

import (
	"context"
	"encoding/json"
	"testing"

	"parley/client"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestTheEmbeddingsServerMovesIfItsAddressIsAllowed(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b, strict := newRig(t), newOtherRig(t), newOtherRig(t)
		ask[any](a, "put_embeddings", protocol.Embeddings{URL: "https://model.test/v1", Model: "small"})
		folder, _ := a.export()
		b.imports(folder)
		equal(t, ask[protocol.EmbeddingsOK](b, "embeddings", object{}).Embeddings.Model, "small")

		strict.API = func(ctx context.Context, command string, body, ok any) error {
			if _, planned := body.(json.RawMessage); planned && command == "put_embeddings" {
				return &client.Error{Code: protocol.Invalid, Details: json.RawMessage(`{"field":"url"}`)}
			}
			return strict.send(ctx, command, body, ok)
		}
		strict.imports(folder, "search by meaning is off")
	})
}
