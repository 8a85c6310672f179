package people

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
)

// Turn is one message of a dialogue.
type Turn struct {
	By   string `json:"by"` // customer or agent
	Text string `json:"text"`
}

// Dialogue is one conversation to replay. The customer speaks first.
type Dialogue struct {
	ID    string `json:"id"`
	Turns []Turn `json:"turns"`
}

//go:embed dialogues.ndjson
var ownDialogues []byte

// Corpus reads dialogues from an NDJSON file, gzipped or not; an empty name returns the built-in ones. Turns before the
// customer's first are skipped, and dialogues with fewer than two turns are left out.
func Corpus(name string) ([]Dialogue, error) {
	if name == "" {
		return readCorpus(bytes.NewReader(ownDialogues))
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("corpus: %w", err)
	}
	defer f.Close()
	var r io.Reader = f
	if strings.HasSuffix(name, ".gz") {
		if r, err = gzip.NewReader(f); err != nil {
			return nil, fmt.Errorf("corpus %s: %w", name, err)
		}
	}
	all, err := readCorpus(r)
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("no dialogue in it. Each line is one, such as %s", exampleDialogue)
	}
	if err != nil {
		return nil, fmt.Errorf("corpus %s: %w", name, err)
	}
	return all, nil
}

const exampleDialogue = `{"turns":[{"by":"customer","text":"Hello"},{"by":"agent","text":"How can I help?"}]}`

func readCorpus(r io.Reader) ([]Dialogue, error) {
	var all []Dialogue
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, 4<<20)
	n := 1
	for ; lines.Scan(); n++ {
		if len(bytes.TrimSpace(lines.Bytes())) == 0 {
			continue
		}
		var d Dialogue
		if err := json.Unmarshal(bytes.TrimPrefix(lines.Bytes(), []byte("\ufeff")), &d); err != nil {
			return nil, fmt.Errorf("line %d: %w. Each line is one dialogue, such as %s", n, cmp.Or(lines.Err(), err), exampleDialogue)
		}
		turns := d.Turns[:0]
		for _, t := range d.Turns {
			t.Text = strings.TrimSpace(t.Text)
			if t.Text != "" && (len(turns) > 0 || t.By == "customer") {
				turns = append(turns, t)
			}
		}
		if d.Turns = turns; len(turns) > 1 {
			all = append(all, d)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("line %d: %w", n, err)
	}
	return all, nil
}

// Lengthen returns the dialogues with the given number of messages each: a shorter one goes on with its own messages from the beginning.
func Lengthen(corpus []Dialogue, lines int) []Dialogue {
	long := make([]Dialogue, len(corpus))
	for i, d := range corpus {
		long[i].ID = d.ID
		for n := range lines {
			long[i].Turns = append(long[i].Turns, d.Turns[n%len(d.Turns)])
		}
	}
	return long
}
