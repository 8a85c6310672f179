package config_test

import (
	"errors"
	"strings"
	"testing"

	"parley/node/config"
)

// utf16 encodes ASCII as two bytes per character, after a byte-order mark if mark is not empty.
func utf16(mark, text string, bigEndian bool) []byte {
	out := []byte(mark)
	for _, b := range []byte(text) {
		if bigEndian {
			out = append(out, 0, b)
		} else {
			out = append(out, b, 0)
		}
	}
	return out
}

// Editors on Windows save files with a mark or in UTF-16.
func TestFileAsEditorsSaveIt(t *testing.T) {
	plain := "# Parley, support desk\r\nname: a\r\nport: 0\r\n"
	for name, file := range map[string][]byte{
		"UTF-8":                   []byte(plain),
		"UTF-8 with a mark":       []byte("\ufeff" + plain),
		"UTF-16 little-endian":    utf16("\xff\xfe", plain, false),
		"UTF-16 big-endian":       utf16("\xfe\xff", plain, true),
		"UTF-16 without a mark":   utf16("", plain, false),
		"UTF-16BE without a mark": utf16("", plain, true),
		"copied from a web page":  []byte("# mine\nname:\u00a0a\nport: \u00a00\n"),
	} {
		t.Run(name, func(t *testing.T) {
			l, err := config.Load(config.Sources{FileName: "x.yaml", File: file})
			if err != nil || l.Name != "a" || l.Port != 0 || l.Origin["port"] != "file x.yaml:3" {
				t.Errorf("%v %+v", err, l)
			}
		})
	}
	_, err := config.Load(config.Sources{FileName: "x.yaml", File: []byte("port: 1\nname: b\xfcro\n")})
	if !errors.Is(err, config.ErrFile) || !strings.Contains(err.Error(), "line 2 is not valid UTF-8") {
		t.Errorf("a file in a code page: %v", err)
	}
}

// A setting of type string is read as it was typed, even if YAML would read it as another type.
func TestTextsStayAsTyped(t *testing.T) {
	for typed, want := range map[string]string{"0123": "0123", "1e3": "1e3", "12": "12", "1.10": "1.10", "true": "true", "0x1f": "0x1f", "'007'": "007", "a-1": "a-1"} {
		l, err := config.Load(config.Sources{FileName: "x.yaml", File: []byte("name: " + typed + " # mine\nport: 1\n")})
		if err != nil || l.Name != want || l.Port != 1 {
			t.Errorf("name: %s is read as %q, %v", typed, l.Name, err)
		}
	}
}

func TestHomeFolder(t *testing.T) {
	data := "~/flag"
	for _, c := range []struct {
		name string
		s    config.Sources
		want string
	}{
		{"file", config.Sources{FileName: "x.yaml", File: []byte("data: ~/parley-data\n")}, "/home/ana/parley-data"},
		{"file, home itself", config.Sources{FileName: "x.yaml", File: []byte("data: ~\n")}, "/home/ana"},
		{"environment", config.Sources{Environ: map[string]string{"PARLEY_DATA": "~/env"}}, "/home/ana/env"},
		{"flag", config.Sources{Flags: config.Flags{Data: &data}}, "/home/ana/flag"},
		{"a name that begins so", config.Sources{Environ: map[string]string{"PARLEY_DATA": "~data"}}, "~data"},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.s.Home = "/home/ana"
			if l, err := config.Load(c.s); err != nil || l.Data != c.want {
				t.Errorf("%q, %v", l.Data, err)
			}
		})
	}
	if _, err := config.Load(config.Sources{Flags: config.Flags{Data: &data}}); err == nil || !strings.Contains(err.Error(), "data: the home folder") {
		t.Errorf("without a home: %v", err)
	}
}

// Variables that orchestrators set are not read as settings.
func TestVariablesOfOrchestrators(t *testing.T) {
	l, err := config.Load(config.Sources{
		FileName: "x.yaml", File: []byte("log:\n  level: warn\n"),
		Environ: map[string]string{
			"PARLEY_PORT": "tcp://127.0.0.1:8080", "PARLEY_SERVICE_HOST": "127.0.0.1", "PARLEY_SERVICE_PORT": "8080", "PARLEY_PORT_8080_TCP_PORT": "8080",
			"PARLEY_OPS_PORT": "", "PARLEY_DATA": "", "PARLEY_LOG_LEVEL": "", "PARLEY_LIMITS_PING": "20s\r", "PARLEY_PUSH_SERVICES": "",
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string]string{
		"port": "8080 default", "ops_port": "9090 default", "data": "data default", "log.level": "warn file x.yaml:2",
		"limits.ping": "20s env PARLEY_LIMITS_PING", "push_services": " env PARLEY_PUSH_SERVICES", // empty: none
	} {
		if got := text(&l.Config, key) + " " + l.Origin[key]; got != want {
			t.Errorf("%s is %q, want %q", key, got, want)
		}
	}
}

// Links and origins are made of the address, and browsers write it in lower case.
func TestPublicURLIsAsBrowsersWriteIt(t *testing.T) {
	for typed, want := range map[string]string{
		"": "", "HTTPS://Chat.Example.org/": "https://chat.example.org", "Https://Shop.Example/Support/": "https://shop.example/Support",
		"HTTP://[2001:DB8::1]:8080": "http://[2001:db8::1]:8080",
	} {
		if l, err := config.Load(config.Sources{Flags: config.Flags{PublicURL: &typed}}); err != nil || l.PublicURL != want {
			t.Errorf("%q became %q, %v; want %q", typed, l.PublicURL, err, want)
		}
	}
}

func TestPublicURL(t *testing.T) {
	for typed, want := range map[string]string{
		"": "", "https://chat.example.org": "", "https://chat.example.org/": "", "http://10.0.0.1:8080": "", "http://[2001:db8::1]:8080": "",
		"chat.example.org": "write https://chat.example.org", "localhost:8080": "write https://localhost:8080", "wss://chat.example.org": "does not begin with https:// or http://",
		"https://example.org/chat": "", "https://example.org/chat?a=1": "write https://example.org/chat", "https://": "not an address such as", "http://0.0.0.0:8080": "every address",
	} {
		_, err := config.Load(config.Sources{Flags: config.Flags{PublicURL: &typed}})
		if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "public_url")) {
			t.Errorf("%q: %v", typed, err)
		}
	}
}
