# Folder of this node's log, rows and files. Made when missing.
data: data
# Name of this node as people type it; empty means the host name.
name: ""
# Address that serves browsers: pages, API and WebSocket. An IP address or a host name of this machine.
bind: "127.0.0.1"
# Port for browsers; 0 takes any free one.
# 0 to 65535
port: 8080
# Address of metrics, health and profiles. Has no sign-in: keep it on loopback or behind a firewall.
ops_bind: "127.0.0.1"
# Port of metrics, health and profiles; 0 takes any free one.
# 0 to 65535
ops_port: 9090
# Hosts that may be asked to notify agents whose pages are closed: the push services of the browsers' makers, with spaces between them; empty: none.
push_services: "fcm.googleapis.com jmt17.google.com updates.push.services.mozilla.com *.notify.windows.com *.push.apple.com"
peers:
  # Address that the other nodes reach. Beyond loopback keys are needed. An IP address or a host name of this machine.
  bind: "127.0.0.1"
  # Port, TCP and UDP, by which nodes find each other; 0 takes any free one.
  # 0 to 65535
  gossip_port: 7946
  # Port of what nodes say to each other; 0 takes any free one.
  # 0 to 65535
  link_port: 7947
  # Folder with this node's certificate and the cluster's keys; empty means keys within data, made there by the first node on loopback.
  keys: ""
  # How long a node is gone before its replicas are made anew on others.
  # 5s to 24h
  replace_in: 1m
log:
  # Least serious line that is written.
  # debug, info, warn, error
  level: info
  # json: one object a line. text: for people. auto: text on a terminal, else json.
  # auto, json, text
  format: auto
limits:
  # Largest WebSocket frame and REST body; a larger one ends the connection or gets 413.
  # 4KiB to 1MiB
  frame: 64KiB
  # Longest message, in characters (code points).
  # 1 to 100000
  text: 10000
  # Largest file a customer or an agent may send.
  # 1KiB to 1GiB
  upload: 25MiB
  # What may wait for one slow reader before it is caught up from the log instead.
  # 16KiB to 16MiB
  out_buffer: 256KiB
  # How long a new connection may take to say hello.
  # 1s to 1m
  hello: 5s
  # How often an idle connection is pinged.
  # 1s to 5m
  ping: 25s
  # A connection silent for this long is dead. More than ping.
  # 2s to 10m
  dead: 35s
  # Connections of this node, all addresses together.
  # 1 to 10000000
  connections: 10000
  # Connections from one address; loopback is not counted.
  # 1 to 1000000
  per_address: 200
  # Conversations one address may start in a minute; loopback is not counted.
  # 1 to 1000000
  starts_minute: 20
  # Commands of one session in a second, with a burst of twice as many.
  # 1 to 1000000
  commands: 50
  # Passwords checked at the same time; each takes 19 MiB of memory.
  # 1 to 64
  passwords: 2
  # Batches in flight per shard before commands are told to wait.
  # 16 to 65536
  shard_batches: 4096
  # Bytes in flight per shard before commands are told to wait.
  # 1MiB to 256MiB
  shard_bytes: 4MiB
  # Bytes in flight on the whole node. At least shard_bytes.
  # 4MiB to 4GiB
  node_bytes: 64MiB
  # New commands are refused with disk_full when less than this is free.
  # 0B to 1TiB
  disk_reserve: 512MiB
