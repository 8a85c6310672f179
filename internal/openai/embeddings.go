package openai

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"parley/internal/outgoing"
)

// maxDimensions limits the memory of a vector. The largest common models have 4,096.
const maxDimensions = 8192

// Embed returns a vector for each text, all of one length. It makes one attempt.
//
// Errors: *Error, and that of the context if it was cancelled.
func Embed(
	ctx context.Context, out *outgoing.Client, m Model, texts []string, now func() time.Time,
) ([][]float32, error) {
	body, _ := json.Marshal(map[string]any{"model": m.Name, "input": texts}) // strings always encode
	resp, err := post(ctx, out, m, "/embeddings", body, now)
	var vectors [][]float32
	if err == nil {
		defer resp.Body.Close()
		vectors, err = readVectors(resp.Body, len(texts))
	}
	switch {
	case err == nil:
		return vectors, nil
	case errors.Is(ctx.Err(), context.Canceled):
		return nil, context.Canceled
	}
	return nil, explain(err, m.Key)
}

// RateLimited reports whether an error is a rate limit that ends by itself, and how long the server
// has asked to wait; 0 if it has not said so.
func RateLimited(err error) (wait time.Duration, limited bool) {
	e, is := errors.AsType[*Error](err)
	if !is || e.Status != http.StatusTooManyRequests {
		return 0, false
	}
	return e.retryAfter, e.temporary
}

func readVectors(r io.Reader, count int) ([][]float32, error) {
	body, err := io.ReadAll(r)
	if err != nil {
		return nil, err
	}
	type item struct {
		Index     int
		Embedding []float32
	}
	var answer struct{ Data []item }
	if json.Unmarshal(body, &answer) != nil || answer.Data == nil {
		return nil, &Error{Reason: "the answer is not one of the embeddings API", Detail: string(body)}
	}
	if len(answer.Data) != count {
		reason := fmt.Sprintf("the answer has %d vectors instead of %d", len(answer.Data), count)
		return nil, &Error{Reason: reason}
	}
	// The order of a server that sends no indexes is kept.
	slices.SortStableFunc(answer.Data, func(a, b item) int { return a.Index - b.Index })
	vectors := make([][]float32, count)
	for i, item := range answer.Data {
		vectors[i] = item.Embedding
		switch {
		case !slices.ContainsFunc(vectors[i], func(x float32) bool { return x != 0 }):
			return nil, &Error{Reason: "the answer has an empty vector"}
		case len(vectors[i]) != len(vectors[0]):
			return nil, &Error{Reason: "the vectors of the answer differ in length"}
		case len(vectors[i]) > maxDimensions:
			return nil, &Error{Reason: fmt.Sprintf("a vector has more than %d numbers", maxDimensions)}
		}
	}
	return vectors, nil
}
