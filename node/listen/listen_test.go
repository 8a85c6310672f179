package listen

import (
	"errors"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"parley/internal/testport"
	"parley/node/config"
)

// A demo takes the next free port if its default one is in use. If a port was given and is in use, the error names it.
func TestListenTakesTheNextPort(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	port := taken.Addr().(*net.TCPAddr).Port

	next, err := TCP("127.0.0.1", port, "--port", true)
	if err != nil {
		t.Fatal(err)
	}
	defer next.Close()
	if got := next.Addr().(*net.TCPAddr).Port; got <= port || got > port+100 {
		t.Errorf("took port %d after %d", got, port)
	}

	if l, err := TCP("127.0.0.1", port, "--port", false); err == nil {
		l.Close()
		t.Error("a taken port was taken again")
	} else if !strings.Contains(err.Error(), "--port") || !strings.Contains(err.Error(), "taken") {
		t.Errorf("the error names neither fault nor remedy: %v", err)
	}
}

func TestListenBothLeavesNothingOpen(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	port, err := strconv.Atoi(testport.Reserve(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := Both("127.0.0.1", port, "127.0.0.1", taken.Addr().(*net.TCPAddr).Port, false, false); err == nil {
		t.Fatal("the operations port was taken twice")
	}
	again, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
	if err != nil {
		t.Fatalf("the clients' port stayed open: %v", err)
	}
	again.Close()
}

// Gossip needs its port with TCP and UDP, so a port that is used by either is refused.
func TestTryPortLooksAtEachNetwork(t *testing.T) {
	taken, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	port := taken.LocalAddr().(*net.UDPAddr).Port
	if err := Try("127.0.0.1", port, "tcp", "udp"); !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("taken by UDP, and it says %v", err)
	}
}

// Gossip needs addresses, so host names are resolved.
func TestHostNamesAreResolved(t *testing.T) {
	for host, want := range map[string]string{"localhost": "127.0.0.1", "127.0.0.1": "127.0.0.1", "::1": "::1"} {
		if got, err := Resolve(t.Context(), "peers.bind", host); err != nil || got != want {
			t.Errorf("%s is %s, %v", host, got, err)
		}
	}
	if _, err := Resolve(t.Context(), "peers.bind", "no-such-host.invalid"); err == nil || !strings.Contains(err.Error(), "peers.bind: cannot find an address for the host name no-such-host.invalid") {
		t.Errorf("an unknown name: %v", err)
	}
}

func TestAddressForBrowsers(t *testing.T) {
	for _, c := range []struct{ name, public, peers, listens, want string }{
		{"configured", "https://chat.example.org", "10.0.0.1", "0.0.0.0:8080", "https://chat.example.org"},
		{"one address", "", "10.0.0.1", "192.0.2.7:8080", "http://192.0.2.7:8080"},
		{"every address, in a cluster", "", "10.0.0.1", "0.0.0.0:8080", "http://10.0.0.1:8080"},
		{"every address, IPv6", "", "2001:db8::1", "[::]:8080", "http://[2001:db8::1]:8080"},
		{"every address, alone", "", "127.0.0.1", "0.0.0.0:8080", "http://127.0.0.1:8080"},
	} {
		t.Run(c.name, func(t *testing.T) {
			conf := config.Default()
			conf.PublicURL, conf.Peers.Bind = c.public, c.peers
			if got := PublicURL(conf, net.TCPAddrFromAddrPort(netip.MustParseAddrPort(c.listens))); got != c.want {
				t.Errorf("browsers use %s, want %s", got, c.want)
			}
		})
	}
}
