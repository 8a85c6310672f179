package meaning

import "parley/gateway/protocol"

// Warning returns a sentence for the status of the cluster while the server fails or is slow, or "".
// It leaves out the reason, which may name the server's address.
func (s *Search) Warning() string {
	switch status := s.Status(); {
	case status.State == protocol.EmbeddingsFailing:
		return "the embeddings server fails or is slow, so articles are found by words alone"
	case status.Slow:
		return "the embeddings server is slower than searches wait, so only the assistant uses it"
	}
	return ""
}
