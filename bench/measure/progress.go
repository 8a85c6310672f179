package measure

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/cheggaaa/pb/v3"

	"parley/internal/backoff"
	"parley/node/ops"
)

// ProgressOn returns a function that shows the stages of a run: each as a bar on a terminal, and as a line elsewhere.
func ProgressOn(w io.Writer) func(stage string, done, of int) {
	var bar *pb.ProgressBar
	terminal, current := ops.IsTerminal(w), ""
	return func(stage string, done, of int) {
		if stage != current {
			if bar != nil {
				bar.Finish()
			}
			if current, bar = stage, nil; terminal && of > 0 {
				bar = pb.New(of).SetWriter(w).Set("prefix", stage+" ").Start()
			} else {
				fmt.Fprintln(w, stage)
			}
		}
		if bar != nil {
			if bar.SetCurrent(int64(done)); done >= of {
				bar.Finish()
			}
		}
	}
}

// Rest waits for a duration, and reports each second of it.
func Rest(ctx context.Context, d time.Duration, stage string, progress Progress) {
	end, seconds := time.Now().Add(d), int(d.Seconds())
	for done := 0; time.Until(end) > 0 && ctx.Err() == nil; done++ {
		progress(stage, done, seconds)
		backoff.Sleep(ctx, min(time.Second, time.Until(end)))
	}
	progress(stage, seconds, seconds)
}

// Progress is called with the stage of a run, and with how much of it is done. A stage without an amount is a message.
type Progress = func(stage string, done, of int)

// Quiet is the Progress that shows nothing.
func Quiet(string, int, int) {}
