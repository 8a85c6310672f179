package scenario

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestIndexedNeedsAllReplicasAndAllConsumers(t *testing.T) {
	node := func(searchable, lag int) string {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/search" {
				fmt.Fprintf(w, `{"conversations":%d}`, searchable)
			} else {
				fmt.Fprintf(w, "parley_feed_lag_entries{consumer=\"list\"} 0\nparley_feed_lag_entries{consumer=\"audit\"} %d\n", lag)
			}
		}))
		t.Cleanup(server.Close)
		return server.URL
	}
	tests := []struct {
		name  string
		other string
		want  bool
	}{
		{"caught up", node(5, 0), true},
		{"a search index lacks one", node(4, 0), false},
		{"a consumer is behind", node(5, 3), false},
	}
	for _, tt := range tests {
		if got, err := indexed(t.Context(), []string{node(5, 0), tt.other}, 10); got != tt.want || err != nil {
			t.Errorf("%s: got %v, %v", tt.name, got, err)
		}
	}
}
