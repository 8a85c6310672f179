package runner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/scenario"
)

// returnProfile is how long the nodes are profiled after the kill, at most.
const returnProfile = 15 * time.Second

// Centre measures a centre, and with tenth a tenth of it before, each on the borrowed cluster or on a new one.
func (r Runner) Centre(ctx context.Context, run scenario.Centre, tenth bool) (_ *scenario.CentreReport, err error) {
	started := time.Now()
	var small scenario.CentreSize
	if tenth {
		if small, err = r.measureCentre(ctx, run.Tenth()); err != nil {
			return nil, err
		}
	}
	large, err := r.measureCentre(ctx, run)
	if err != nil {
		return nil, err
	}
	return run.Compare(started, small, large), nil
}

// measureCentre kills the last node. A single one is started again. The profiles end before the kill, and those of the time
// after it are in the folder "return".
func (r Runner) measureCentre(ctx context.Context, run scenario.Centre) (size scenario.CentreSize, err error) {
	run.Progress(fmt.Sprintf("the centre of %d agents:", run.Agents), 0, 0)
	if run.Borrowed {
		return onRemote(ctx, run.Chats, run.Run)
	}
	if r.Profile != "" {
		r.Profile = filepath.Join(r.Profile, strconv.Itoa(run.Agents))
		if err := os.MkdirAll(r.Profile, 0o755); err != nil {
			return size, err
		}
	}
	err = r.onNodes(ctx, run.Connections(), run.Progress, func(nodes []*child) error {
		var restarted *child
		defer func() {
			if restarted != nil {
				restarted.Kill()
				restarted.stop()
			}
		}()
		last := nodes[len(nodes)-1]
		run.Chats = across(nodes, run.Chats)
		var afterKill *measure.Profiles
		profileReturn := func(nodes ...*child) {
			if afterKill = r.profilesOf(nodes...); afterKill != nil {
				afterKill.Dir = filepath.Join(r.Profile, "return")
				afterKill.Start(ctx, min(returnProfile, run.Duration/2))
			}
		}
		run.KillGateway = func() (pid int, err error) {
			last.Kill()
			if <-last.Exited(); len(nodes) > 1 {
				profileReturn(nodes[:len(nodes)-1]...)
				return 0, nil
			}
			if restarted, err = r.restart(last); err != nil {
				return 0, err
			}
			profileReturn(restarted)
			return restarted.PID(), nil
		}
		return whileRunning(ctx, nodes[:len(nodes)-1], func(ctx context.Context) (err error) {
			if run.Token, err = fixture.Administrator(ctx, nodes[0].URL, nodes[0].AdminURL); err != nil {
				return err
			}
			var profile measure.Profile
			var unsaved error
			profiles := r.profilesOf(nodes...)
			run.Begun = func() { profiles.Start(ctx, run.BeforeKill()) }
			run.Ended = func() { profile, unsaved = profiles.Finish(ctx) }
			if size, err = run.Run(ctx); err != nil {
				return err
			}
			size.Profile = profile
			_, err = afterKill.Finish(ctx)
			return errors.Join(unsaved, err)
		})
	})
	return size, err
}
