package actors

import (
	"testing"
	"time"
)

func TestRetryIsChecked(t *testing.T) {
	good := RetryPolicy{Timeout: time.Second, First: time.Second, Most: time.Minute, Deadline: time.Hour}
	tests := []struct {
		name   string
		change func(*RetryPolicy)
		ok     bool
	}{
		{"good", func(*RetryPolicy) {}, true},
		{"no timeout", func(r *RetryPolicy) { r.Timeout = 0 }, false},
		{"no first delay", func(r *RetryPolicy) { r.First = 0 }, false},
		{"longest delay below the first", func(r *RetryPolicy) { r.Most = time.Millisecond }, false},
		{"no deadline", func(r *RetryPolicy) { r.Deadline = 0 }, false},
	}
	for _, tt := range tests {
		r := good
		tt.change(&r)
		if err := r.Validate(); (err == nil) != tt.ok {
			t.Errorf("%s: %v", tt.name, err)
		}
	}
}
