package client_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/client"
	"parley/gateway/protocol"
)

// gateway is a server that hands over each connection, numbered from 0, after its first frame, which is hello.
func gateway(t *testing.T, greeted func(n int, ws *websocket.Conn)) string {
	t.Helper()
	up := websocket.Upgrader{Subprotocols: []string{client.Subprotocol}}
	numbers := make(chan int, 1)
	numbers <- 0
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ws, err := up.Upgrade(w, r, nil)
		if err != nil {
			t.Error(err)
			return
		}
		defer ws.Close()
		n := <-numbers
		numbers <- n + 1
		if _, _, err := ws.ReadMessage(); err != nil {
			return
		}
		greeted(n, ws)
	}))
	t.Cleanup(s.Close)
	return s.URL
}

// answer answers hello, the first command of a connection.
func answer(t *testing.T, ws *websocket.Conn, others ...string) {
	ok, err := json.Marshal(protocol.HelloOK{Now: time.Now().UnixMilli(), Gateways: others})
	if err == nil {
		err = ws.WriteJSON(client.Frame{Re: 1, OK: ok})
	}
	if err != nil {
		t.Error(err)
	}
}

// stay reads until the client disconnects.
func stay(ws *websocket.Conn) {
	for {
		if _, _, err := ws.ReadMessage(); err != nil {
			return
		}
	}
}

// A gateway that stops may send bye instead of an answer to hello. The session then connects to the next one without waiting
// for the answer.
func TestAByeInsteadOfHellosAnswer(t *testing.T) {
	resumed := make(chan string, 8)
	second := gateway(t, func(_ int, ws *websocket.Conn) { answer(t, ws); stay(ws) })
	first := gateway(t, func(n int, ws *websocket.Conn) {
		if n == 0 {
			answer(t, ws, "ws"+strings.TrimPrefix(second, "http")+"/ws")
			return // and closes it
		}
		_ = ws.WriteJSON(map[string]any{"ev": "bye", "body": protocol.Bye{Why: "draining", ReconnectMS: 1}})
		_ = ws.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(protocol.CloseDraining, "draining"))
		stay(ws)
	})
	s, err := client.Open(t.Context(), client.SessionOptions{
		Gateways: []string{first}, Hello: map[string]any{"role": "customer"}, Events: func(client.Frame) {}, Answer: time.Minute,
		Noted: func(n client.Note) {
			if n.What == client.Resumed {
				resumed <- n.Gateway
			}
		},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	select {
	case where := <-resumed:
		if where != second {
			t.Errorf("resumed at %s, want the second gateway, %s", where, second)
		}
	case <-time.After(10 * time.Second):
		t.Error("it waits for the answer of a gateway that said bye")
	}
}

// A session goes to the gateway that bye names, and returns if that one refuses the connection.
func TestAByeThatNamesAGateway(t *testing.T) {
	serve := func(_ int, ws *websocket.Conn) { answer(t, ws); stay(ws) }
	socketOf := func(url string) string { return "ws" + strings.TrimPrefix(url, "http") + "/ws" }
	refusing := httptest.NewServer(http.NotFoundHandler())
	defer refusing.Close()
	for _, named := range []string{gateway(t, serve), refusing.URL} {
		fallback := gateway(t, serve)
		first := gateway(t, func(n int, ws *websocket.Conn) {
			answer(t, ws, socketOf(fallback))
			if n == 0 {
				bye := protocol.Bye{Why: "draining", ReconnectMS: 1, Gateway: socketOf(named)}
				_ = ws.WriteJSON(map[string]any{"ev": "bye", "body": bye})
				_ = ws.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(protocol.CloseDraining, ""))
			}
			stay(ws)
		})
		resumed := make(chan string, 8)
		s, err := client.Open(t.Context(), client.SessionOptions{
			Gateways: []string{first}, Hello: map[string]any{"role": "customer"}, Events: func(client.Frame) {},
			Noted: func(n client.Note) {
				if n.What == client.Resumed {
					resumed <- n.Gateway
				}
			},
		}, nil)
		if err != nil {
			t.Fatal(err)
		}
		want := named
		if named == refusing.URL {
			want = first
		}
		if got := <-resumed; got != want {
			t.Errorf("resumed at %s, want %s", got, want)
		}
		s.Close()
	}
}

