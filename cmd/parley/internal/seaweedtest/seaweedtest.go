// Package seaweedtest runs SeaweedFS on loopback, as the S3 store of a test. It needs the program weed, which conda-forge has in the
// package seaweedfs.
package seaweedtest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/internal/objectstore"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

// The credentials of the store.
const (
	AccessKey = "parley"
	SecretKey = "a-secret-for-tests"
)

// Server is a running store. It has the buckets "backups" and "versioned".
type Server struct {
	Endpoint string
	Process  *os.Process
	Backups  *objectstore.Bucket
}

// Start starts a store that ends with the test, and waits until it takes objects.
func Start(t *testing.T) *Server {
	t.Helper()
	weed, dir := testlevel.Program(t, "weed"), t.TempDir()
	identities := fmt.Sprintf(`{"identities": [{"name": "parley", "credentials": [{"accessKey": %q, "secretKey": %q}], "actions": ["Admin", "Read", "Write", "List"]}]}`, AccessKey, SecretKey)
	must(t, os.WriteFile(filepath.Join(dir, "s3.json"), []byte(identities), 0o600))
	args := []string{
		"server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=64", "-volume.max=64",
		"-s3", "-s3.ip.bind=127.0.0.1", "-s3.config=s3.json", "-s3.port.iceberg=0", "-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock",
	}
	ports := freePorts(t)
	for flag, port := range ports {
		args = append(args, "-"+flag+"="+port)
	}
	var log strings.Builder
	server := exec.Command(weed, args...)
	server.Dir, server.Env, server.Stdout, server.Stderr = dir, []string{"HOME=" + dir}, &log, &log
	must(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
		if t.Failed() {
			t.Log(log.String())
		}
	})

	endpoint := "http://127.0.0.1:" + ports["s3.port"]
	bucket, err := objectstore.Open("s3://backups", objectstore.Options{Endpoint: endpoint, Region: "us-east-1", AccessKey: AccessKey, SecretKey: SecretKey})
	must(t, err)
	t.Cleanup(bucket.Close)
	await(t, func() error {
		_, err := bucket.Folders(t.Context(), "")
		if errors.Is(err, objectstore.ErrNoBucket) {
			return nil
		}
		return err
	})
	shell := exec.CommandContext(t.Context(), weed, "shell", "-master=127.0.0.1:"+ports["master.port"]+"."+ports["master.port.grpc"])
	shell.Dir, shell.Env = dir, server.Env
	shell.Stdin = strings.NewReader("s3.bucket.create -name backups\ns3.bucket.create -name versioned\ns3.bucket.versioning -name versioned -enable\n")
	if out, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	await(t, func() error { return bucket.Put(t.Context(), "ready", []byte("the volume server has registered")) })
	return &Server{Endpoint: endpoint, Process: server.Process, Backups: bucket}
}

// Env returns the environment variables with which parley reaches a store.
func Env(endpoint string) []string {
	return []string{"PARLEY_S3_ENDPOINT=" + endpoint, "AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey}
}

// freePorts returns a port for each flag of weed that names one.
func freePorts(t *testing.T) map[string]string {
	t.Helper()
	ports := map[string]string{}
	for _, part := range []string{"master", "volume", "filer", "s3"} {
		for _, flag := range []string{part + ".port", part + ".port.grpc"} {
			ports[flag] = testport.Reserve(t)
		}
	}
	return ports
}

// await calls try until it succeeds, for two minutes at most.
func await(t *testing.T, try func() error) {
	t.Helper()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for late := time.Now().Add(2 * time.Minute); ; <-tick.C {
		if err := try(); err == nil || time.Now().After(late) {
			must(t, err)
			return
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
