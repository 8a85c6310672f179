package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/rogpeppe/go-internal/testscript"

	"parley/cmd/parley/internal/seaweedtest"
	"parley/internal/testlevel"
)

// s3Scripts runs the scripts against a store that has the buckets "backups" and "versioned".
func s3Scripts(t *testing.T, endpoint string) {
	scripts(t, "s3", seaweedtest.Env(endpoint)...)
}

// startFakeS3 starts a store with the buckets of s3Scripts, and returns its endpoint.
func startFakeS3(t *testing.T) string {
	t.Helper()
	backend := s3mem.New()
	do(t, backend.CreateBucket("backups"))
	do(t, backend.CreateBucket("versioned"))
	do(t, backend.SetVersioningConfiguration("versioned", gofakes3.VersioningConfiguration{Status: gofakes3.VersioningEnabled}))
	store := gofakes3.New(backend).Server()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.Header.Get("Authorization"), "Credential="+seaweedtest.AccessKey+"/") { // the fake checks no signatures
			http.Error(w, "<Error><Code>InvalidAccessKeyId</Code></Error>", http.StatusForbidden)
			return
		}
		store.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestBackupInS3(t *testing.T) {
	t.Parallel()
	s3Scripts(t, startFakeS3(t))
}

func TestBackupInSeaweedFS(t *testing.T) {
	testlevel.Proof(t)
	s3Scripts(t, seaweedtest.Start(t).Endpoint)
}

// await calls try until it succeeds, or has failed for too long.
func await(try func() error) error {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for late := time.Now().Add(settleWithin); ; <-tick.C {
		if err := try(); err == nil || time.Now().After(late) {
			return err
		}
	}
}

// cmdKeyPair is `keypair FILE VARIABLE`. It writes a private key of age to the file, and stores its public key in the variable.
func cmdKeyPair(ts *testscript.TestScript, _ bool, args []string) {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte("# a comment\n"+key.String()+"\n"), 0o600))
	ts.Setenv(args[1], key.Recipient().String())
}

// cmdExpand is `expand FILE`. It replaces the variables in the file.
func cmdExpand(ts *testscript.TestScript, _ bool, args []string) {
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(os.Expand(ts.ReadFile(args[0]), ts.Getenv)), 0o600))
}

// cmdMetric is `metric NODE PATTERN`. It waits until a line of the node's metrics matches.
func cmdMetric(ts *testscript.TestScript, _ bool, args []string) {
	want := regexp.MustCompile("(?m)^" + args[1])
	ts.Check(await(func() error {
		answer, err := http.Get("http://" + ts.Getenv("OPS_"+args[0]) + "/metrics")
		if err != nil {
			return err
		}
		defer answer.Body.Close()
		if text, err := io.ReadAll(answer.Body); err != nil || !want.Match(text) {
			return errors.Join(err, fmt.Errorf("no metric matches %s", want))
		}
		return nil
	}))
}