// A client that is moved to another gateway has lost nothing. Such a move must not be counted as a fault.
func TestAMoveIsNotALoss(t *testing.T) {
	notes := make(chan client.Note, 8)
	serve := func(_ int, ws *websocket.Conn) { answer(t, ws); stay(ws) }
	first, second := gateway(t, serve), gateway(t, serve)
	s, err := client.Open(t.Context(), client.SessionOptions{
		Gateways: []string{first}, Hello: map[string]any{"role": "customer"}, Events: func(client.Frame) {},
		Noted: func(n client.Note) { notes <- n },
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	s.Move(second)
	if n := <-notes; n.What != client.Moved || n.From != first || n.Gateway != second {
		t.Errorf("%+v is noted, want a move from %s to %s", n, first, second)
	}
}

// A client that only listens detects that a gateway has stopped without a message, and gets the next event through another
// one.
func TestASilentGatewayIsLeft(t *testing.T) {
	second := gateway(t, func(_ int, ws *websocket.Conn) {
		answer(t, ws)
		_ = ws.WriteJSON(client.Frame{Ev: "message", Conv: "cnv_1", Seq: 7})
		for {
			var asked struct {
				ID  uint64 `json:"id"`
				Cmd string `json:"cmd"`
			}
			if ws.ReadJSON(&asked) != nil {
				return
			}
			if asked.Cmd == "ping" {
				_ = ws.WriteJSON(client.Frame{Re: asked.ID, OK: json.RawMessage("{}")})
			}
		}
	})
	first := gateway(t, func(_ int, ws *websocket.Conn) {
		answer(t, ws, "ws"+strings.TrimPrefix(second, "http")+"/ws")
		stay(ws)
	})
	lines := make(chan client.Frame, 8)
	s, err := client.Open(t.Context(), client.SessionOptions{
		Gateways: []string{first}, Hello: map[string]any{"role": "customer"}, Events: func(f client.Frame) { lines <- f }, Silence: time.Second,
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	select {
	case f := <-lines:
		if f.Seq != 7 {
			t.Errorf("%+v came", f)
		}
	case <-time.After(30 * time.Second):
		t.Error("it waits for a gateway that says nothing any more")
	}
}

// A restored centre has used the numbers 2 and 3 for other events, and accepts the cursor. The session reads the conversation again.
func TestARestoredCentreHasOtherEventsUnderTheSameNumbers(t *testing.T) {
	event := func(seq uint64, ev string) client.Frame { return client.Frame{Conv: "cnv_1", Seq: seq, Ev: ev} }
	url := gateway(t, func(n int, ws *websocket.Conn) {
		reply := func(re uint64, ok any) {
			body, _ := json.Marshal(ok)
			_ = ws.WriteJSON(client.Frame{Re: re, OK: body})
		}
		if n == 0 {
			reply(1, protocol.HelloOK{Epoch: "a"})
			_ = ws.WriteJSON(event(2, "lost"))
			return
		}
		reply(1, protocol.HelloOK{Epoch: "b", Resumed: []protocol.Resumed{{Conv: "cnv_1", Seq: 2}}, Conversations: []protocol.Conv{{Conv: "cnv_1", Seq: 3}}})
		_ = ws.WriteJSON(event(3, "three"))
		var history protocol.Request
		if err := ws.ReadJSON(&history); err != nil {
			t.Error(err)
		}
		reply(history.ID, map[string]any{"events": []client.Frame{event(1, "one"), event(2, "two"), event(3, "three")}})
		_ = ws.WriteJSON(event(4, "four"))
		stay(ws)
	})
	got := make(chan string, 16)
	s, err := client.Open(t.Context(), client.SessionOptions{
		Gateways: []string{url}, Hello: map[string]any{"role": "customer"}, Events: func(f client.Frame) { got <- f.Ev },
		Noted: func(n client.Note) {
			if n.What == client.TooOld {
				got <- "too old"
			}
		},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, want := range []string{"lost", "too old", "one", "two", "three", "four"} {
		if ev := <-got; ev != want {
			t.Fatalf("got %q, want %q", ev, want)
		}
	}
}

// DoAll sends before any answer has come, and repeats only the commands from the first one without a final answer.
func TestDoAllRepeatsWhatIsNotAnswered(t *testing.T) {
	sent := make(chan string, 8)
	url := gateway(t, func(n int, ws *websocket.Conn) {
		answer(t, ws)
		requests := make([]protocol.Request, 3-n)
		for i := range requests {
			if err := ws.ReadJSON(&requests[i]); err != nil {
				t.Error(err)
			}
			sent <- requests[i].Cmd
		}
		_ = ws.WriteJSON(client.Frame{Re: requests[0].ID})
		if n > 0 {
			_ = ws.WriteJSON(client.Frame{Re: requests[1].ID, Error: &client.Error{Code: protocol.Forbidden}})
			stay(ws)
		}
	})
	s, err := client.Open(t.Context(), client.SessionOptions{Gateways: []string{url}, Events: func(client.Frame) {}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	err = s.DoAll(t.Context(), client.Command{Name: "a"}, client.Command{Name: "b"}, client.Command{Name: "c"})
	if err == nil || !strings.HasPrefix(err.Error(), "c: forbidden") {
		t.Errorf("got %v, want the refusal of c", err)
	}
	var got string
	for len(sent) > 0 {
		got += <-sent
	}
	if got != "abcbc" {
		t.Errorf("sent %s, want abcbc", got)
	}
}
