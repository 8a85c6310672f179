//go:build linux

// Command compare measures the CPU time of two builds of parley in the same scenario:
//
//	go run ./bench/compare OLD NEW chats --conversations 500 --lines 400
//
// The speed of a shared machine changes by a fifth within seconds. So both runs last for the same time, and take turns. Scenarios
// whose people keep a pace would be overloaded in half of the time, so their runs follow each other.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"parley/bench/measure"
	"parley/bench/runner"
)

func main() {
	pairs := flag.Int("pairs", 5, "Compare so many times, each with new servers.")
	continuous := flag.Bool("continuous-backup", false, "NEW makes an encrypted continuous backup in a temporary folder. Only with mixed and centre.")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "Usage: compare [--pairs N] [--continuous-backup] OLD NEW SCENARIO [flags of parley bench SCENARIO]\n\nOLD and NEW are programs, and OLD may be the word relay for the reference relay. The clients are those of NEW, except in centre.")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() < 3 || *pairs < 1 || slices.Contains(flag.Args(), "--help") {
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	if err := compare(measure.UntilHangUp(ctx), *pairs, *continuous, flag.Arg(0), flag.Arg(1), flag.Args()[2:]); err != nil {
		fmt.Fprintln(os.Stderr, "compare:", err)
		os.Exit(1)
	}
}

func compare(ctx context.Context, pairs int, continuous bool, before, after string, scenario []string) error {
	measure, figures, relay := inSequence, mixedFigures, false
	switch scenario[0] {
	case "chats", "routing", "fanout":
		measure, figures, relay = inTurns, costs, true
	case "centre":
		if slices.ContainsFunc(scenario, func(arg string) bool { return arg == "--quick" || strings.HasPrefix(arg, "--speed") }) {
			return errors.New("centre is compared only at a real pace, because --speed and --quick accelerate polling but not subscriptions")
		}
		figures = centreFigures
	case "mixed":
	default:
		return fmt.Errorf("the scenario %q cannot be compared; choose chats, routing, fanout, mixed or centre", scenario[0])
	}
	if !relay && before == runner.Relay {
		return fmt.Errorf("the reference relay cannot play the scenario %s", scenario[0])
	}
	if relay && continuous {
		return errors.New("a continuous backup follows the clock, so it is compared only in mixed and centre")
	}
	if after == runner.Relay {
		return errors.New("only OLD may be the reference relay, because the clients are those of NEW")
	}
	if relay {
		scenario = append(slices.Clip(scenario), "--no-floor")
	}
	var all []pair
	for i := range pairs {
		// Each is first in every second pair, in case that the order matters.
		first, second := i%2, 1-i%2
		programs := []string{before, after}
		if continuous {
			measure = withContinuousBackup(second) // the place of NEW
		}
		reports, err := measure(ctx, after, scenario, programs[first], programs[second])
		if ctx.Err() != nil {
			return errors.New("interrupted, so there are no figures")
		}
		if err != nil {
			return err
		}
		p := pair{reports[first], reports[second]}
		all = append(all, p)
		unit := figures[0]
		if unit.of(p.after) == 0 {
			unit = figures[1]
		}
		fmt.Fprintf(os.Stderr, "pair %d of %d: %.0f and %.0f us %s\n", i+1, pairs, unit.of(p.before), unit.of(p.after), strings.TrimPrefix(unit.name, "CPU us "))
	}
	return write(os.Stdout, figures, all)
}
