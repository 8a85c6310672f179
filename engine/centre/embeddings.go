package centre

import (
	"cmp"
	"time"
)

// How long the searches of people wait for the embeddings server.
const (
	MinEmbeddingsWait     = 100 * time.Millisecond
	DefaultEmbeddingsWait = 300 * time.Millisecond
	MaxEmbeddingsWait     = 2 * time.Second
)

// EmbeddingsObject has no list of settings, because its command has a secret.
var EmbeddingsObject = Object{Kind: "embeddings", Since: 6}

// Enabled reports whether articles are also found by meaning. e may be nil.
func (e *Embeddings) Enabled() bool { return e.GetUrl() != "" }

// Wait returns how long the searches of people wait for the server. e may be nil.
func (e *Embeddings) Wait() time.Duration {
	return cmp.Or(time.Duration(e.GetWaitMs())*time.Millisecond, DefaultEmbeddingsWait)
}
