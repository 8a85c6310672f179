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

// Try sends a sample question to a server. It measures a second request, because the first one
// opens the connection and may load the model.
func Try(
	ctx context.Context, out *outgoing.Client, server openai.Model, now func() time.Time,
) *protocol.TestEmbeddingsOK {
	ctx, cancel := context.WithTimeout(ctx, TryTimeout)
	defer cancel()
	ok := &protocol.TestEmbeddingsOK{}
	for range 2 {
		began := now()
		vectors, err := openai.Embed(ctx, out, server, []string{sample}, now)
		took := now().Sub(began)
		if err != nil {
			return &protocol.TestEmbeddingsOK{Failure: describe(err), TookMS: took.Milliseconds()}
		}
		ok.Dimensions = len(vectors[0])
		ok.TookMS = took.Milliseconds()
		ok.Slow = took > MaxWait
	}
	return ok
}

// describe includes the server's own words, which can quote nothing but the sample.
func describe(err error) string {
	if failed, is := errors.AsType[*openai.Error](err); is {
		return strings.TrimSuffix(failed.Reason+": "+failed.Detail, ": ")
	}
	return err.Error()
}
