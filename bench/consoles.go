package bench

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// consoles is a group of them.
type consoles []*console

// bytes returns what all have received.
func (all consoles) bytes() (sum float64) {
	for _, c := range all {
		sum += float64(c.bytes.Load())
	}
	return sum
}

// await waits until a condition holds for each console.
func (all consoles) await(ctx context.Context, what string, holds func(*console) bool) error {
	for _, c := range all {
		for late := time.Now().Add(c.registry.Patience); !holds(c); {
			if !pause(ctx, 20*time.Millisecond) {
				return ctx.Err()
			}
			if time.Now().After(late) {
				return fmt.Errorf("%s: %w", what, errPatience)
			}
		}
	}
	return nil
}

// ConnectConsoles lets everybody say hello. Load has to follow.
func (d *registry) ConnectConsoles(ctx context.Context, seats []Seat, progress Progress) (consoles, error) {
	all := make(consoles, len(seats))
	return all, forAll("connecting agents", len(all), progress, func(i int) error {
		all[i] = &console{Seat: seats[i]}
		if err := all[i].open(ctx, d); err != nil {
			return fmt.Errorf("connect an agent: %w", err)
		}
		return nil
	})
}

// Load loads the first page of each console, and has the agents accept work.
func (all consoles) Load(ctx context.Context, progress Progress) error {
	if err := forAll("loading consoles", len(all), progress, func(i int) error { return all[i].signIn(ctx) }); err != nil {
		return fmt.Errorf("load a console: %w", err)
	}
	if fault := all[0].registry.Counters.firstFault(); fault != "" {
		return fmt.Errorf("load a console: %s", fault)
	}
	return all.AwaitShown(ctx, "the first value of a subscription")
}

// AwaitShown waits until each console has all that its page shows. what describes that for an error.
func (all consoles) AwaitShown(ctx context.Context, what string) error {
	return all.await(ctx, what, (*console).shown)
}

// HelloBytes returns the size of the first console's answer to hello.
func (all consoles) HelloBytes() float64 { return float64(all[0].helloBytes.Load()) }

// LargestAgentPush changes an agent, and returns the most bytes that one of the walls has received for it after settle.
func (all consoles) LargestAgentPush(ctx context.Context, settle time.Duration, change func() error) (most float64, err error) {
	for _, c := range all {
		c.agentBytes.Store(0)
	}
	if err := change(); err != nil {
		return 0, err
	}
	err = all.await(ctx, "the push of a deactivation", func(c *console) bool { return c.agentBytes.Load() > 0 })
	pause(ctx, settle)
	for _, c := range all {
		most = max(most, float64(c.agentBytes.Load()))
	}
	return most, err
}

// ExpectLoss marks the consoles of a gateway that is about to be killed, and returns those of its agents.
func (all consoles) ExpectLoss(gateway string) (agents consoles) {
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
func (all consoles) AwaitWork(ctx context.Context) (at time.Time, bytes float64, err error) {
	if err := all.await(ctx, "the work of an agent", (*console).works); err != nil || len(all) == 0 {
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
