package meaning

import "parley/gateway/protocol"

// Warning returns a sentence for the status of the cluster while the server fails, or "".
// It leaves out the reason, which may name the server's address.
func (s *Search) Warning() string {
	if s.Status().State != protocol.EmbeddingsFailing {
		return ""
	}
	return "the embeddings server fails or is slow, so articles are found by words alone"
}
