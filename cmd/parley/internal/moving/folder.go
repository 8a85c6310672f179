package moving

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"unicode/utf8"

	"parley/gateway/protocol"
)

// maxLine bounds the memory for one record.
const maxLine = 1 << 30

// Folder is the path of an export. It implements Source.
type Folder string

func (f Folder) records() string { return filepath.Join(string(f), "centre.ndjson") }

func (f Folder) files() string { return filepath.Join(string(f), "files") }

func (f Folder) file(hash string) (string, error) {
	if b, err := hex.DecodeString(hash); err != nil || len(b) != sha256.Size {
		return "", fmt.Errorf("%w: its hash is not a SHA-256", ErrGone)
	}
	return filepath.Join(f.files(), hash[:2], hash), nil
}

// File implements Source. A missing file was gone at the export, but a damaged one ends the import, because another copy may be intact.
func (f Folder) File(_ context.Context, hash string) ([]byte, error) {
	path, err := f.file(hash)
	if err != nil {
		return nil, err
	}
	content, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%w in the export", ErrGone)
	case err == nil && hashOf(content) != hash:
		return nil, fmt.Errorf("%s is damaged: export or copy it again", path)
	}
	return content, err
}

func hashOf(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// Read implements Source. It emits nothing of an export that is cut off.
func (f Folder) Read(ctx context.Context, emit func(Record) error) error {
	if err := f.checkComplete(ctx); err != nil {
		return err
	}
	named := map[string]bool{}
	return f.eachLine(ctx, func(n int, line []byte) error {
		r, unknown, err := decodeRecord(line)
		if err != nil {
			return fmt.Errorf("%s:%d: %w", f.records(), n, err)
		}
		for _, field := range unknown {
			if !named[field] {
				named[field] = true
				if err := emit(Record{Problem: fmt.Sprintf("the field %.100q is left out, because this version of parley does not know it (first in line %d)", field, n)}); err != nil {
					return err
				}
			}
		}
		if c := r.Conversation; c != nil {
			c.Revision = hashOf(line)
			addSender(&c.ArchivedConversation)
		}
		return emit(r)
	})
}

// addSender completes the export of an earlier release, which has neither addresses nor the field via: the customer of a conversation that
// began by e-mail gets the next e-mails of that address.
func addSender(c *protocol.ArchivedConversation) {
	if c.Channel == "email" && c.Customer.Email != "" && c.Customer.SiteID == "" && len(c.Customer.Addresses) == 0 &&
		!slices.ContainsFunc(c.Events, func(e protocol.ArchivedEvent) bool { return e.Via != "" }) {
		c.Customer.Addresses = []protocol.ArchivedAddress{{Channel: c.Channel, ID: c.Customer.Email}}
	}
}

func (f Folder) checkComplete(ctx context.Context) error {
	var last []byte
	lines := 0
	err := f.eachLine(ctx, func(n int, line []byte) error {
		if lines, last = n, append(last[:0], line...); n > 1 {
			return nil
		}
		if r, _, _ := decodeRecord(line); r.Export == nil || r.Export.Format != format {
			return fmt.Errorf("%s is no export in format %d, which this version of parley reads", f.records(), format)
		}
		return nil
	})
	r, _, _ := decodeRecord(last)
	switch {
	case err != nil:
		return err
	case r.End == nil:
		return fmt.Errorf("%s is cut off at line %d: export or copy it again", f.records(), lines)
	case r.End.Records != lines-1:
		return fmt.Errorf("%s has %d records, but its last line says %d", f.records(), lines-1, r.End.Records)
	}
	files := 0
	for prefix := range 256 {
		entries, _ := os.ReadDir(filepath.Join(f.files(), fmt.Sprintf("%02x", prefix))) // a folder that cannot be read has none
		files += len(entries)
	}
	if files < r.End.Files {
		return fmt.Errorf("%s has only %d of its %d files: export or copy it again", f, files, r.End.Files)
	}
	return nil
}

func (f Folder) eachLine(ctx context.Context, visit func(n int, line []byte) error) error {
	file, err := os.Open(f.records())
	if err != nil {
		return err
	}
	defer file.Close()
	lines := bufio.NewScanner(file)
	lines.Buffer(make([]byte, 1<<20), maxLine)
	for n := 1; ctx.Err() == nil && lines.Scan(); n++ {
		if err := visit(n, lines.Bytes()); err != nil {
			return err
		}
	}
	return errors.Join(ctx.Err(), lines.Err())
}

// decodeRecord also returns the paths of the fields that have a value and are unknown.
func decodeRecord(line []byte) (r Record, unknown []string, _ error) {
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	if err := d.Decode(&r); err != nil {
		var given, read any
		if r = (Record{}); json.Unmarshal(line, &r) != nil || json.Unmarshal(line, &given) != nil {
			return Record{}, nil, err
		}
		again, _ := json.Marshal(r) // it was decoded from JSON
		_ = json.Unmarshal(again, &read)
		unknown = missingFields("", given, read)
	}
	keys := 0
	for _, field := range reflect.ValueOf(r).Fields() {
		if !field.IsZero() {
			keys++
		}
	}
	if d.More() || !utf8.Valid(line) || keys > 1 {
		return Record{}, nil, errors.New("a line must be one JSON object in UTF-8, with one key")
	}
	return r, unknown, nil
}

// missingFields returns the paths of the fields that have a value in given, and are not in read. Both are decoded JSON.
func missingFields(path string, given, read any) (all []string) {
	switch given := given.(type) {
	case map[string]any:
		fields, _ := read.(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(given)) {
			if value, known := fields[key]; known {
				all = append(all, missingFields(path+key+".", given[key], value)...)
			} else if !slices.Contains([]string{"<nil>", "", "0", "false", "[]", "map[]"}, fmt.Sprint(given[key])) {
				all = append(all, path+key)
			}
		}
	case []any:
		items, _ := read.([]any)
		for i := range min(len(given), len(items)) {
			all = append(all, missingFields(path, given[i], items[i])...)
		}
	}
	return all
}
