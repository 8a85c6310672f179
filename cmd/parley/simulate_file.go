package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"time"

	"parley/engine/id"
	"parley/engine/simulation"
)

// maxSimulatedQueues is low, because every simulated agent serves every queue.
const maxSimulatedQueues = 100

// arrivalsFile is the file of --arrivals-file. It is read twice: first to find errors and the queues, then during the simulation.
type arrivalsFile struct {
	*os.File
	content     io.ReadSeeker
	queues      map[string]id.ID // by name
	first, last time.Duration    // arrivals
}

// arrivalLine is one line of the file. Its times are seconds.
type arrivalLine struct {
	Arrived  *float64 `json:"arrived"`
	Queue    string   `json:"queue"`
	Served   *float64 `json:"served_s"`
	Patience *float64 `json:"patience_s"`
}

// openArrivals opens a file and checks all its lines.
func openArrivals(ctx context.Context, path string) (*arrivalsFile, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("--arrivals-file: %w", err)
	}
	f := &arrivalsFile{File: file, content: file, queues: map[string]id.ID{}}
	if err := f.survey(ctx); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return f, nil
}

// survey finds the queues and the first and last arrival.
func (f *arrivalsFile) survey(ctx context.Context) error {
	if _, err := f.Seek(0, io.SeekStart); err != nil { // a pipe can be read only once
		defer context.AfterFunc(ctx, func() { f.Close() })()
		all, err := io.ReadAll(f.File)
		if err != nil {
			return err
		}
		f.content = bytes.NewReader(all)
	}
	err := f.each(ctx, func(l arrivalLine) bool {
		if f.last = fromSeconds(*l.Arrived); len(f.queues) == 0 {
			f.first = f.last
		}
		if f.queues[l.Queue].IsZero() {
			f.queues[l.Queue] = simulation.ID(len(f.queues) + 1)
		}
		return len(f.queues) <= maxSimulatedQueues
	})
	switch {
	case err != nil:
		return err
	case len(f.queues) == 0:
		return fmt.Errorf("%s contains no arrivals", f.Name())
	case len(f.queues) > maxSimulatedQueues:
		return fmt.Errorf("%s names more than %d queues", f.Name(), maxSimulatedQueues)
	}
	return nil
}

// each passes the lines to a function, from the beginning of the file, until it returns false.
func (f *arrivalsFile) each(ctx context.Context, yield func(arrivalLine) bool) error {
	if _, err := f.content.Seek(0, io.SeekStart); err != nil {
		return err
	}
	lines, n, previous := bufio.NewScanner(f.content), 1, 0.0
	for ; lines.Scan() && ctx.Err() == nil; n++ {
		text := bytes.TrimSpace(bytes.TrimPrefix(lines.Bytes(), []byte("\uFEFF")))
		if len(text) == 0 {
			continue
		}
		l, err := parseArrivalLine(text)
		if err == nil && *l.Arrived < previous {
			err = fmt.Errorf("the file is not sorted by arrived: %.15g comes after %.15g", *l.Arrived, previous)
		}
		if err != nil {
			return fmt.Errorf("%s, line %d: %w", f.Name(), n, err)
		}
		if previous = *l.Arrived; !yield(l) {
			return nil
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("%s, line %d: the line is longer than 64 KB", f.Name(), n)
	}
	return errors.Join(lines.Err(), ctx.Err())
}

// parseArrivalLine ignores unknown fields, so that an export of another system can be used as it is.
func parseArrivalLine(text []byte) (l arrivalLine, err error) {
	err = json.Unmarshal(text, &l)
	wrong, _ := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case wrong != nil && wrong.Field == "queue":
		return l, errors.New("queue must be a string")
	case wrong != nil && wrong.Field != "":
		return l, fmt.Errorf("%s must be a number of seconds", wrong.Field)
	case err != nil:
		return l, errors.New(`the line is not a JSON object such as {"arrived": 12.5}`)
	case l.Arrived == nil:
		return l, errors.New("arrived is missing")
	}
	within := func(field string, seconds *float64, most time.Duration) error {
		if s := valueOr(seconds, 0); s < 0 || s > most.Seconds() {
			return fmt.Errorf("%s must be between 0 and %.0f seconds, not %.15g", field, most.Seconds(), s)
		}
		return nil
	}
	return l, errors.Join(within("arrived", l.Arrived, maxSimulatedHours*time.Hour),
		within("served_s", l.Served, maxSimulatedLength), within("patience_s", l.Patience, maxSimulatedLength))
}

// arrival returns the customer of the line. Times that the line does not have are random.
func (l arrivalLine) arrival(t simulation.Traffic, queue id.ID) simulation.Arrival {
	a := t.Customer(fromSeconds(*l.Arrived), queue)
	if l.Served != nil {
		a.Handle = fromSeconds(*l.Served)
	}
	if l.Patience != nil {
		a.Patience = fromSeconds(*l.Patience)
	}
	return a
}

func fromSeconds(s float64) time.Duration {
	return time.Duration(math.Round(s*1000)) * time.Millisecond
}
