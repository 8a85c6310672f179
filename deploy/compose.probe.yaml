# The availability probe, in addition to compose.yaml. docs/operate/probe.md says where its key comes from.
#
#   PARLEY_PROBE_INBOX=inb_… DOMAIN=chat.example.org VERSION=VERSION docker compose -f compose.yaml -f compose.probe.yaml up -d
services:
  probe:
    image: parley:${VERSION:?the version in the name of the image archive}
    pull_policy: never # the image is in no registry
    restart: unless-stopped
    command: [probe, "--url=https://${DOMAIN:?the name of this server}", "--listen=:9091"]
    environment:
      PARLEY_PROBE_INBOX: ${PARLEY_PROBE_INBOX:?the key that parley probe --setup prints}
    ports: ["127.0.0.1:9091:9091"]
