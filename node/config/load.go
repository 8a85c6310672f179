package config

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
)

// Sources are the sources of settings. Later ones take precedence: default, file, environment, flag.
type Sources struct {
	FileName string            // for messages; empty means there is no file
	File     []byte            // YAML in UTF-8 or UTF-16; ignored without a FileName
	Environ  map[string]string // whole environment; only names of settings are used
	Flags    Flags
	Home     string // the folder for ~; empty: unknown
}

// Loaded is a configuration with the origin of each setting.
type Loaded struct {
	Config
	Origin map[string]string // key -> "default", "file parley.yaml:3", "env PARLEY_PORT", "flag --port"
}

// ErrFile is wrapped by every error about the text of the file. The message shows the line with a caret below.
var ErrFile = errors.New("config: file")

// Load combines the sources and validates the result. Errors: ErrFile, Faults, or one that names the environment variable.
//
// An unknown key in the file is an error. An unknown PARLEY_ variable is not, because Kubernetes sets variables such as
// PARLEY_SERVICE_HOST in every pod when there is a service of that name.
func Load(s Sources) (Loaded, error) {
	l := Loaded{Config: Default(), Origin: map[string]string{}}
	for _, f := range Fields(&l.Config) {
		l.Origin[f.Key] = "default"
	}
	if err := l.readFile(s.FileName, s.File); err != nil {
		return Loaded{}, err
	}
	if err := l.readEnviron(s.Environ); err != nil {
		return Loaded{}, err
	}
	s.Flags.apply(&l)
	if err := l.expandHome(s.Home); err != nil {
		return Loaded{}, err
	}
	if err := l.Validate(); err != nil {
		var faults Faults
		if errors.As(err, &faults) {
			for i := range faults {
				if origin := l.Origin[faults[i].Key]; origin != "default" {
					faults[i].Origin = origin
				}
			}
		}
		return Loaded{}, err
	}
	l.PublicURL = asBrowsersWriteIt(l.PublicURL)
	return l, nil
}

// asBrowsersWriteIt returns a valid public address with scheme and host in lower case, and without a slash at its end: others are
// made of it, and compared with what browsers send.
func asBrowsersWriteIt(address string) string {
	scheme, rest, _ := strings.Cut(address, "://")
	host, path, found := strings.Cut(rest, "/")
	if !found || strings.Trim(path, "/") == "" {
		path = ""
	} else {
		path = "/" + strings.TrimRight(path, "/")
	}
	if host == "" {
		return ""
	}
	return strings.ToLower(scheme+"://"+host) + path
}

// readEnviron sets the values in the environment. It ignores what orchestrators set by themselves: an empty variable, which
// Compose passes on when it is not set, and the address of a service, which Kubernetes puts into PARLEY_PORT when there is a
// service named parley.
func (l *Loaded) readEnviron(environ map[string]string) error {
	for _, f := range Fields(&l.Config) {
		text, given := environ[f.Env]
		text = strings.TrimSpace(text)
		if !given || text == "" && !f.mayBeEmpty || f.Value.Kind() == reflect.Int && serviceAddress.MatchString(text) {
			continue
		}
		if err := f.set(text); err != nil {
			return fmt.Errorf("config: environment: %s: %w", f.Env, err)
		}
		l.Origin[f.Key] = "env " + f.Env
	}
	return nil
}

var serviceAddress = regexp.MustCompile(`^(tcp|udp|sctp)://`)
