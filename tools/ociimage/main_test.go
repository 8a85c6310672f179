package main

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// skopeo reads an archive in both formats, and checks the digests of what it copies.
func TestArchivesCanBeLoaded(t *testing.T) {
	if _, err := exec.LookPath("skopeo"); err != nil {
		t.Skip("skopeo is not installed")
	}
	run := func(program string, args ...string) []byte {
		t.Helper()
		var said bytes.Buffer
		c := exec.Command(program, args...)
		c.Stderr = &said
		out, err := c.Output()
		if err != nil {
			t.Fatalf("%s %q: %v\n%s", program, args, err, &said)
		}
		return out
	}
	dir, again := t.TempDir(), t.TempDir()
	program := filepath.Join(dir, "program")
	if err := os.WriteFile(program, []byte("stands for parley"), 0o600); err != nil {
		t.Fatal(err)
	}
	const tag = "1.3.0-dev-5.gabcdef"
	for arch, name := range map[string]string{"amd64": "parley-" + tag + "-image.tar", "arm64": "parley-" + tag + "-image-arm64.tar"} {
		for _, to := range []string{dir, again} {
			if err := write(to, "1.3.0-dev+5.gabcdef", time.Unix(1e9, 0), "linux/"+arch+"="+program); err != nil {
				t.Fatal(err)
			}
		}
		archive := filepath.Join(dir, name)
		run("cmp", archive, filepath.Join(again, name))
		for _, source := range []string{"docker-archive:" + archive + ":parley:" + tag, "oci-archive:" + archive + ":" + tag} {
			var config struct {
				Architecture string
				Config       struct{ Entrypoint []string }
			}
			if err := json.Unmarshal(run("skopeo", "inspect", "--config", source), &config); err != nil || config.Architecture != arch || len(config.Config.Entrypoint) != 1 {
				t.Errorf("%s: %+v, %v", source, config, err)
			}
			run("skopeo", "copy", source, "dir:"+t.TempDir())
		}
		if index := run("tar", "-xOf", archive, "index.json"); !bytes.Contains(index, []byte(`"docker.io/library/parley:`+tag+`"`)) {
			t.Errorf("containerd finds no full name in %s", index)
		}
	}
}
