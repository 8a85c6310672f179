package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/bench/fixture"
	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/integration/mail/intake"
)

// cmdSupervisor is `supervisor signs-in`, `supervisor NODE COMMAND JSON` and `supervisor NODE COMMAND JSON PATTERN`, which repeats the command
// until its answer matches. The answer is the standard output.
func cmdSupervisor(ts *testscript.TestScript, neg bool, args []string) {
	c := theCast(ts)
	if args[0] == "signs-in" {
		_, secret, _ := strings.Cut(c.at.SupervisorURL, "#link=")
		token, err := fixture.Redeem(c.ctx, c.base, secret)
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

// cmdMail is `mail allowed`, which lets the demo's shop receive e-mail by HTTP, and `mail NODE FILE`, which delivers one.
// The first sets ADMIN to the token of the administrator, and SHOP to the inbox.
func cmdMail(ts *testscript.TestScript, _ bool, args []string) {
	const secret = "sixteen characters and more"
	c, inbox := theCast(ts), id.Format(id.Inbox, demo.ShopInbox)
	if args[0] == "allowed" {
		_, link, _ := strings.Cut(c.at.AdminURL, "#link=")
		token, err := fixture.Redeem(c.ctx, c.base, link)
		ts.Check(err)
		ts.Check(client.REST(c.ctx, c.base, token, "put_mail", map[string]any{"inbox": inbox, "push": map[string]any{"secret": secret, "checked_by": "none"}}, nil))
		ts.Setenv("ADMIN", token)
		ts.Setenv("SHOP", inbox)
		return
	}
	raw, now := ts.ReadFile(args[1]), time.Now().Unix()
	req, err := http.NewRequestWithContext(c.ctx, http.MethodPost, ts.Getenv("URL_"+args[0])+"/mail/"+inbox, strings.NewReader(raw))
	ts.Check(err)
	req.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
	req.Header.Set("Parley-Signature", intake.Sign(secret, now, []byte(raw)))
	answer, err := http.DefaultClient.Do(req)
	ts.Check(err)
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusNoContent {
		ts.Fatalf("%s: %s", args[1], answer.Status)
	}
}

// cmdUpload is `upload NODE CONVERSATION TEXT`: the supervisor uploads a file and does not send it.
func cmdUpload(ts *testscript.TestScript, _ bool, args []string) {
	supervisor := &writer{auth: bearer(ts.Getenv("SUPERVISOR"))}
	base, content := ts.Getenv("URL_"+args[0]), []byte(args[2])
	_, err := supervisor.upload(theCast(ts).ctx, base, args[1], "draft.txt", content)
	ts.Check(err)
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
