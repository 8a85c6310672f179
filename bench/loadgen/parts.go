package loadgen

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"time"

	"parley/bench/fixture"
	"parley/internal/backoff"
)

// maxParts limits the generators of one scenario.
const maxParts = 100

// Part is the share of a scenario that one generator plays.
type Part struct{ Number, Of int }

// UnmarshalText reads a text such as 2/4.
func (p *Part) UnmarshalText(text []byte) error {
	_, err := fmt.Sscanf(string(text)+"\n", "%d/%d\n", &p.Number, &p.Of)
	if err != nil || p.Number < 1 || p.Number > p.Of || p.Of > maxParts {
		return fmt.Errorf("a part is written as 2/4, for the second of four generators, with at most %d", maxParts)
	}
	return nil
}

// share returns how many of some people belong to the part.
func (p Part) share(count int) int { return (count + p.Of - p.Number) / p.Of }

// A generator that is ready has an open inbox with a tag in its name. So the generators need no connection to each other.
var partTag = regexp.MustCompile(`part (\d+)/(\d+) of ([0-9a-f]+)$`)

// lookEvery bounds the difference between the starts of the generators.
const lookEvery = 250 * time.Millisecond

// checkPartIsFree refuses a part that another generator plays, or has left behind.
func (r *run) checkPartIsFree(ctx context.Context) error {
	if r.Part.Of == 1 {
		return nil
	}
	missing, _, err := r.missingParts(ctx, r.API())
	if err == nil && !slices.Contains(missing, r.Part.Number) {
		return errPartTaken(r.Part.Number)
	}
	return err
}

func errPartTaken(number int) error {
	return fmt.Errorf("another generator plays the part %d; if it has crashed, run parley bench clean", number)
}

// awaitParts says that this generator is ready, and waits until the generators of all parts are ready.
func (r *run) awaitParts(ctx context.Context) error {
	if r.Part.Of == 1 {
		return nil
	}
	tag := fmt.Sprintf("part %d/%d of %s", r.Part.Number, r.Part.Of, r.result.Digest)
	if err := r.Fixture.PutInbox(ctx, 0, tag); err != nil {
		return err
	}
	sawForeign := false
	for late := time.Now().Add(r.WaitForParts); r.WaitForParts > 0; backoff.Sleep(ctx, lookEvery) {
		missing, foreign, err := r.missingParts(ctx, r.Fixture.API)
		if err != nil || len(missing) == 0 {
			return err
		}
		sawForeign = sawForeign || foreign
		hint := ""
		if sawForeign {
			hint = ". Another generator has a different scenario, or has crashed: use the same files, or run parley bench clean"
		}
		if time.Now().After(late) {
			return fmt.Errorf(
				"the parts %v have not come within --wait; with --wait 0 this one plays alone%s", missing, hint,
			)
		}
		r.Progress(
			fmt.Sprintf("waiting up to %s for the parts %v%s", formatDuration(r.WaitForParts), missing, hint), 0, 0,
		)
	}
	return nil
}

// missingParts also reports whether a generator of another scenario is ready.
func (r *run) missingParts(ctx context.Context, api *fixture.API) (missing []int, foreign bool, err error) {
	config, err := api.ReadConfig(ctx)
	var ready []int
	for _, inbox := range config.Inboxes {
		tag := partTag.FindStringSubmatch(inbox.Name)
		if tag == nil || !fixture.IsOfLoadTest(inbox.ID) || fixture.ValueOf(inbox.Archived) || fixture.ValueOf(inbox.VerifiedOnly) {
			continue
		}
		number, _ := strconv.Atoi(tag[1])
		switch {
		case tag[3] != r.result.Digest || tag[2] != strconv.Itoa(r.Part.Of):
			foreign = true
		case slices.Contains(ready, number):
			return nil, false, errPartTaken(number)
		default:
			ready = append(ready, number)
		}
	}
	for number := 1; number <= r.Part.Of; number++ {
		if !slices.Contains(ready, number) {
			missing = append(missing, number)
		}
	}
	return missing, foreign, err
}
