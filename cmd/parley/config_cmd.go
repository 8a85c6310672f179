package main

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"parley/node/config"
)

// configCmd is `parley config`.
type configCmd struct {
	Init  configInitCmd  `cmd:"" help:"Write a configuration file with every setting, its default and a description."`
	Check configCheckCmd `cmd:"" help:"Check a configuration file for unknown keys and invalid values."`
	Show  configShowCmd  `cmd:"" help:"Print the effective configuration of a node."`
	Doc   configDocCmd   `cmd:"" help:"Print the reference table of all settings."`
}

type configInitCmd struct {
	File string `arg:"" default:"parley.yaml" help:"File to create; an existing file is not overwritten. - writes to standard output."`
	JSON bool   `name:"json" help:"Print one JSON object."`
}

// initialConfig returns the settings of a new file. The default of backup.keep has to remove nothing, because it also
// applies to destinations that have backups already.
func initialConfig() config.Config {
	c := config.Default()
	c.Backup.Keep = 30
	return c
}

func (c *configInitCmd) Run(s streams) error {
	if c.File == "-" {
		return config.WriteFile(s.Out, initialConfig())
	}
	if err := createFile(c.File, func(w io.Writer) error { return config.WriteFile(w, initialConfig()) }); err != nil {
		return fmt.Errorf("config init: %w", err)
	}
	if c.JSON {
		return writeJSON(s.Out, map[string]string{"file": c.File})
	}
	_, err := fmt.Fprintln(s.Out, "written:", c.File)
	return err
}

type configCheckCmd struct {
	File string `arg:"" default:"parley.yaml" help:"File to check."`
	JSON bool   `name:"json" help:"Print one JSON object."`
}

func (c *configCheckCmd) Run(s streams) error {
	_, err := loadConfig(c.File, config.Flags{})
	if c.JSON {
		return checkJSON(s, c.File, err)
	}
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(s.Out, "ok:", c.File)
	return err
}

// checkJSON prints {ok, file, error, faults}. When there are faults, the exit code is 1.
func checkJSON(s streams, file string, err error) error {
	answer := struct {
		OK     bool          `json:"ok"`
		File   string        `json:"file"`
		Error  string        `json:"error,omitempty"`
		Faults config.Faults `json:"faults,omitempty"`
	}{OK: err == nil, File: file}
	if err != nil && !errors.As(err, &answer.Faults) {
		answer.Error = err.Error()
	}
	if e := writeJSON(s.Out, answer); e != nil {
		return e
	}
	if err != nil {
		return errSilent
	}
	return nil
}

type configShowCmd struct {
	config.Flags
	Config string `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Origin bool   `help:"Show the source of each value."`
	JSON   bool   `name:"json" help:"Print one JSON object."`
}

func (c *configShowCmd) Run(s streams) error {
	l, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	l.HideSecrets()
	if !c.JSON {
		return config.WriteShow(s.Out, l, c.Origin)
	}
	type setting struct {
		Value  string `json:"value"`
		Origin string `json:"origin,omitempty"`
	}
	all := map[string]setting{}
	for _, f := range config.Fields(&l.Config) {
		one := setting{Value: f.Text()}
		if c.Origin {
			one.Origin = l.Origin[f.Key]
		}
		all[f.Key] = one
	}
	return writeJSON(s.Out, all)
}

type configDocCmd struct {
	JSON bool `name:"json" help:"Print one JSON object."`
}

func (c *configDocCmd) Run(s streams) error {
	if !c.JSON {
		return config.WriteDoc(s.Out)
	}
	type entry struct {
		Key     string   `json:"key"`
		Env     string   `json:"env"`
		Default string   `json:"default"`
		Allowed []string `json:"allowed,omitempty"` // two bounds or the words
		Doc     string   `json:"doc"`
	}
	cfg := config.Default()
	var all []entry
	for _, f := range config.Fields(&cfg) {
		allowed := strings.Fields(strings.ReplaceAll(f.Range, "..", " "))
		all = append(all, entry{f.Key, f.Env, f.Text(), allowed, f.Doc})
	}
	return writeJSON(s.Out, map[string]any{"settings": all})
}
