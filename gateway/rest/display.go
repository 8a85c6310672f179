package rest

import (
	"context"
	"net/http"
	"reflect"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

const (
	displayPath = "/api/v1/display"
	// displayCheck is how often the link and the figures of a connected display are checked.
	displayCheck = 5 * time.Second
	// displayRepeat is when unchanged figures are sent again, so that both sides notice a dead connection.
	displayRepeat = 20 * time.Second
	// maxDisplaySockets is the number of connected displays. Further ones repeat their request.
	maxDisplaySockets = 1_000
)

func (a *API) display(w http.ResponseWriter, r *http.Request) *protocol.Error {
	var b protocol.Display
	if err := a.read(w, r, &b); err != nil {
		return err
	}
	ok, err := a.displayFigures(r.Context(), &b)
	if err == nil {
		a.ok(w, ok)
	}
	return err
}

func (a *API) displayFigures(ctx context.Context, b *protocol.Display) (*protocol.DisplayOK, *protocol.Error) {
	ctx, cancel := context.WithTimeout(ctx, readWait)
	defer cancel()
	if err := a.Env.CheckConfig(ctx); err != nil {
		return nil, err
	}
	maker, err := a.Auth.Display(ctx, b.Link, &protocol.Team{Name: b.Name, Queues: b.Queues})
	if err != nil {
		return nil, err
	}
	return a.displays.Show(ctx, maker, b.Queues)
}

// displaySocket serves a WebSocket on which a page sends one Display and then gets a DisplayOK for each change.
// Any error closes it, and the page gets the reason by POST.
func (a *API) displaySocket(w http.ResponseWriter, r *http.Request) *protocol.Error {
	if !websocket.IsWebSocketUpgrade(r) {
		return protocol.NewError(protocol.UnknownCommand).Say("Send this command with the method POST.")
	}
	if a.closing.Err() != nil || !a.displaySockets.TryAcquire(1) {
		return protocol.NewError(protocol.Busy)
	}
	defer a.displaySockets.Release(1)
	ws, err := (&websocket.Upgrader{HandshakeTimeout: readWait}).Upgrade(w, r, nil)
	if err != nil {
		return nil // Upgrade has answered
	}
	defer ws.Close()
	defer context.AfterFunc(a.closing, func() { _ = ws.Close() })()
	ws.SetReadLimit(int64(a.Limits.FrameBytes()))
	_ = ws.SetReadDeadline(a.Env.Now().Add(readWait))
	var b protocol.Display
	if _, raw, err := ws.ReadMessage(); err == nil && protocol.Decode(raw, &b) == nil {
		a.pushFigures(ws, &b)
	}
	return nil
}

// pushFigures returns when reading or sending the figures fails, the page has left, or the API is closed.
func (a *API) pushFigures(ws *websocket.Conn, b *protocol.Display) {
	ctx, cancel := context.WithCancel(a.closing)
	var reader sync.WaitGroup
	defer reader.Wait()
	defer ws.Close()
	_ = ws.SetReadDeadline(time.Time{})
	reader.Go(func() {
		defer cancel()
		_, _, _ = ws.NextReader() // answers pings; a page sends no second message
	})
	var sent protocol.DisplayOK
	var sentAt time.Time
	for {
		ok, err := a.displayFigures(ctx, b)
		if err != nil {
			return
		}
		sent.At = ok.At // the time alone is no change
		if !reflect.DeepEqual(&sent, ok) || a.Env.Now().Sub(sentAt) >= displayRepeat {
			sent, sentAt = *ok, a.Env.Now()
			_ = ws.SetWriteDeadline(sentAt.Add(readWait))
			if ws.WriteJSON(ok) != nil {
				return
			}
		}
		if !backoff.Sleep(ctx, displayCheck) {
			return
		}
	}
}

// Close ends the WebSockets of wall displays and waits for their handlers, which http.Server does not do.
func (a *API) Close() {
	a.cancel()
	_ = a.displaySockets.Acquire(context.Background(), maxDisplaySockets)
	a.displaySockets.Release(maxDisplaySockets)
}
