// Package config is the configuration that one node needs before it starts: its folder, its addresses, its limits.
//
// Settings of the contact centre, such as inboxes and queues, are not here. They are changed by commands and are the same on all
// nodes. See ../DESIGN.md.
package config

import (
	"cmp"
	"net"
	"strconv"
	"time"
)

// Config is the whole configuration of a node. A zero Config is not usable: start from Default.
//
// Tags: yaml names the key in the file, doc is the line of the reference page, range gives the least and the
// greatest value (both allowed) and oneof the allowed words; path marks files and folders, which may begin with ~, empty what an
// empty variable of the environment sets, and secret what is not printed. The environment variable is PARLEY_ and the key in
// capitals, limits.ping being PARLEY_LIMITS_PING.
type Config struct {
	Data         string      `yaml:"data" path:"" doc:"Data folder of this node. It is created if it does not exist."`
	Name         string      `yaml:"name" doc:"Name of this node in commands such as parley cluster drain; empty: the host name."`
	Zone         string      `yaml:"zone" doc:"Zone of this node: a name for the nodes that may fail together, such as an availability zone or a rack. The replicas of a shard go to different zones where possible; empty: none."`
	Bind         string      `yaml:"bind" doc:"Address that serves browsers: pages, API and WebSocket. An IP address or a host name of this machine."`
	Port         int         `yaml:"port" range:"0..65535" doc:"Port for browsers; 0 takes any free one."`
	PublicURL    string      `yaml:"public_url" doc:"Address under which browsers reach this node, such as https://chat.example.org or https://shop.example/support; used in links, and by pages that connect to another node. Empty: derived from bind and port."`
	OpsBind      string      `yaml:"ops_bind" doc:"Address of the operations port: metrics, health, profiles and the commands of operators. Keep it on loopback or behind a firewall."`
	OpsPort      int         `yaml:"ops_port" range:"0..65535" doc:"Port of metrics, health and profiles; 0 takes any free one."`
	OpsToken     string      `yaml:"ops_token" secret:"" doc:"Token that the operations port requires for everything except metrics and health, at least 16 characters. The commands of parley send it. Empty: other hosts get only metrics and health."`
	PushServices string      `yaml:"push_services" empty:"" doc:"Push services that this node may use to notify agents while their pages are closed, as host names separated by spaces; empty: none."`
	Proxies      string      `yaml:"proxies" doc:"Reverse proxies in front of this node, as addresses or networks separated by spaces, such as 127.0.0.1 10.0.0.0/8. Limits per address then count the client in their X-Forwarded-For; empty: they count the proxy."`
	Shards       int         `yaml:"shards" range:"0..128" doc:"Number of shards of a new cluster, at least 2; it cannot be changed later. 0: 10 for a new cluster, otherwise the number that the cluster has."`
	Peers        Peers       `yaml:"peers"`
	Outgoing     Outgoing    `yaml:"outgoing"`
	S3           S3          `yaml:"s3"`
	Attachments  Attachments `yaml:"attachments"`
	Backup       Backup      `yaml:"backup"`
	Tables       Tables      `yaml:"tables"`
	Log          Log         `yaml:"log"`
	Limits       Limits      `yaml:"limits"`
}

// Peers configures how the nodes of a cluster find and reach each other. A node that is alone listens there too, so that
// others can join it.
type Peers struct {
	Bind       string   `yaml:"bind" doc:"Address for connections from other nodes: an IP address or a host name of this machine. Any address that is not loopback needs keys."`
	Advertise  string   `yaml:"advertise" doc:"Address at which other nodes reach this one, if it is not peers.bind, which may then be 0.0.0.0: an IP address, or a host name that is looked up at each start. The ports stay the same."`
	GossipPort int      `yaml:"gossip_port" range:"0..65535" doc:"Port, TCP and UDP, with which nodes find each other; 0 takes any free one."`
	LinkPort   int      `yaml:"link_port" range:"0..65535" doc:"Port, TCP, for all other traffic between nodes; 0 takes any free one."`
	Keys       string   `yaml:"keys" path:"" doc:"Folder with this node's certificate and the cluster's keys; empty: the folder keys in the data folder, where the first node on loopback creates them."`
	ReplaceIn  Duration `yaml:"replace_in" range:"5s..24h" doc:"How long a node may be unreachable before its replicas are created on other nodes."`

	RebalanceClients bool `yaml:"rebalance_clients" doc:"Whether this node asks clients to move when it has more than its share, and takes those of other nodes."`

	SlowRoundTrip Duration `yaml:"slow_round_trip" range:"10ms..10s" doc:"Round trip to a majority above which a node is degraded if the others are four times as fast. Raise it on a node that is meant to be far away."`
}

// Advertised returns the address at which other nodes reach this one.
func (p Peers) Advertised() string { return cmp.Or(p.Advertise, p.Bind) }

// Log configures what is written to standard error.
type Log struct {
	Level  string `yaml:"level" oneof:"debug info warn error" doc:"Lowest level of messages that are written."`
	Format string `yaml:"format" oneof:"auto json text" doc:"json: one object per line. text: for people. auto: text on a terminal, otherwise json."`
}

