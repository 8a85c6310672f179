package runner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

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
	if r.Profile != "" {
		r.Profile = filepath.Join(r.Profile, strconv.Itoa(run.Agents))
		if err := os.MkdirAll(r.Profile, 0o755); err != nil {
			return size, err
		}
	}
	room := need{connections: run.Connections(), mortal: 1}
	return onCluster(ctx, r, &run.Preset, room, func(ctx context.Context, nodes []*child) (scenario.CentreSize, error) {
		var restarted *child
		defer func() {
			if restarted != nil {
				restarted.Kill()
				restarted.stop()
			}
		}()
		var afterKill *measure.Profiles
		run.KillGateway = func() (pid int, err error) {
			last, left := nodes[len(nodes)-1], run.Ops[:len(nodes)-1]
			last.Kill()
			<-last.Exited()
			if len(left) == 0 {
				if restarted, err = r.restart(last); err != nil {
					return 0, err
				}
				pid, left = restarted.PID(), []string{restarted.OpsURL}
			}
			afterKill = r.profilesOf(left)
			if afterKill != nil {
				afterKill.Dir = filepath.Join(r.Profile, "return")
				afterKill.Start(ctx, min(returnProfile, run.Duration/2))
			}
			return pid, nil
		}
		var profile measure.Profile
		var unsaved error
		profiles := r.profilesOf(run.Ops)
		run.Begun = func() { profiles.Start(ctx, run.BeforeKill()) }
		run.Ended = func() { profile, unsaved = profiles.Finish(ctx) }
		size, err := run.Run(ctx)
		if err != nil {
			return size, err
		}
		size.Profile = profile
		_, err = afterKill.Finish(ctx)
		return size, errors.Join(unsaved, err)
	})
}
