package ops_test

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"

	"parley/node/ops"
)

func TestALogThatIsNotReadHoldsUpNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader, writer := io.Pipe()
		queue := ops.NewLogQueue(writer)
		log, err := ops.NewLogger(queue, "json", "info")
		if err != nil {
			t.Fatal(err)
		}
		queue.ReportTo(log)
		const lines = 2000
		for n := range lines { // a blocked call would end the bubble with a deadlock
			log.Info("line", "n", n, "text", strings.Repeat("x", 1000))
		}
		dropped := int(queue.Dropped())
		if queue.Flush() || dropped == 0 || queue.Warning() == "" {
			t.Fatalf("%d lines were dropped, and the warning is %q", dropped, queue.Warning())
		}

		go func() {
			queue.Flush()
			_ = writer.Close()
		}()
		text, _ := io.ReadAll(reader)
		read := strings.Split(strings.TrimSpace(string(text)), "\n")
		if len(read) != lines-dropped+1 || !strings.Contains(read[len(read)-1], fmt.Sprintf(`"lines":%d`, dropped)) {
			t.Fatalf("%d lines were dropped and %d read; the last is %.200s", dropped, len(read), read[len(read)-1])
		}
		for n, line := range read[:len(read)-1] {
			if !strings.Contains(line, fmt.Sprintf(`"n":%d,`, n)) {
				t.Fatalf("line %d is %.100s", n, line)
			}
		}
		if queue.Warning() != "" {
			t.Error("the warning stays after the reader has caught up")
		}
	})
}

func TestLinesThatCannotBeWrittenAreCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader, writer := io.Pipe()
		_ = reader.Close()
		queue := ops.NewLogQueue(writer)
		fmt.Fprintln(queue, "a line")
		if !queue.Flush() || queue.Dropped() != 1 || queue.Warning() == "" {
			t.Errorf("%d lines were dropped, and the warning is %q", queue.Dropped(), queue.Warning())
		}
	})
}
