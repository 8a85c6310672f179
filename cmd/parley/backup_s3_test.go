package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/rogpeppe/go-internal/testscript"

	"parley/internal/objectstore"
	"parley/internal/testlevel"
)

// The credentials of the stores in these tests.
const (
	accessKey = "parley"
	secretKey = "a-secret-for-tests"
)

// s3Scripts runs the scripts against a store that has the buckets "backups" and "versioned".
func s3Scripts(t *testing.T, endpoint string) {
	scripts(t, "s3", "PARLEY_S3_ENDPOINT="+endpoint, "AWS_ACCESS_KEY_ID="+accessKey, "AWS_SECRET_ACCESS_KEY="+secretKey)
}

func TestBackupInS3(t *testing.T) {
	t.Parallel()
	backend := s3mem.New()
	do(t, backend.CreateBucket("backups"))
	do(t, backend.CreateBucket("versioned"))
	do(t, backend.SetVersioningConfiguration("versioned", gofakes3.VersioningConfiguration{Status: gofakes3.VersioningEnabled}))
	store := gofakes3.New(backend).Server()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.Header.Get("Authorization"), "Credential="+accessKey+"/") { // the fake checks no signatures
			http.Error(w, "<Error><Code>InvalidAccessKeyId</Code></Error>", http.StatusForbidden)
			return
		}
		store.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	s3Scripts(t, server.URL)
}

// TestBackupInSeaweedFS needs the program weed, which conda-forge has in the package seaweedfs.
func TestBackupInSeaweedFS(t *testing.T) {
	testlevel.Proof(t)
	weed, dir := testlevel.Program(t, "weed"), t.TempDir()
	identities := fmt.Sprintf(`{"identities": [{"name": "parley", "credentials": [{"accessKey": %q, "secretKey": %q}], "actions": ["Admin", "Read", "Write", "List"]}]}`, accessKey, secretKey)
	do(t, os.WriteFile(filepath.Join(dir, "s3.json"), []byte(identities), 0o600))
	args := []string{
		"server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=64", "-volume.max=64",
		"-s3", "-s3.ip.bind=127.0.0.1", "-s3.config=s3.json", "-s3.port.iceberg=0", "-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock",
	}
	ports := map[string]string{}
	var taken []net.Listener
	for _, part := range []string{"master", "volume", "filer", "s3"} {
		for _, flag := range []string{part + ".port", part + ".port.grpc"} {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			do(t, err)
			ports[flag], taken = fmt.Sprint(l.Addr().(*net.TCPAddr).Port), append(taken, l)
			args = append(args, "-"+flag+"="+ports[flag])
		}
	}
	for _, l := range taken {
		do(t, l.Close())
	}
	var log strings.Builder
	server := exec.Command(weed, args...)
	server.Dir, server.Env, server.Stdout, server.Stderr = dir, []string{"HOME=" + dir}, &log, &log
	do(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
		if t.Failed() {
			t.Log(log.String())
		}
	})

	endpoint := "http://127.0.0.1:" + ports["s3.port"]
	bucket, err := objectstore.Open("s3://backups", objectstore.Options{Endpoint: endpoint, Region: "us-east-1", AccessKey: accessKey, SecretKey: secretKey})
	do(t, err)
	defer bucket.Close()
	do(t, await(func() error {
		_, err := bucket.Folders(t.Context(), "")
		if errors.Is(err, objectstore.ErrNoBucket) {
			return nil
		}
		return err
	}))
	shell := exec.CommandContext(t.Context(), weed, "shell", "-master=127.0.0.1:"+ports["master.port"]+"."+ports["master.port.grpc"])
	shell.Dir, shell.Env = dir, server.Env
	shell.Stdin = strings.NewReader("s3.bucket.create -name backups\ns3.bucket.create -name versioned\ns3.bucket.versioning -name versioned -enable\n")
	if out, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	do(t, await(func() error { return bucket.Put(t.Context(), "ready", []byte("the volume server has registered")) }))
	s3Scripts(t, endpoint)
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
