# One node of parley behind Caddy, which obtains the certificate. Load the image of a release, then start both. VERSION is the
# same in both lines:
#
#   docker load -i parley-VERSION-image.tar    # on ARM: parley-VERSION-image-arm64.tar
#   export DOMAIN=chat.example.org VERSION=VERSION
#   docker compose up -d
#   docker compose exec parley parley init    # once: creates the centre, and prints the link for the first administrator
services:
  parley:
    image: parley:${VERSION:?the version in the name of the image archive}
    pull_policy: never # the image is in no registry
    restart: unless-stopped
    stop_grace_period: 1m
    environment:
      PARLEY_JOIN: "" # there is no cluster to join: with an empty volume, the node waits for parley init
      PARLEY_PUBLIC_URL: https://${DOMAIN:?the name of this server, such as chat.example.org}
      PARLEY_PROXIES: 172.30.30.0/24
    volumes: [centre:/data, backups:/data-backups]
    ulimits: {nofile: 65536}
  caddy:
    image: caddy:2
    restart: unless-stopped
    command: caddy reverse-proxy --from ${DOMAIN} --to parley:8080
    ports: ["80:80", "443:443"]
    volumes: [certificates:/data]
volumes:
  centre:
  backups: # seven daily ones, until PARLEY_BACKUP_TO names a place at another site
  certificates:
networks:
  default:
    ipam:
      config: [{subnet: 172.30.30.0/24}]
