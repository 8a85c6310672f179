package datadir

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// CreationMarks are the files that record that a data folder has had a centre. They lie outside of the folder, so
// that they outlast its loss. See "After the loss of all data" in node/DESIGN.md.
type CreationMarks struct {
	dir   string // the absolute path of the data folder
	files []string
}

// MarksOf returns the marks of a data folder: one beside the folder, and one in the user's configuration folder, which
// is often on another disk. A temporary folder has only the first, or each load test would leave a file behind.
func MarksOf(dir string) (CreationMarks, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return CreationMarks{}, fmt.Errorf("data folder: %w", err)
	}
	m := CreationMarks{dir: dir, files: []string{dir + "-created"}}
	settings, err := os.UserConfigDir()
	if err == nil && !contains(dir, settings) && !contains(os.TempDir(), dir) {
		sum := sha256.Sum256([]byte(dir))
		m.files = append(m.files, filepath.Join(settings, "parley", fmt.Sprintf("created-%x", sum[:8])))
	}
	return m, nil
}

// contains reports whether path is the folder dir or lies below it.
func contains(dir, path string) bool {
	below, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(below)
}

// CheckFirst returns nil if the data folder has had no centre, and a mark can be written. Without a mark, a later
// start would be taken for the first one too.
func (m CreationMarks) CheckFirst() error {
	for _, name := range m.files {
		if _, err := os.Stat(name); err == nil {
			return fmt.Errorf("%s has had a centre before, as the file %s records", m.dir, name)
		}
	}
	var errs []error
	for _, name := range m.files {
		err := writeMark(name+".tmp", "")
		if err == nil {
			return os.Remove(name + ".tmp")
		}
		errs = append(errs, err)
	}
	return fmt.Errorf("the creation of a centre cannot be recorded outside of %s: %w", m.dir, errors.Join(errs...))
}

// Write records that the data folder has a centre. It fails only if it can write no mark.
func (m CreationMarks) Write() error {
	text := m.dir + " has had a parley centre. While this file exists, parley serve --join \"\" creates no other there.\n"
	var errs []error
	for _, name := range m.files {
		if err := writeMark(name, text); err != nil {
			errs = append(errs, err)
		}
	}
	if len(errs) < len(m.files) {
		return nil
	}
	return errors.Join(errs...)
}

func writeMark(name, text string) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	return os.WriteFile(name, []byte(text), 0o600)
}
