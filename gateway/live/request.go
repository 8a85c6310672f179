package live

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/gateway/protocol"
	"parley/service"
)

const maxWindow = 366 * 24 * time.Hour

// request is a checked protocol.Subscribe. It is never modified.
type request struct {
	command      *service.Command
	body         any
	fields       []string
	window       time.Duration
	minPause     time.Duration
	onlyRemovals bool
	text         string // equal for equal requests
}

func parseRequest(table *service.Table, b *protocol.Subscribe) (*request, *protocol.Error) {
	_, known := policies[b.Cmd]
	switch {
	case b.Sub == 0:
		return nil, service.Invalid("sub").Say("A subscription needs a positive number.")
	case !known:
		return nil, service.Invalid("cmd").Say("Only these commands can be subscribed to: %s.", strings.Join(slices.Sorted(maps.Keys(policies)), ", "))
	case b.WindowMS < 0 || b.WindowMS > maxWindow.Milliseconds() || b.WindowMS > 0 && b.Cmd != "list" && b.Cmd != "report":
		return nil, service.Invalid("window_ms").Say("Only list and report can have a window, of up to a year.")
	case b.PauseMS < 0 || b.PauseMS > maxPause.Milliseconds():
		return nil, service.Invalid("pause_ms").Say("A pause is at most a minute.")
	case b.OnlyRemovals && b.Cmd != "list" && b.Cmd != "search":
		return nil, service.Invalid("only_removals").Say("Only list and search can be limited to removals.")
	}
	c := table.Find(b.Cmd)
	r := &request{
		command: c, body: reflect.New(c.Body).Interface(), fields: slices.Compact(slices.Sorted(slices.Values(b.Fields))),
		window: time.Duration(b.WindowMS) * time.Millisecond, minPause: time.Duration(b.PauseMS) * time.Millisecond, onlyRemovals: b.OnlyRemovals,
	}
	for _, name := range r.fields {
		if _, known := fieldsOf(c.OK)[name]; !known {
			return nil, service.Invalid("fields").Say("The answer to %s has no field %.60q.", c.Name, name)
		}
	}
	if len(b.Body) > 0 {
		if err := protocol.Decode(b.Body, r.body); err != nil {
			return nil, service.Unreadable(err)
		}
	}
	body, err := json.Marshal(r.body)
	if err != nil {
		return nil, service.Unreadable(err)
	}
	r.text = strings.Join([]string{
		c.Name, string(body), strings.Join(r.fields, ","),
		strconv.FormatInt(b.WindowMS, 10), strconv.FormatInt(b.PauseMS, 10), strconv.FormatBool(b.OnlyRemovals),
	}, " ")
	return r, nil
}

// check returns why a caller may not send the request, or nil.
func (r *request) check(who *service.Caller) *protocol.Error {
	if err := r.command.Check(who); err != nil {
		return err
	}
	return r.command.CheckBody(who, r.body)
}

// bodyAt returns the body for one read.
func (r *request) bodyAt(now time.Time) any {
	copied := reflect.New(r.command.Body)
	copied.Elem().Set(reflect.ValueOf(r.body).Elem())
	if r.window > 0 {
		since, until := now.Add(-r.window).UnixMilli(), now.Add(time.Second).UnixMilli()
		switch b := copied.Interface().(type) {
		case *protocol.List:
			if b.Score != "" {
				b.RatedSince = since
			} else {
				b.Since, b.Until = since, until
			}
		case *protocol.Report:
			b.Since, b.Until = since, until
		}
	}
	return copied.Interface()
}
