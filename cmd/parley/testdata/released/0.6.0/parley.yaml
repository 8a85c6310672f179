# Data folder of this node. It is created if it does not exist.
data: data
# Name of this node in commands such as parley cluster drain; empty: the host name.
name: ""
# Zone of this node: a name for the nodes that may fail together, such as an availability zone or a rack. The replicas of a shard go to different zones where possible; empty: none.
zone: ""
# Address that serves browsers: pages, API and WebSocket. An IP address or a host name of this machine.
bind: "127.0.0.1"
# Port for browsers; 0 takes any free one.
# 0 to 65535
port: 8080
# Address under which browsers reach this node, such as https://chat.example.org or https://shop.example/support; used in links, and by pages that connect to another node. Empty: derived from bind and port.
public_url: ""
# Address of the operations port: metrics, health, profiles and the commands of operators. Keep it on loopback or behind a firewall.
ops_bind: "127.0.0.1"
# Port of metrics, health and profiles; 0 takes any free one.
# 0 to 65535
ops_port: 9090
# Token that the operations port requires for everything except metrics and health, at least 16 characters. The commands of parley send it. Empty: none is required.
ops_token: ""
# Push services that this node may use to notify agents while their pages are closed, as host names separated by spaces; empty: none.
push_services: "fcm.googleapis.com jmt17.google.com updates.push.services.mozilla.com *.notify.windows.com *.push.apple.com"
# Reverse proxies in front of this node, as addresses or networks separated by spaces, such as 127.0.0.1 10.0.0.0/8. Limits per address then count the client in their X-Forwarded-For; empty: they count the proxy.
proxies: ""
# Number of shards of a new cluster, at least 2; it cannot be changed later. 0: 10 for a new cluster, otherwise the number that the cluster has.
# 0 to 128
shards: 0
peers:
  # Address for connections from other nodes: an IP address or a host name of this machine. Any address that is not loopback needs keys.
  bind: "127.0.0.1"
  # Address at which other nodes reach this one, if it is not peers.bind, which may then be 0.0.0.0: an IP address, or a host name that is looked up at each start. The ports stay the same.
  advertise: ""
  # Port, TCP and UDP, with which nodes find each other; 0 takes any free one.
  # 0 to 65535
  gossip_port: 7946
  # Port, TCP, for all other traffic between nodes; 0 takes any free one.
  # 0 to 65535
  link_port: 7947
  # Folder with this node's certificate and the cluster's keys; empty: the folder keys in the data folder, where the first node on loopback creates them.
  keys: ""
  # How long a node may be unreachable before its replicas are created on other nodes.
  # 5s to 24h
  replace_in: 1m
  # Whether this node asks clients to move when it has more than its share, and takes those of other nodes.
  rebalance_clients: true
  # Round trip to a majority above which a node is degraded if the others are four times as fast. Raise it on a node that is meant to be far away.
  # 10ms to 10s
  slow_round_trip: 50ms
outgoing:
  # Private and special addresses that webhooks, bots, models, channels, sidebar apps and the identity provider may have, as addresses or networks separated by spaces or commas, such as 127.0.0.1 10.0.0.0/8; empty: only public ones.
  allow: ""
  # Proxy for all HTTP requests to other systems, such as http://proxy.example.org:3128 or http://USER:PASSWORD@proxy.example.org:3128. It must refuse private addresses itself. Empty: none.
  proxy: ""
  # Hosts that are reached without outgoing.proxy, as domains, addresses or networks separated by spaces or commas, such as corp.example 10.0.0.0/8. Loopback and link-local addresses always are.
  no_proxy: ""
  # PEM file with certificate authorities that all connections to other systems trust beside the public ones; empty: none.
  ca_file: ""
s3:
  # Address of the S3-compatible store, such as https://s3.example.org; empty: AWS_ENDPOINT_URL, or else Amazon S3.
  endpoint: ""
  # Region of the bucket; empty: AWS_REGION, or else the store is asked.
  region: ""
  # true: the bucket is named in the path of a request. false: in the host name. auto: in the host name for Amazon, Google and Alibaba, otherwise in the path.
  # auto, true, false
  path_style: auto
  # keys: the access key and the secret key. role: the AWS role of the instance, the container or the pod's web identity, for which a metadata service is asked.
  # keys, role
  credentials: "keys"
  # Access key of the store; empty: AWS_ACCESS_KEY_ID.
  access_key: ""
  # Secret key of the store; empty: AWS_SECRET_ACCESS_KEY.
  secret_key: ""
  # Server-side encryption that each write asks for, for a bucket whose policy requires that. none: the default encryption of the bucket applies.
  # none, AES256, aws:kms
  sse: "none"
  # Id, ARN or alias of the key for aws:kms; empty: the default key of the store.
  kms_key_id: ""
  # How long a request to the store may make no progress. It is tried three times.
  # 1s to 10m
  timeout: 30s
