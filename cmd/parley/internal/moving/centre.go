package moving

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"parley/client"
	"parley/cmd/parley/internal/centrefile"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Centre is a running centre.
type Centre struct {
	API centrefile.API
	Log io.Writer // gets a line for each request that is repeated, from several goroutines; may be nil

	// Only an export needs these, to download files.
	HTTP       *http.Client
	URL, Token string
}

// attempts limits how often a request is sent that keeps failing.
const attempts = 8

func retryDelay(attempt int) time.Duration {
	return backoff.Delay(250*time.Millisecond, 64*time.Second, attempt)
}

// call sends a command that can be repeated, until the centre itself has answered in full. A proxy may answer in its place.
func (c *Centre) call(ctx context.Context, command string, body, ok any) error {
	send := func() error { return c.callOnce(ctx, command, body, ok) }
	return backoff.Retry(ctx, retryDelay, send, func(attempt int, err error) bool {
		refusal, refused := errors.AsType[*client.Error](err)
		again := attempt < attempts && (!refused || rowOf(refusal).Do == protocol.Retry)
		if again && c.Log != nil {
			fmt.Fprintf(c.Log, "trying again after: %.200s\n", strings.Join(strings.Fields(err.Error()), " "))
		}
		return again
	})
}

// callOnce repeats a command only after the rate limit has kept it from running.
func (c *Centre) callOnce(ctx context.Context, command string, body, ok any) error {
	for {
		err := c.API(ctx, command, body, ok)
		refusal, refused := errors.AsType[*client.Error](err)
		if !refused || refusal.Code != protocol.RateLimited {
			return err
		}
		if !backoff.Sleep(ctx, time.Duration(max(10, refusal.RetryAfterMS))*time.Millisecond) {
			return ctx.Err()
		}
	}
}

func rowOf(e *client.Error) protocol.Code { return (&protocol.Error{Code: e.Code}).Row() }

// refusedContent returns the message of an error by which the centre refuses one object, and not the caller. Otherwise it returns "".
func refusedContent(err error) string {
	e, refused := errors.AsType[*client.Error](err)
	if !refused || e.Code == protocol.Forbidden || e.Code == "cluster_version" {
		return ""
	}
	if row := rowOf(e); row.Do == protocol.Retry || row.Do == protocol.SignIn || row.Status >= http.StatusInternalServerError {
		return ""
	}
	return e.Message
}

// contents is what a centre has beside conversations.
type contents struct {
	config    protocol.ConfigOK
	names     map[string]string // of the objects of the configuration, by id
	responses []CannedResponse

	categories  []Category
	articles    []Article             // with names in place of ids
	articleRows []protocol.ArticleRow // as the centre returns them
}

func (c *Centre) contents(ctx context.Context) (*contents, error) {
	all := &contents{names: map[string]string{}}
	// The first request is not repeated, so that a wrong address is reported at once.
	if err := c.callOnce(ctx, "config", protocol.Empty{}, &all.config); err != nil {
		return nil, err
	}
	all.indexNames()
	for find, more := (protocol.FindAnswers{Sort: "short", Limit: 200}), true; more; {
		var ok protocol.AnswersOK
		if err := c.call(ctx, "answers", find, &ok); err != nil {
			return nil, err
		}
		for _, a := range ok.Answers {
			for i, action := range a.Actions {
				if name, isID := all.names[action.Value]; isID {
					a.Actions[i].Value = name
				}
			}
			if find.After = a.Cursor; a.Scope != "own" {
				all.responses = append(all.responses, CannedResponse{CannedText: a.CannedText, Queue: all.names[a.Queue], Actions: a.Actions})
			}
		}
		more = ok.More
	}
	return all, c.readArticles(ctx, all)
}

func (all *contents) indexNames() {
	for _, o := range all.config.Queues {
		all.names[o.ID] = o.Name
	}
	for _, o := range all.config.Inboxes {
		all.names[o.ID] = o.Name
	}
	for _, o := range all.config.Agents {
		all.names[o.ID] = o.Login
	}
	for _, o := range all.config.Teams {
		all.names[o.ID] = o.Name
	}
	for _, o := range all.config.Roles {
		all.names[o.ID] = o.Name
	}
	for _, o := range all.config.Labels {
		all.names[o.ID] = o.Name
	}
	for _, o := range all.config.Attributes {
		all.names[o.ID] = o.Key
	}
}