// Limits bound the load of one node. Zero never means unlimited; it is not allowed unless a range says so.
type Limits struct {
	Frame        Bytes    `yaml:"frame" range:"4KiB..1MiB" doc:"Largest WebSocket frame and REST body; a larger one ends the connection or is answered with 413. A message of the longest text always fits."`
	Text         int      `yaml:"text" range:"1..100000" doc:"Longest message, in characters (code points)."`
	Upload       Bytes    `yaml:"upload" range:"1KiB..1GiB" doc:"Largest file a customer or an agent may send."`
	OutBuffer    Bytes    `yaml:"out_buffer" range:"16KiB..16MiB" doc:"Data that may wait for one slow client. A client that is further behind gets the rest from the log later."`
	Hello        Duration `yaml:"hello" range:"1s..1m" doc:"How long a new connection may take to send hello."`
	Ping         Duration `yaml:"ping" range:"1s..5m" doc:"How often an idle connection is pinged."`
	Dead         Duration `yaml:"dead" range:"2s..10m" doc:"A connection that has been silent for this long is closed. Must be more than ping."`
	Connections  int      `yaml:"connections" range:"1..10000000" doc:"Connections to this node from all addresses together."`
	PerAddress   int      `yaml:"per_address" range:"1..1000000" doc:"Connections of customers from one address. Signed-in agents, programs and loopback are not counted."`
	StartsMinute int      `yaml:"starts_minute" range:"1..1000000" doc:"Conversations one address may start in a minute; loopback is not counted."`
	Commands     int      `yaml:"commands" range:"1..1000000" doc:"Commands of one session in a second, with a burst of twice as many."`
	PagesMinute  int      `yaml:"pages_minute" range:"1..1000000" doc:"Public pages of articles and ratings that one address may request in a minute, a sixth of them at once; loopback is not counted."`
	QueryCPU     int      `yaml:"query_cpu" range:"10..100" doc:"Percentage of the node's cores that lists, searches, reports, exports and other queries may use together. Callers take turns."`
	Queries      int      `yaml:"queries" range:"1..1000" doc:"Queries of one agent, program or address that run at the same time; further ones wait."`
	Passwords    int      `yaml:"passwords" range:"1..64" doc:"Passwords checked at the same time; each takes 19 MiB of memory."`
	ShardBatches int      `yaml:"shard_batches" range:"16..65536" doc:"Batches in flight per shard; further commands are refused with busy."`
	ShardBytes   Bytes    `yaml:"shard_bytes" range:"1MiB..256MiB" doc:"Bytes in flight per shard; further commands are refused with busy."`
	NodeBytes    Bytes    `yaml:"node_bytes" range:"4MiB..4GiB" doc:"Bytes in flight on the whole node, at least shard_bytes; further commands are refused with busy."`
	ListCache    Bytes    `yaml:"list_cache" range:"1MiB..64GiB" doc:"Memory for the parts of the list of closed conversations that were read last. The rest is read from disk."`
	DiskReserve  Bytes    `yaml:"disk_reserve" range:"0B..1TiB" doc:"New commands are refused with disk_full when less disk space than this is free."`
}

// LocalOps returns the address at which programs on the same machine reach the operations port. The defaults replace
// what the configuration leaves open.
func (c *Config) LocalOps() string {
	host := c.OpsBind
	if host == "" || anyAddress(host) {
		host = Default().OpsBind
	}
	return net.JoinHostPort(host, strconv.Itoa(cmp.Or(c.OpsPort, Default().OpsPort)))
}

// Default returns the default configuration. Only this function has these values.
func Default() Config {
	return Config{
		Data:         "data",
		Bind:         "127.0.0.1",
		Port:         8080,
		OpsBind:      "127.0.0.1",
		OpsPort:      9090,
		PushServices: "fcm.googleapis.com jmt17.google.com updates.push.services.mozilla.com *.notify.windows.com *.push.apple.com",
		Peers: Peers{
			Bind: "127.0.0.1", GossipPort: 7946, LinkPort: 7947, ReplaceIn: Duration(time.Minute),
			RebalanceClients: true, SlowRoundTrip: Duration(50 * time.Millisecond),
		},
		S3:     S3{PathStyle: "auto", Credentials: "keys", SSE: "none", Timeout: Duration(30 * time.Second)},
		Backup: Backup{Every: Duration(24 * time.Hour), At: "00:00"},
		Tables: Tables{At: "01:00", Format: "parquet"},
		Log:    Log{Level: "info", Format: "auto"},
		Limits: Limits{
			Frame:        64 * KiB,
			Text:         10_000,
			Upload:       25 * MiB,
			OutBuffer:    256 * KiB,
			Hello:        Duration(5 * time.Second),
			Ping:         Duration(25 * time.Second),
			Dead:         Duration(35 * time.Second),
			Connections:  10_000,
			PerAddress:   200,
			StartsMinute: 20,
			Commands:     50,
			PagesMinute:  600,
			QueryCPU:     50,
			Queries:      4,
			Passwords:    2,
			ShardBatches: 4096,
			ShardBytes:   4 * MiB,
			NodeBytes:    64 * MiB,
			ListCache:    32 * MiB,
			DiskReserve:  512 * MiB,
		},
	}
}
