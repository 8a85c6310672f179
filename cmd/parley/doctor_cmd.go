package main

import (
	"context"
	"fmt"

	"parley/node/config"
	"parley/node/doctor"
)

// doctorCmd is `parley doctor`.
type doctorCmd struct {
	config.Flags
	Config string `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	JSON   bool   `name:"json" help:"Print one JSON object."`
}

func (c *doctorCmd) Run(ctx context.Context, s streams) error {
	l, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	findings := append(doctor.Examine(ctx, l.Config, wallClock), doctor.Finding{Name: "build", Status: doctor.OK, Detail: thisBuild().String()})
	failed := false
	for _, f := range findings {
		failed = failed || f.Status == doctor.Fail
	}
	if c.JSON {
		err = writeJSON(s.Out, map[string]any{"ok": !failed, "checks": findings})
	} else {
		err = printFindings(s, findings)
	}
	if err == nil && failed {
		return errSilent
	}
	return err
}

func printFindings(s streams, findings []doctor.Finding) error {
	for _, f := range findings {
		if _, err := fmt.Fprintf(s.Out, "%-4s  %-10s  %s\n", f.Status, f.Name, f.Detail); err != nil {
			return err
		}
		if f.Hint != "" {
			if _, err := fmt.Fprintf(s.Out, "%18s-> %s\n", "", f.Hint); err != nil {
				return err
			}
		}
	}
	return nil
}
