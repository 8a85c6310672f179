//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
)

// databases are the programs that LibreDesk needs.
type databases struct {
	postgres string // folder
	redis    string
}

func findDatabases() (d databases, err error) {
	if d.redis, err = exec.LookPath("redis-server"); err != nil {
		return d, errors.New("redis-server is not in PATH. Install Redis, on Debian the package redis-server")
	}
	initdb, err := exec.LookPath("initdb")
	if err != nil {
		debian, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
		if len(debian) == 0 {
			return d, errors.New("initdb is not in PATH. Install PostgreSQL, on Debian the package postgresql")
		}
		initdb = debian[len(debian)-1]
	}
	initdb, err = filepath.EvalSymlinks(initdb)
	d.postgres = filepath.Dir(initdb)
	return d, err
}

// nobody is the user of PostgreSQL if ours is root, as which it refuses to run.
const nobody = 65534

// startPostgres starts a server with its default settings. User and database are "postgres".
func (d databases) startPostgres(ctx context.Context, s *sandbox, password string) (*net.TCPAddr, error) {
	data, secret := filepath.Join(s.dir, "postgres"), filepath.Join(s.dir, "password")
	err := errors.Join(os.Mkdir(data, 0o700), s.write("password", "%s", password))
	var as *syscall.SysProcAttr
	if os.Geteuid() == 0 {
		as = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		err = errors.Join(err, os.Chmod(s.dir, 0o711), os.Chown(data, nobody, nobody), os.Chown(secret, nobody, nobody))
	}
	if err != nil {
		return nil, err
	}
	command := func(program string, args ...string) *exec.Cmd {
		cmd := s.command(filepath.Join(d.postgres, program), args...)
		cmd.SysProcAttr = as
		return cmd
	}
	if err := command("initdb", "-D", data, "-U", "postgres", "-E", "UTF8", "-A", "scram-sha-256", "--pwfile", secret).Run(); err != nil {
		return nil, fmt.Errorf("initdb: %w", err)
	}
	at, err := s.freeAddress()
	if err != nil {
		return nil, err
	}
	port := strconv.Itoa(at.Port)
	return at, s.start(ctx, command("postgres", "-D", data, "-h", "127.0.0.1", "-p", port, "-k", ""), func() error {
		return command("pg_isready", "-q", "-h", "127.0.0.1", "-p", port, "-U", "postgres").Run()
	})
}

func (d databases) startRedis(ctx context.Context, s *sandbox, password string) (*net.TCPAddr, error) {
	at, err := s.freeAddress()
	if err == nil {
		err = s.write("redis.conf", "bind 127.0.0.1\nport %d\nrequirepass %s\n", at.Port, password)
	}
	if err != nil {
		return nil, err
	}
	return at, s.start(ctx, s.command(d.redis, "redis.conf"), listens(at))
}
