package service

import "parley/gateway/protocol"

// Pages of history and of lists.
const (
	PageDefault = 50
	maxPage     = 200
	PageBytes   = 64 << 10
)

// Fitting shortens a page to PageBytes and reports whether it removed anything. It keeps the newest events if the page was
// requested backwards, otherwise the oldest, and always at least one. Without this limit a page of the longest texts would be
// larger than the buffer of a session, which is for several answers.
func Fitting[T any](page []T, backwards bool) (kept []T, cut bool) {
	size := 0
	for n := range page {
		i := n
		if backwards {
			i = len(page) - 1 - n
		}
		length, err := protocol.SizeOfJSON(page[i : i+1])
		if size += length - len("[]"); n == 0 || err == nil && size <= PageBytes {
			continue
		}
		if backwards {
			return page[i+1:], true
		}
		return page[:i], true
	}
	return page, false
}
