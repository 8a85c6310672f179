package centre

// EmbeddingsObject has no list of settings, because its command has a secret.
var EmbeddingsObject = Object{Kind: "embeddings", Since: 6}

// Enabled reports whether articles are also found by meaning. e may be nil.
func (e *Embeddings) Enabled() bool { return e.GetUrl() != "" }
