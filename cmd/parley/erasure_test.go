package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/bench"
	"parley/client"
)

// cmdSupervisor is `supervisor signs-in`, `supervisor NODE COMMAND JSON` and `supervisor NODE COMMAND JSON PATTERN`, which repeats the command
// until its answer matches. The answer is the standard output.
func cmdSupervisor(ts *testscript.TestScript, neg bool, args []string) {
	c := theCast(ts)
	if args[0] == "signs-in" {
		_, secret, _ := strings.Cut(c.at.SupervisorURL, "#link=")
		token, err := bench.Redeem(c.ctx, c.base, secret)
		ts.Check(err)
		ts.Setenv("SUPERVISOR", token)
		return
	}
	again, limit := time.NewTicker(200*time.Millisecond), time.After(2*time.Minute)
	defer again.Stop()
	for {
		var answer json.RawMessage
		err := client.REST(c.ctx, ts.Getenv("URL_"+args[0]), ts.Getenv("SUPERVISOR"), args[1], json.RawMessage(args[2]), &answer)
		if len(args) == 3 && (err != nil) != neg {
			ts.Fatalf("%s: %v", answer, err)
		}
		if len(args) == 3 || regexp.MustCompile(args[3]).Match(answer) {
			_, _ = ts.Stdout().Write(answer)
			return
		}
		select {
		case <-again.C:
		case <-limit:
			ts.Fatalf("the last answer is %s, %v", answer, err)
		}
	}
}

// cmdStored is `stored TEXT FOLDER`: some file below the folder contains the text. The text must be one that tables do not compress.
func cmdStored(ts *testscript.TestScript, neg bool, args []string) {
	var found []string
	ts.Check(filepath.WalkDir(ts.MkAbs(args[1]), func(name string, d fs.DirEntry, err error) error {
		var data []byte
		if err == nil && !d.IsDir() {
			data, err = os.ReadFile(name)
		}
		if bytes.Contains(data, []byte(args[0])) {
			found = append(found, name)
		}
		if errors.Is(err, fs.ErrNotExist) { // the node has removed it meanwhile
			return nil
		}
		return err
	}))
	if (len(found) > 0) == neg {
		ts.Fatalf("%s is in %q", args[0], found)
	}
}
