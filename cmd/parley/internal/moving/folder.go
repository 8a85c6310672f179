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
	"os"
	"path/filepath"
	"unicode/utf8"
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
	return f.eachLine(ctx, func(n int, line []byte) error {
		r, err := decodeRecord(line)
		if err != nil {
			return fmt.Errorf("%s:%d: %w", f.records(), n, err)
		}
		if r.Conversation != nil {
			r.Conversation.Revision = hashOf(line)
		}
		return emit(r)
	})
}

func (f Folder) checkComplete(ctx context.Context) error {
	var last []byte
	lines := 0
	err := f.eachLine(ctx, func(n int, line []byte) error {
		if lines, last = n, append(last[:0], line...); n > 1 {
			return nil
		}
		if r, _ := decodeRecord(line); r.Export == nil || r.Export.Format != format {
			return fmt.Errorf("%s is no export in format %d, which this version of parley reads", f.records(), format)
		}
		return nil
	})
	r, _ := decodeRecord(last)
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

func decodeRecord(line []byte) (r Record, _ error) {
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	if err := d.Decode(&r); err != nil {
		return Record{}, err
	}
	if d.More() || !utf8.Valid(line) {
		return Record{}, errors.New("a line must be one JSON object in UTF-8")
	}
	return r, nil
}
