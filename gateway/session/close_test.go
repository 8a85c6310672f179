package session_test

import (
	"io"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/gateway/protocol"
)

// A browser reports a close, and connects again, only when the server has ended the connection.
func TestTheServerHangsUpAfterBothCloseFrames(t *testing.T) {
	tests := []struct {
		name  string
		begin func(*rig, *client)
		want  int
	}{
		{"the server begins", func(r *rig, _ *client) { r.server.Drain() }, protocol.CloseDraining},
		{"the client begins", func(_ *rig, c *client) {
			goodbye := websocket.FormatCloseMessage(websocket.CloseNormalClosure, "")
			_ = c.ws.WriteMessage(websocket.CloseMessage, goodbye)
		}, websocket.CloseNormalClosure},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				c, _ := r.customer(1)
				began := time.Now()
				tt.begin(r, c)
				var err error
				for err == nil {
					_, err = c.read()
				}
				if !websocket.IsCloseError(err, tt.want) {
					t.Fatalf("the connection ends with %v", err)
				}
				_, err = io.Copy(io.Discard, c.ws.NetConn())
				if waited := time.Since(began); err != nil || waited > 0 {
					t.Errorf("the server hangs up after %v: %v", waited, err)
				}
			})
		})
	}
}
