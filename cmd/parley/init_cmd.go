package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"time"

	"golang.org/x/time/rate"

	"parley/internal/backoff"
	"parley/node"
	"parley/node/admin"
	"parley/node/datadir"
)

const (
	// initPoll is the time between two requests of parley init.
	initPoll = 200 * time.Millisecond
	// initTellsEvery is how often parley init says what it waits for.
	initTellsEvery = 10 * time.Second
)

// initCmd is `parley init`.
type initCmd struct {
	folderClient
	NewCentre bool          `help:"Create an empty centre although there are backups in backup.to or beside the data folder."`
	Within    time.Duration `help:"How long to wait for the node, and for the others that its --expect names." default:"2m" placeholder:"LENGTH"`
	JSON      bool          `name:"json" help:"Print one JSON object."`
}

func (c *initCmd) Run(ctx context.Context, s streams) error {
	ctx, cancel := context.WithTimeout(ctx, c.Within)
	defer cancel()
	if err := c.create(ctx, s.Err); err != nil {
		return err
	}
	var link admin.SignInLink
	err := repeatUntilDone(ctx, s.Err, func() (bool, error) { // the node creates the account when it serves
		err := c.call(ctx, "/admin/link", admin.OperatorRequest{Login: node.FirstLogin}, &link)
		return err == nil, err
	})
	if err != nil {
		return fmt.Errorf("the node has begun the centre, but does not serve: %w. "+
			"See its log. When it serves, parley admin link prints the sign-in link", err)
	}
	if c.JSON {
		return writeJSON(s.Out, link)
	}
	fmt.Fprintln(s.Err, "The centre is created. This link signs in its first administrator once, within 30 minutes.")
	_, err = fmt.Fprintln(s.Out, link.URL)
	return err
}

// create asks the node for a centre until the node reports that it has created one.
func (c *initCmd) create(ctx context.Context, progress io.Writer) error {
	waited := false
	return repeatUntilDone(ctx, progress, func() (bool, error) {
		var status admin.InitStatus
		err := c.call(ctx, admin.InitPath, admin.OperatorRequest{NewCentre: c.NewCentre}, &status)
		switch {
		case err != nil:
			return !mayBeStarting(err), err
		case status.Waiting != "":
			waited = true
			return false, fmt.Errorf("the node has created no centre yet: %s", status.Waiting)
		case waited && status.Created:
			if status.Warning != "" {
				fmt.Fprintln(progress, "Warning:", status.Warning)
			}
			return true, nil
		}
		return true, errors.New("nothing was created, because the node belongs to a centre. " +
			"For a sign-in link, run parley admin link")
	})
}

// repeatUntilDone calls try until it is done or ctx ends, and returns its last error. From time to time it prints
// the error of a try that is not done.
func repeatUntilDone(ctx context.Context, progress io.Writer, try func() (done bool, err error)) error {
	tell := rate.Sometimes{Interval: initTellsEvery}
	quiet := time.Now().Add(2 * time.Second)
	var last error
	for {
		done, err := try()
		if err != nil && ctx.Err() != nil && last != nil { // the request was interrupted, and says less
			return last
		}
		if done {
			return err
		}
		last = err
		if time.Now().After(quiet) {
			tell.Do(func() { fmt.Fprintln(progress, "waiting:", err) })
		}
		if !backoff.Sleep(ctx, initPoll) {
			return last
		}
	}
}

// mayBeStarting reports whether the error of a request means that no node runs on the data folder yet.
func mayBeStarting(err error) bool {
	_, unreachable := errors.AsType[*url.Error](err)
	return unreachable || errors.Is(err, datadir.ErrNoNode)
}
