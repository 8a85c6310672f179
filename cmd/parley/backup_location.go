package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/internal/objectstore"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/keystore"
)

// openDestination opens a folder, or a bucket with the settings s3.* of the configuration file and the environment.
func openDestination(location, configFile string) (backup.Destination, error) {
	var loaded config.Loaded
	if objectstore.IsLocation(location) {
		var err error
		if loaded, err = loadConfig(configFile, config.Flags{}); err != nil {
			return nil, err
		}
	}
	return destinationWith(location, loaded.Config)
}

func destinationWith(location string, c config.Config) (backup.Destination, error) {
	network, err := c.Outgoing.Network(os.ReadFile)
	if err != nil && objectstore.IsLocation(location) { // a folder needs no network
		return nil, err
	}
	return admin.OpenDestination(location, c.S3, network, keystore.PrivateFS{FS: vfs.Default})
}

// splitBackup returns the location of the destination that contains a backup, and the backup's name there.
func splitBackup(location string) (parent, name string, err error) {
	if strings.Contains(location, "://") {
		location = strings.TrimRight(location, "/")
		i := strings.LastIndexByte(location, '/')
		if strings.Count(location, "/") < 3 {
			return "", "", fmt.Errorf("%s is not a backup: write s3://BUCKET/PREFIX/NAME; parley backup list shows the names", location)
		}
		return location[:i], location[i+1:], nil
	}
	location = filepath.Clean(location)
	if name := filepath.Base(location); name == "." || name == ".." {
		location, err = filepath.Abs(location)
	}
	return filepath.Dir(location), filepath.Base(location), err
}

// backupSource names a backup that is to be read.
type backupSource struct {
	Backup   string `arg:"" help:"The backup: its folder, or s3://BUCKET/PREFIX/NAME." placeholder:"BACKUP"`
	Identity string `help:"File with the private key of age, for an encrypted backup." placeholder:"FILE"`
}

// openedBackup is a backup with its place. The caller closes the destination.
type openedBackup struct {
	*backup.Backup
	in   backup.Destination
	name string
	keys backup.Identities
}

// identities returns the private keys of --identity, or nil.
func (c backupSource) identities() (keys backup.Identities, err error) {
	if c.Identity == "" {
		return nil, nil
	}
	text, err := os.ReadFile(c.Identity)
	if err == nil {
		keys, err = backup.ParseIdentities(text)
	}
	if err != nil {
		return nil, fmt.Errorf("--identity: %w", err)
	}
	return keys, nil
}

// moment opens the argument as a destination, or as a backup in one. The caller closes the destination.
func (c backupSource) moment(ctx context.Context, configFile string, until time.Time) (m backup.Moment, err error) {
	m.Until = until
	if m.Keys, err = c.identities(); err != nil {
		return m, err
	}
	if m.From, err = openDestination(c.Backup, configFile); err != nil {
		return m, err
	}
	isBackup, err := backup.IsBackup(ctx, m.From)
	if err == nil && !isBackup {
		return m, nil
	}
	m.From.Close()
	var parent string
	if err == nil {
		parent, m.Backup, err = splitBackup(c.Backup)
	}
	if err == nil {
		m.From, err = openDestination(parent, configFile)
	}
	return m, err
}

func (c backupSource) open(ctx context.Context, configFile string) (b openedBackup, err error) {
	if b.keys, err = c.identities(); err != nil {
		return b, err
	}
	var parent string
	if parent, b.name, err = splitBackup(c.Backup); err != nil {
		return b, err
	}
	if b.in, err = openDestination(parent, configFile); err != nil {
		return b, err
	}
	if b.Backup, err = backup.Open(ctx, b.in, b.name, b.keys); err != nil {
		b.in.Close()
	}
	return b, err
}

// backupKeysCmd is `parley backup keys`.
type backupKeysCmd struct {
	backupSource
	To     string `help:"Folder to which the keys are written: missing or empty." required:"" placeholder:"DIR"`
	Config string `help:"Configuration file with the settings of the S3 store." placeholder:"FILE" env:"PARLEY_CONFIG"`
}

func (c *backupKeysCmd) Run(ctx context.Context, s streams) error {
	if files, _ := os.ReadDir(c.To); len(files) > 0 {
		return fmt.Errorf("%s is not empty: give a new folder", c.To)
	}
	b, err := c.open(ctx, c.Config)
	if err != nil {
		return err
	}
	defer b.in.Close()
	if err := b.SaveKeys(ctx, backup.Folder{FS: keystore.PrivateFS{FS: vfs.Default}, Dir: filepath.Clean(c.To)}); err != nil {
		return err
	}
	_, err = fmt.Fprintf(s.Out, "%s has the keys of cluster %s as of the backup. The cluster refuses them if it has replaced its keys since\n", c.To, b.Cluster)
	return err
}
