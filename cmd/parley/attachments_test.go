package main

import (
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/cmd/parley/internal/seaweedtest"
	"parley/internal/objectstore"
)

// cmdObjects is `objects PREFIX N`. It waits until the bucket "backups" has that many attachments below the prefix.
func cmdObjects(ts *testscript.TestScript, _ bool, args []string) {
	bucket, err := objectstore.Open("s3://backups", objectstore.Options{Endpoint: ts.Getenv("PARLEY_S3_ENDPOINT"), Region: "us-east-1", AccessKey: seaweedtest.AccessKey, SecretKey: seaweedtest.SecretKey})
	ts.Check(err)
	defer bucket.Close()
	ts.Check(await(func() error {
		n := 0
		err := bucket.Walk(theCast(ts).ctx, args[0], func(o objectstore.Object) { n += strings.Count(o.Key, "/files/") })
		if err == nil && strconv.Itoa(n) != args[1] {
			err = fmt.Errorf("%d objects", n)
		}
		return err
	}))
}

// cmdPictures is about the pictures of the last `chatter start`. `pictures copies N` waits until the data folders have that many copies
// of them, and stores the first one's conversation in PICTURE_CONV. `pictures unavailable NODE` expects that the node refuses an upload
// and a download, and takes a message.
func cmdPictures(ts *testscript.TestScript, _ bool, args []string) {
	c := theCast(ts)
	w := c.chatter.all[0]
	ts.Setenv("PICTURE_CONV", w.conv)
	if args[0] == "unavailable" {
		base := ts.Getenv("URL_" + args[1])
		_, up := w.upload(c.ctx, base, w.conv, "late.txt", []byte("while the store is away"))
		down := w.do(c.ctx, http.MethodGet, fmt.Sprintf("%s/api/v1/files/%s/%s", base, w.conv, w.file["hash"]), "", nil, io.Discard)
		if strings.Count(fmt.Sprint(up, down), `"code":"files_unavailable"`) != 2 {
			ts.Fatalf("upload: %v; download: %v", up, down)
		}
		ts.Check(w.post(c.ctx, base, "send", map[string]any{"conv": w.conv, "text": "without a file"}, nil))
		return
	}
	ts.Check(await(func() error {
		n := 0
		for _, w := range c.chatter.all {
			copies, err := filepath.Glob(ts.MkAbs(fmt.Sprint("*/files/*/*/", w.file["hash"])))
			ts.Check(err)
			n += len(copies)
		}
		if strconv.Itoa(n) != args[1] {
			return fmt.Errorf("%d copies", n)
		}
		return nil
	}))
}
