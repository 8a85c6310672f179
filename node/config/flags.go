package config

// Flags are the settings that can be given on the command line. Commands embed them. nil means not given.
type Flags struct {
	Data       *string `help:"Folder of this node's data." placeholder:"DIR"`
	Name       *string `help:"Name of this node. Default: the host name."`
	Zone       *string `help:"Zone of this node, such as eu-west-1a. The replicas of a shard go to different zones."`
	Bind       *string `help:"Address that serves browsers." placeholder:"ADDRESS"`
	Port       *int    `help:"Port for browsers; 0 takes any free one."`
	PublicURL  *string `help:"Address under which browsers reach this node, such as https://chat.example.org." placeholder:"URL"`
	OpsBind    *string `help:"Address of metrics and health." placeholder:"ADDRESS"`
	OpsPort    *int    `help:"Port of metrics and health; 0 takes any free one."`
	PeerBind   *string `help:"Address for connections from other nodes." placeholder:"ADDRESS"`
	Advertise  *string `help:"Address at which other nodes reach this one, if it is not that of --peer-bind." placeholder:"ADDRESS"`
	GossipPort *int    `help:"Port with which nodes find each other; 0 takes any free one."`
	LinkPort   *int    `help:"Port for all other traffic between nodes; 0 takes any free one."`
	Keys       *string `help:"Folder with this node's certificate and the cluster's keys." placeholder:"DIR"`
	Shards     *int    `help:"Number of shards of a new cluster, 2 to 128; it cannot be changed later. Default: 10." placeholder:"N"`
	LogLevel   *string `help:"debug, info, warn or error." placeholder:"LEVEL"`
	LogFormat  *string `help:"auto, json or text." placeholder:"FORMAT"`
}

// apply sets the given values and records their origin.
func (f Flags) apply(l *Loaded) {
	set(l, "data", "--data", &l.Data, f.Data)
	set(l, "name", "--name", &l.Name, f.Name)
	set(l, "zone", "--zone", &l.Zone, f.Zone)
	set(l, "bind", "--bind", &l.Bind, f.Bind)
	set(l, "port", "--port", &l.Port, f.Port)
	set(l, "public_url", "--public-url", &l.PublicURL, f.PublicURL)
	set(l, "ops_bind", "--ops-bind", &l.OpsBind, f.OpsBind)
	set(l, "ops_port", "--ops-port", &l.OpsPort, f.OpsPort)
	set(l, "peers.bind", "--peer-bind", &l.Peers.Bind, f.PeerBind)
	set(l, "peers.advertise", "--advertise", &l.Peers.Advertise, f.Advertise)
	set(l, "peers.gossip_port", "--gossip-port", &l.Peers.GossipPort, f.GossipPort)
	set(l, "peers.link_port", "--link-port", &l.Peers.LinkPort, f.LinkPort)
	set(l, "peers.keys", "--keys", &l.Peers.Keys, f.Keys)
	set(l, "shards", "--shards", &l.Shards, f.Shards)
	set(l, "log.level", "--log-level", &l.Log.Level, f.LogLevel)
	set(l, "log.format", "--log-format", &l.Log.Format, f.LogFormat)
}

func set[T any](l *Loaded, key, flag string, to, given *T) {
	if given != nil {
		*to, l.Origin[key] = *given, "flag "+flag
	}
}
