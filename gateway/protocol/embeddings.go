package protocol

// Embeddings is a model at a server that offers the embeddings API of OpenAI.
type Embeddings struct {
	URL    string  `json:"url,omitempty" doc:"such as https://api.openai.com/v1; without url and model, articles are found by their words alone"`
	Model  string  `json:"model,omitempty" doc:"as the server calls the model"`
	Key    *string `json:"key,omitempty" secret:"true" doc:"can be set and never read. Without the field the key stays, unless scheme, host or port of url change. An empty text removes it"`
	WaitMS int64   `json:"wait_ms,omitempty" doc:"how long searches and suggestions wait for the server, 100 to 2000; default 300. The assistant always waits 2000. Needs cluster version 7"`
	HasKey bool    `json:"has_key,omitempty" doc:"in answers: a key is stored"`
}

// PutEmbeddings replaces the settings of the embeddings server.
type PutEmbeddings struct {
	Embeddings
	Expected
}

// EmbeddingsOK is the answer to embeddings.
type EmbeddingsOK struct {
	Embeddings Embeddings       `json:"embeddings"`
	Status     EmbeddingsStatus `json:"status" doc:"of the node that answers; each node has its own vectors"`
	Version    uint64           `json:"version" doc:"of the configuration"`
}

// The states of the search by meaning.
const (
	EmbeddingsOff      = "off"
	EmbeddingsPaused   = "paused"
	EmbeddingsIndexing = "indexing"
	EmbeddingsReady    = "ready"
	EmbeddingsFailing  = "failing"
)

// EmbeddingsStatus says whether a node finds articles by meaning.
type EmbeddingsStatus struct {
	State    string `json:"state" enum:"off,paused,indexing,ready,failing" doc:"words alone decide unless it is ready; paused: after a restore"`
	Slow     bool   `json:"slow,omitempty" doc:"it is ready, but the last answers took longer than wait_ms, so only the assistant uses the server"`
	Articles int    `json:"articles" doc:"the published and the internal ones"`
	Indexed  int    `json:"indexed" doc:"how many of them have their vectors"`
	Failure  string `json:"failure,omitempty" doc:"the reason of the last failure"`
	FailedAt int64  `json:"failed_at,omitempty"`
}

// TestEmbeddingsOK is the result of requests with sample texts.
type TestEmbeddingsOK struct {
	Failure    string `json:"failure,omitempty" doc:"why the server has returned no vector"`
	Dimensions int    `json:"dimensions,omitempty" doc:"the length of the vector"`
	TookMS     int64  `json:"took_ms"`
	Slow       bool   `json:"slow,omitempty" doc:"a search would not have waited for this answer"`
}
