// Package reporting writes the report of a benchmark as text, JSON and a page with charts.
package reporting

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// Files names the files of a report. An empty name means none, and the JSON file "-" is standard output.
type Files struct{ JSON, HTML string }

// Check returns an error if a file is a folder or its folder is missing, which would waste a run.
func (f Files) Check() error {
	for _, file := range []string{f.JSON, f.HTML} {
		_, err := os.Stat(filepath.Dir(file) + string(filepath.Separator)) // with the separator, it must be a folder
		if info, missing := os.Stat(file); missing == nil && info.IsDir() {
			err = errors.New("it is a folder")
		}
		if err != nil {
			return fmt.Errorf("the report cannot be written to %s: %w", file, err)
		}
	}
	if f.HTML != "" && filepath.Clean(f.HTML) == filepath.Clean(f.JSON) {
		return fmt.Errorf("--json and --html both name %s", f.HTML)
	}
	return nil
}

// Write prints a report for people, and writes the files.
func (f Files) Write(stdout, stderr io.Writer, report interface{ Write(io.Writer) }) error {
	if f.JSON == "-" {
		report.Write(stderr)
	} else {
		report.Write(stdout)
	}
	if f.HTML != "" {
		var page bytes.Buffer
		if err := WriteHTML(&page, report); err != nil {
			return err
		}
		if err := saveReport(f.HTML, page.Bytes()); err != nil {
			return err
		}
	}
	if f.JSON == "" {
		return nil
	}
	data, err := json.MarshalIndent(report, "", "  ")
	if err != nil {
		return err
	}
	if f.JSON == "-" {
		_, err = fmt.Fprintf(stdout, "%s\n", data)
		return err
	}
	return saveReport(f.JSON, append(data, '\n'))
}

func saveReport(file string, data []byte) error {
	if err := os.WriteFile(file, data, 0o644); err != nil {
		return fmt.Errorf("the report above is not saved: %w", err)
	}
	return nil
}
