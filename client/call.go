package client

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// longestRetry bounds the growth of the delay before a refused request is sent again.
const longestRetry = 4 * time.Second

// retryDelay returns the delay after a refusal that follows tries earlier ones. It is at least what the server has asked for.
func retryDelay(err error, tries int) time.Duration {
	return max(retryAfter(err), backoff.Jitter(backoff.Delay(firstWait, longestRetry, tries), rand.Int64N))
}

// retryAfter returns how long the server has asked to wait, or 0.
func retryAfter(err error) time.Duration {
	if refusal, ok := errors.AsType[*Error](err); ok {
		return ms(refusal.RetryAfterMS)
	}
	return 0
}

// Key makes a fresh command key in the server's time.
func (s *Session) Key() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return newKey(s.mu.offset)
}

// Do sends a command under a fresh key until it is answered, and decodes the answer into ok unless nil. Errors: *Error for
// what a repetition would not change, ErrClosed once the session is over, the context's.
func (s *Session) Do(ctx context.Context, cmd string, body, ok any) error {
	return s.DoKey(ctx, cmd, s.Key(), body, ok)
}

// DoKey is Do under a given key.
func (s *Session) DoKey(ctx context.Context, cmd, key string, body, ok any) error {
	_, err := s.DoVia(ctx, cmd, key, body, ok)
	return err
}

// DoVia is DoKey that also returns the gateway that answered, or that of the last attempt: the session may have connected to
// another one meanwhile.
func (s *Session) DoVia(ctx context.Context, cmd, key string, body, ok any) (gateway string, err error) {
	gateway, err = s.repeat(ctx, func(conn *Conn, late <-chan time.Time) error {
		return conn.do(ctx, late, cmd, key, body, ok)
	})
	if err != nil {
		return gateway, fmt.Errorf("%s: %w", cmd, err)
	}
	return gateway, nil
}

// Command is a command without a key, such as a read or subscribe.
type Command struct {
	Name string
	Body any
}

// DoAll sends commands in their order without waiting in between, and repeats them as Do does, from the first
// that has not succeeded. It drops the answers.
//
// Errors: as for Do. The later commands may then have been executed or not.
func (s *Session) DoAll(ctx context.Context, commands ...Command) error {
	_, err := s.repeat(ctx, func(conn *Conn, late <-chan time.Time) error {
		calls := make([]call, len(commands))
		for i, c := range commands {
			calls[i] = conn.begin(c.Name, "", c.Body)
			defer conn.forget(calls[i])
		}
		for _, sent := range calls {
			if _, err := conn.await(ctx, late, sent); err != nil {
				return err
			}
			commands = commands[1:]
		}
		return nil
	})
	if err != nil && len(commands) > 0 {
		return fmt.Errorf("%s: %w", commands[0].Name, err)
	}
	return err
}

// repeat calls attempt until it succeeds, or fails with an error that a repetition would not change.
// The attempt has to give up when late delivers a time.
func (s *Session) repeat(
	ctx context.Context, attempt func(conn *Conn, late <-chan time.Time) error,
) (gateway string, err error) {
	for refusals := 0; ; {
		conn, err := s.connected(ctx)
		if err != nil {
			return gateway, err
		}
		gateway = conn.base
		late := time.NewTimer(s.o.Answer)
		err = attempt(conn, late.C)
		late.Stop()
		var refusal *Error
		switch {
		case err == nil:
			return gateway, nil
		case ctx.Err() != nil:
			return gateway, err
		case errors.As(err, &refusal):
			if !refusal.Retry() {
				return gateway, err
			}
			s.o.Noted(Note{What: Refused, Gateway: gateway, Code: refusal.Code})
			if !backoff.Sleep(ctx, retryDelay(err, refusals)) {
				return gateway, ctx.Err()
			}
			refusals++
		case errors.Is(err, ErrClosed), errors.Is(err, context.DeadlineExceeded):
			if errors.Is(err, context.DeadlineExceeded) {
				s.giveUp(conn)
			}
			_ = conn.Close()
			<-conn.Done()
			s.down(conn)
			s.o.Noted(Note{What: Repeat, Gateway: gateway})
		default:
			return gateway, err
		}
	}
}

// Tell sends a volatile command, which is not answered. Without a connection it is dropped.
func (s *Session) Tell(cmd string, body any) {
	s.mu.Lock()
	conn := s.mu.conn
	s.mu.Unlock()
	if conn != nil {
		_ = conn.Tell(cmd, body) // the reader notices a broken connection
	}
}

// connected waits for a connection.
func (s *Session) connected(ctx context.Context) (*Conn, error) {
	for {
		s.mu.Lock()
		conn, up := s.mu.conn, s.mu.up
		s.mu.Unlock()
		if conn != nil {
			return conn, nil
		}
		select {
		case <-up:
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-s.ctx.Done():
			s.mu.Lock()
			defer s.mu.Unlock()
			return nil, errors.Join(ErrClosed, s.mu.err)
		}
	}
}

// Retry reports whether the same request may work later.
func (e *Error) Retry() bool { return (&protocol.Error{Code: e.Code}).Row().Do == protocol.Retry }

func ms(n int64) time.Duration { return time.Duration(n) * time.Millisecond }

// httpOf turns sockets' addresses, ws://host/ws, into the base URLs they stand for.
func httpOf(sockets []string) []string {
	var all []string
	for _, socket := range sockets {
		if rest, ws := strings.CutPrefix(socket, "ws"); ws {
			all = append(all, "http"+strings.TrimSuffix(rest, "/ws"))
		}
	}
	return all
}

func appendNew(all []string, one string) []string {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}
