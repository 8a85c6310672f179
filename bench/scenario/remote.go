package scenario

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/client"
	"parley/internal/backoff"
)

// A cluster counts as stopped after so many rounds of connections in a row have failed, one each second.
const failedDials = 10

// WhileReachable calls run. If none of the gateways accepts connections meanwhile, its context is cancelled,
// and the error says so.
func WhileReachable(ctx context.Context, gateways []string, run func(context.Context) error) error {
	running, cancel := context.WithCancelCause(ctx)
	gone := fmt.Errorf("the server at %s has stopped during the run, so there are no figures. Its log may say why",
		strings.Join(gateways, ", "))
	var watching sync.WaitGroup
	watching.Go(func() {
		for failed := 0; failed < failedDials; failed++ {
			if !backoff.Sleep(running, time.Second) {
				return
			}
			if slices.ContainsFunc(gateways, func(g string) bool { return accepts(running, g) }) {
				failed = -1
			}
		}
		cancel(gone)
	})
	err := run(running)
	cancel(nil)
	watching.Wait()
	if errors.Is(context.Cause(running), gone) {
		return instead(gone, err)
	}
	return err
}

func accepts(ctx context.Context, gateway string) bool {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	conn, err := client.DialGateway(ctx, gateway, nil)
	return err == nil && conn.Close() == nil
}