attachments:
  # Where new attachments and received e-mails are kept: s3://BUCKET/PREFIX, with the settings s3.*; empty: in the data folders of the nodes.
  store: ""
backup:
  # Destination of scheduled backups: s3://BUCKET/PREFIX, or the full path of a folder that all nodes share; empty: none are made.
  to: ""
  # Time between two scheduled backups.
  # 5m to 720h
  every: 24h
  # Time of day in UTC from which backup.every is counted, such as 03:30.
  at: "00:00"
  # Number of this cluster's backups that stay in the destination; older ones are removed. 0: none is removed.
  # 0 to 365
  keep: 0
  # Public keys of age (age1…) to which scheduled backups are encrypted, separated by spaces; empty: they are not encrypted.
  recipients: ""
  # true: a scheduled backup writes only what the destination does not have yet.
  incremental: false
  # true: between the scheduled backups, all changes are written to backup.to within 5 seconds, so that parley restore --until can return to any moment.
  continuous: false
tables:
  # Destination of the tables that the cluster writes each day: s3://BUCKET/PREFIX, or the full path of a folder that all nodes share; empty: none are written.
  to: ""
  # Time of day in the centre's time zone at which the tables are written, such as 03:30.
  at: "01:00"
  # Format of the files of the tables.
  # parquet, csv
  format: parquet
  # true: the tables also have customers' names and addresses, agents' logins, and attributes of the types text and link.
  personal: false
log:
  # Lowest level of messages that are written.
  # debug, info, warn, error
  level: info
  # json: one object per line. text: for people. auto: text on a terminal, otherwise json.
  # auto, json, text
  format: auto
limits:
  # Largest WebSocket frame and REST body; a larger one ends the connection or is answered with 413. A message of the longest text always fits.
  # 4KiB to 1MiB
  frame: 64KiB
  # Longest message, in characters (code points).
  # 1 to 100000
  text: 10000
  # Largest file a customer or an agent may send.
  # 1KiB to 1GiB
  upload: 25MiB
  # Data that may wait for one slow client. A client that is further behind gets the rest from the log later.
  # 16KiB to 16MiB
  out_buffer: 256KiB
  # How long a new connection may take to send hello.
  # 1s to 1m
  hello: 5s
  # How often an idle connection is pinged.
  # 1s to 5m
  ping: 25s
  # A connection that has been silent for this long is closed. Must be more than ping.
  # 2s to 10m
  dead: 35s
  # Connections to this node from all addresses together.
  # 1 to 10000000
  connections: 10000
  # Connections of customers from one address. Signed-in agents, programs and loopback are not counted.
  # 1 to 1000000
  per_address: 200
  # Conversations one address may start in a minute; loopback is not counted.
  # 1 to 1000000
  starts_minute: 20
  # Commands of one session in a second, with a burst of twice as many.
  # 1 to 1000000
  commands: 50
  # Public pages of articles and ratings that one address may request in a minute, a sixth of them at once; loopback is not counted.
  # 1 to 1000000
  pages_minute: 600
  # Percentage of the node's cores that lists, searches, reports, exports and other queries may use together. Callers take turns.
  # 10 to 100
  query_cpu: 50
  # Queries of one agent, program or address that run at the same time; further ones wait.
  # 1 to 1000
  queries: 4
  # Passwords checked at the same time; each takes 19 MiB of memory.
  # 1 to 64
  passwords: 2
  # Batches in flight per shard; further commands are refused with busy.
  # 16 to 65536
  shard_batches: 4096
  # Bytes in flight per shard; further commands are refused with busy.
  # 1MiB to 256MiB
  shard_bytes: 4MiB
  # Bytes in flight on the whole node, at least shard_bytes; further commands are refused with busy.
  # 4MiB to 4GiB
  node_bytes: 64MiB
  # Memory for the parts of the list of closed conversations that were read last. The rest is read from disk.
  # 1MiB to 64GiB
  list_cache: 32MiB
  # New commands are refused with disk_full when less disk space than this is free.
  # 0B to 1TiB
  disk_reserve: 512MiB
