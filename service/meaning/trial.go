package meaning

import (
	"context"
	"errors"
	"strings"
	"time"

	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/internal/outgoing"
)

// TryTimeout limits Try.
const TryTimeout = 20 * time.Second

// Try sends a server a full batch as the indexer does, and then a question as a search does that
// waits for wait. It measures the second, because the first opens the connection and may load the
// model.
func Try(
	ctx context.Context, out *outgoing.Client, server openai.Model, wait time.Duration, now func() time.Time,
) *protocol.TestEmbeddingsOK {
	ctx, cancel := context.WithTimeout(ctx, TryTimeout)
	defer cancel()
	batches := batcher{size: batchTexts, send: func(texts []string) ([][]float32, error) {
		return openai.Embed(ctx, out, server, texts, now)
	}}
	ok := &protocol.TestEmbeddingsOK{}
	for _, texts := range [][]string{unrelated, {sample}} {
		began := now()
		vectors, err := batches.embed(texts)
		took := now().Sub(began)
		if err != nil {
			return &protocol.TestEmbeddingsOK{Failure: describe(err), TookMS: took.Milliseconds()}
		}
		ok.Dimensions = len(vectors[0])
		ok.TookMS = took.Milliseconds()
		ok.Slow = took > wait
	}
	return ok
}

// describe includes the server's own words, which can quote nothing but the sample texts.
func describe(err error) string {
	if failed, is := errors.AsType[*openai.Error](err); is {
		return strings.TrimSuffix(failed.Reason+": "+failed.Detail, ": ")
	}
	return err.Error()
}
