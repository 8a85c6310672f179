// Command ociimage writes an archive with the image of parley for each architecture. It needs no container engine and no registry.
//
//	ociimage -version 1.2.3 -created 2026-01-02T15:04:05Z -to DIR linux/amd64=PROGRAM linux/arm64=PROGRAM
//
// An archive is an OCI image layout, which Docker's containerd store, podman and skopeo read, with the manifest.json that Docker's
// classic store reads. That store gives a name to one image only, so each architecture has an archive of its own.
package main

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"log"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// user runs parley in the container. It has no name there, and owns the data folder.
const user = 65532

// repository is what Docker makes of the name parley. Its containerd store finds an image by the full name only.
const repository = "docker.io/library/parley"

func main() {
	log.SetFlags(0)
	log.SetPrefix("ociimage: ")
	version := flag.String("version", "", "version in the image's labels and name")
	created := flag.String("created", "", "time in the image, as in RFC 3339")
	dir := flag.String("to", "", "folder for the archives")
	flag.Parse()
	at, err := time.Parse(time.RFC3339, *created)
	if err != nil {
		log.Fatal(err)
	}
	for _, program := range flag.Args() {
		if err := write(*dir, *version, at, program); err != nil {
			log.Fatal(err)
		}
	}
}

// write writes the archive of one program, which is given as linux/ARCHITECTURE=FILE. The name of the file has the image's tag.
func write(dir, version string, at time.Time, program string) error {
	platform, file, found := strings.Cut(program, "=")
	goos, arch, _ := strings.Cut(platform, "/")
	if !found {
		return fmt.Errorf("%q is not linux/ARCHITECTURE=PROGRAM", program)
	}
	img, err := image(file, version, at, goos, arch)
	if err != nil {
		return err
	}
	content, err := os.MkdirTemp("", "ociimage")
	if err != nil {
		return err
	}
	defer os.RemoveAll(content)
	tag := strings.ReplaceAll(version, "+", "-") // tags have no plus
	if err := writeLayout(content, img, tag, v1.Platform{OS: goos, Architecture: arch}); err != nil {
		return err
	}
	name := "parley-" + tag + "-image"
	if arch != "amd64" {
		name += "-" + arch
	}
	return pack(filepath.Join(dir, name+".tar"), os.DirFS(content), at)
}

func writeLayout(dir string, img v1.Image, tag string, platform v1.Platform) error {
	l, err := layout.Write(dir, empty.Index)
	if err != nil {
		return err
	}
	name := repository + ":" + tag
	names := map[string]string{"org.opencontainers.image.ref.name": tag, "io.containerd.image.name": name}
	if err := l.AppendImage(img, layout.WithPlatform(platform), layout.WithAnnotations(names)); err != nil {
		return err
	}
	m, err := img.Manifest()
	if err != nil {
		return err
	}
	blob := func(d v1.Descriptor) string { return path.Join("blobs", d.Digest.Algorithm, d.Digest.Hex) }
	classic := tarball.Descriptor{Config: blob(m.Config), RepoTags: []string{name}}
	for _, layer := range m.Layers {
		classic.Layers = append(classic.Layers, blob(layer))
	}
	data, err := json.Marshal(tarball.Manifest{classic})
	if err != nil {
		return err
	}
	return l.WriteFile("manifest.json", data, 0o644)
}

// pack writes a folder into an archive, whose bytes depend on nothing but the files' names and contents, and the given time.
func pack(archive string, folder fs.FS, at time.Time) error {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	err := fs.WalkDir(folder, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case d.IsDir():
			return w.WriteHeader(&tar.Header{Name: name + "/", Typeflag: tar.TypeDir, Mode: 0o755, ModTime: at})
		}
		data, err := fs.ReadFile(folder, name)
		if err != nil {
			return err
		}
		if err := w.WriteHeader(&tar.Header{Name: name, Typeflag: tar.TypeReg, Mode: 0o644, Size: int64(len(data)), ModTime: at}); err != nil {
			return err
		}
		_, err = w.Write(data)
		return err
	})
	if err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	return os.WriteFile(archive, b.Bytes(), 0o644)
}

func image(program, version string, at time.Time, goos, arch string) (v1.Image, error) {
	content, err := files(program, at)
	if err != nil {
		return nil, err
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }, tarball.WithMediaType(types.OCILayer))
	if err != nil {
		return nil, err
	}
	img := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	if img, err = mutate.AppendLayers(img, layer); err != nil {
		return nil, err
	}
	file, err := img.ConfigFile()
	if err != nil {
		return nil, err
	}
	file = file.DeepCopy()
	file.OS, file.Architecture, file.Created = goos, arch, v1.Time{Time: at}
	file.Config = v1.Config{
		Entrypoint:   []string{"/parley"},
		Cmd:          []string{"serve"},
		User:         fmt.Sprint(user, ":", user),
		Env:          []string{"PATH=/", "PARLEY_DATA=/data", "PARLEY_BIND=0.0.0.0"},
		ExposedPorts: map[string]struct{}{"8080/tcp": {}},
		Volumes:      map[string]struct{}{"/data": {}, "/data-backups": {}},
		StopSignal:   "SIGTERM",
		Labels: map[string]string{
			"org.opencontainers.image.title": "parley", "org.opencontainers.image.version": version, "org.opencontainers.image.licenses": "Apache-2.0",
		},
	}
	return mutate.ConfigFile(img, file)
}

// files is the root of the image: the program, folders for data, backups and temporary files, and nothing else.
func files(program string, at time.Time) ([]byte, error) {
	code, err := os.ReadFile(program)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, h := range []*tar.Header{
		{Name: "data/", Typeflag: tar.TypeDir, Mode: 0o700, Uid: user, Gid: user},
		{Name: "data-backups/", Typeflag: tar.TypeDir, Mode: 0o700, Uid: user, Gid: user},
		{Name: "tmp/", Typeflag: tar.TypeDir, Mode: 0o1777},
		{Name: "parley", Typeflag: tar.TypeReg, Mode: 0o755, Size: int64(len(code))},
	} {
		h.ModTime = at
		if err := w.WriteHeader(h); err != nil {
			return nil, err
		}
	}
	if _, err := w.Write(code); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}
