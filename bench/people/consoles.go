package people

import (
	"context"
	"fmt"
	"slices"
	"time"

	"parley/bench/measure"
	"parley/internal/backoff"
)

// Consoles are those of several people.
type Consoles []*Console

// Bytes returns what all have received.
func (all Consoles) Bytes() (sum float64) {
	for _, c := range all {
		sum += float64(c.bytes.Load())
	}
	return sum
}

// await waits until a condition holds for each console.
func (all Consoles) await(ctx context.Context, what string, holds func(*Console) bool) error {
	for _, c := range all {
		for late := time.Now().Add(c.group.Patience); !holds(c); {
			if !backoff.Sleep(ctx, 20*time.Millisecond) {
				return ctx.Err()
			}
			if time.Now().After(late) {
				return fmt.Errorf("%s: %w", what, measure.ErrPatience)
			}
		}
	}
	return nil
}

// ConnectConsoles lets everybody say hello. Load has to follow.
func (g *Group) ConnectConsoles(ctx context.Context, seats []Seat, progress measure.Progress) (Consoles, error) {
	all := make(Consoles, len(seats))
	return all, measure.ForAll("connecting agents", len(all), progress, func(i int) error {
		all[i] = &Console{Seat: seats[i]}
		if err := all[i].open(ctx, g); err != nil {
			return fmt.Errorf("connect an agent: %w", err)
		}
		return nil
	})
}

// Load loads the first page of each console, and has the agents accept work.
func (all Consoles) Load(ctx context.Context, progress measure.Progress) error {
	if err := measure.ForAll("loading consoles", len(all), progress, func(i int) error { return all[i].signIn(ctx) }); err != nil {
		return fmt.Errorf("load a console: %w", err)
	}
	if fault := all[0].group.Counters.FirstFault(); fault != "" {
		return fmt.Errorf("load a console: %s", fault)
	}
	return all.AwaitShown(ctx, "the first value of a subscription")
}

// AwaitShown waits until each console has all that its page shows. what describes that for an error.
func (all Consoles) AwaitShown(ctx context.Context, what string) error {
	return all.await(ctx, what, (*Console).shown)
}

// HelloBytes returns the size of the first console's answer to hello.
func (all Consoles) HelloBytes() float64 { return float64(all[0].helloBytes.Load()) }

// LargestAgentPush changes an agent, and returns the most bytes that one of the walls has received for it after settle.
func (all Consoles) LargestAgentPush(
	ctx context.Context, settle time.Duration, change func() error,
) (most float64, err error) {
	for _, c := range all {
		c.agentBytes.Store(0)
	}
	if err := change(); err != nil {
		return 0, err
	}
	err = all.await(ctx, "the push of a deactivation", func(c *Console) bool { return c.agentBytes.Load() > 0 })
	backoff.Sleep(ctx, settle)
	for _, c := range all {
		most = max(most, float64(c.agentBytes.Load()))
	}
	return most, err
}

// ExpectLoss marks the consoles of a gateway that is about to be killed, and returns those of its agents.
func (all Consoles) ExpectLoss(gateway string) (agents Consoles) {
	for _, c := range all {
		if c.conn.Gateway() != gateway {
			continue
		}
		c.lost()
		c.lostAtBytes.Store(c.bytes.Load())
		if !c.Supervises {
			agents = append(agents, c)
		}
	}
	return agents
}

// AwaitWork waits for the agents of ExpectLoss. It returns when 99 % had their work, and the mean bytes of a return.
func (all Consoles) AwaitWork(ctx context.Context) (at time.Time, bytes float64, err error) {
	if err := all.await(ctx, "the work of an agent", (*Console).works); err != nil || len(all) == 0 {
		return at, 0, err
	}
	var times []int64
	for _, c := range all {
		times = append(times, c.workingSince.Load())
		bytes += float64(c.returnBytes.Load()) / float64(len(all))
	}
	slices.Sort(times)
	return time.UnixMilli(times[len(times)*99/100]), bytes, nil
}
