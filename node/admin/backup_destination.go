package admin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/internal/objectstore"
	"parley/internal/outgoing"
	"parley/node/config"
)

// OpenDestination returns the destination at a location, which is a folder or s3://BUCKET/PREFIX. The caller closes it.
func OpenDestination(location string, s config.S3, network outgoing.Network, fs vfs.FS) (backup.Destination, error) {
	if !objectstore.IsLocation(location) {
		if strings.Contains(location, "://") {
			return nil, fmt.Errorf("%s is neither a folder nor s3://BUCKET/PREFIX", location)
		}
		return backup.Folder{FS: fs, Dir: filepath.Clean(location)}, nil
	}
	b, err := OpenBucket(location, s, network)
	if err != nil {
		return nil, err
	}
	return b, nil
}

// OpenBucket returns the bucket at s3://BUCKET/PREFIX. The caller closes it.
func OpenBucket(location string, s config.S3, network outgoing.Network) (*objectstore.Bucket, error) {
	return objectstore.Open(location, objectstore.Options{
		Endpoint: s.Endpoint, Region: s.Region, PathStyle: s.PathStyle, AccessKey: s.AccessKey, SecretKey: s.SecretKey,
		Role: s.Credentials == "role", Timeout: time.Duration(s.Timeout), SSE: s.SSE, KMSKey: s.KMSKeyID, Network: network,
	})
}

// versioningWarning returns a warning if the destination may keep what is removed from it.
func versioningWarning(ctx context.Context, d backup.Destination) error {
	b, ok := d.(*objectstore.Bucket)
	if !ok {
		return nil
	}
	const consequence = "removed backups stay in it as old versions, so erasure and the number of backups to keep cannot be complete"
	if warning := b.RetentionWarning(ctx, consequence); warning != "" {
		return errors.New(warning)
	}
	return nil
}

// unfinishedSuffix ends the name under which the register knows a chunked backup while it is written. What an interrupted one has
// written stays until the next backup, and receipts of erasures must list it.
const unfinishedSuffix = ".part"

// Finished reports whether the record is that of a complete backup.
func (b BackupRecord) Finished() bool { return !strings.HasSuffix(b.Name, unfinishedSuffix) }

// In reports whether the backup was written to the destination. For a folder the host does not count, because hosts may share it.
func (b BackupRecord) In(d backup.Destination) bool {
	folder := strings.TrimSuffix(b.Name, unfinishedSuffix)
	if b.Log {
		folder = backup.LogFolder(backup.LogName(b.Name))
	}
	_, place := placeOf(d, folder)
	return strings.HasSuffix(b.Path, strings.ToValidUTF8(place[max(0, len(place)-maxBackupPath):], ""))
}

// placeOf returns where a backup is. The path of its record consists of the two results.
func placeOf(d backup.Destination, name string) (host, place string) {
	place = backup.Location(d, name)
	if _, ok := d.(backup.Folder); !ok {
		return "", place
	}
	if abs, err := filepath.Abs(place); err == nil {
		place = abs
	}
	host, _ = os.Hostname()
	return host, ":" + place
}

func newRecord(d backup.Destination, name string, at time.Time) BackupRecord {
	host, place := placeOf(d, name)
	return BackupRecord{Name: name, At: at, Path: host + place}
}

// Backups returns the backups that the cluster knows.
func (c Client) Backups(ctx context.Context) (known []BackupRecord, err error) {
	err = c.Call(ctx, http.MethodGet, "/backups", nil, &known)
	return known, err
}

// Forget reports a backup as destroyed.
func (c Client) Forget(ctx context.Context, name string) error {
	return c.Call(ctx, http.MethodPost, "/backups/forget", BackupRecord{Name: name}, nil)
}

// record enters a backup in the register, so that receipts of erasures name it.
func (c Client) record(ctx context.Context, b BackupRecord) error {
	return c.Call(ctx, http.MethodPost, "/backups", b, nil)
}

// SaveErasures updates the list of erasures in a destination. scheduled tells that the caller will keep the list up
// to date, so that an empty one shows a restore that nothing was erased. Otherwise no empty list is written, because
// it would say nothing about later erasures.
func (c Client) SaveErasures(ctx context.Context, d backup.Destination, scheduled bool) error {
	all, err := c.Erasures(ctx)
	if err == nil && (scheduled || len(all) > 0) {
		_, err = backup.AddErasures(ctx, d, all)
	}
	return err
}
