#!/usr/bin/env bash
# Builds what a release consists of into release/: a program for each system, Debian packages, images for containers, the
# npm package, and checksums. tools/release.sh linux/amd64 builds for that system only.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
systems=("$@")
[ $# -gt 0 ] || systems=(linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64)

# v1.2.3 is 1.2.3; a commit after it 1.2.3+5.gabcdef, and in a clone without tags the version of a plain build: 1.3.0-dev+N.gabcdef.
plain=$(sed -nE 's/^\s*version = "(.*)"$/\1/p' cmd/parley/version.go)
version=$(git describe --tags --match 'v[0-9]*' --long 2>/dev/null || echo "v$plain-$(git rev-list --count HEAD)-g$(git rev-parse --short HEAD)")
version=$(sed -E 's/^v//; s/-0-g[0-9a-f]+$//; s/-([0-9]+)-(g[0-9a-f]+)$/+\1.\2/' <<<"$version")
[ -z "$(git status --porcelain --untracked-files=no)" ] || version+=.changed
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) # the time in archives, so that they can be built again byte by byte
export SOURCE_DATE_EPOCH CGO_ENABLED=0
created=$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y-%m-%dT%H:%M:%SZ)

rm -rf release
mkdir -p release/build
packed() { tar --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" "$@"; }

# licences prints the licences and notices of the pages' packages, of Go, and of the modules in the program for GOOS and GOARCH.
licences() {
  local name folder
  cat web/THIRD_PARTY
  { echo "Go $(go env GOROOT)" && go list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}}@{{.Version}} {{.Dir}}{{end}}{{end}}' ./cmd/parley; } |
    LC_ALL=C sort -u | while read -r name folder; do
    printf '\n== %s\n\n' "$name"
    find "$folder" -maxdepth 1 -type f \( -iname '*licen[cs]e*' -o -iname 'copying*' -o -iname 'notice*' \) ! -name '*.go' -print0 | LC_ALL=C sort -z | xargs -0 -r cat
  done
}

# package ARCHITECTURE PROGRAM makes a Debian package.
package() {
  local v=${version//-/\~} # 1.2.3~rc1 comes before 1.2.3
  local root=release/build/deb-$1 name=parley_${v}_$1.deb
  install -D -m 755 "$2" "$root/usr/bin/parley"
  install -D -m 644 -t "$root/lib/systemd/system" deploy/parley.service deploy/parley-probe.service
  install -D -m 644 deploy/debian/default "$root/etc/default/parley"
  install -D -m 644 -t "$root/usr/share/doc/parley" LICENSE NOTICE "${2%/*}/THIRD_PARTY" CHANGELOG.md
  local page
  for page in docs/index.md docs/*/*.md docs/pictures/*.{svg,webp}; do install -D -m 644 "$page" "$root/usr/share/doc/parley/${page#docs/}"; done
  install -D -m 644 deploy/prometheus/alerts.yaml deploy/grafana/parley.json -t "$root/usr/share/doc/parley/monitoring"
  install -D -m 644 deploy/nginx.conf deploy/Caddyfile -t "$root/usr/share/doc/parley/examples"
  mkdir -p "$root/etc/parley" "$root/DEBIAN"
  # An upgrade replaces a file that was not edited. backup.keep would then remove backups of a destination in /etc/default/parley.
  sed 's|^data: .*|data: /var/lib/parley|; s|^  keep: .*|  keep: 0|' release/build/parley.yaml >"$root/etc/parley/parley.yaml"
  install -m 755 -t "$root/DEBIAN" deploy/debian/{postinst,prerm,postrm}
  printf '/etc/parley/parley.yaml\n/etc/default/parley\n' >"$root/DEBIAN/conffiles"
  sed "s/VERSION/$v/; s/ARCHITECTURE/$1/; s/SIZE/$(du -sk "$root" | cut -f1)/" deploy/debian/control >"$root/DEBIAN/control"
  dpkg-deb --root-owner-group -Zgzip --build "$root" "release/$name" >/dev/null
}

go run ./cmd/parley config init release/build/parley.yaml >/dev/null
programs=()
for system in "${systems[@]}"; do
  os=${system%/*} arch=${system#*/}
  echo "release: parley $version for $system"
  folder=release/build/parley-$version-$os-$arch
  program=$folder/parley
  [ "$os" != windows ] || program+=.exe
  GOOS=$os GOARCH=$arch go build "$optimised" -pgo=cmd/parley/release.pgo -ldflags "-s -w -X main.version=$version -X main.commit=$(git rev-parse HEAD)" -o "$program" ./cmd/parley
  cp LICENSE NOTICE CHANGELOG.md README.md "$folder"
  GOOS=$os GOARCH=$arch licences >"$folder/THIRD_PARTY"
  packed -C release/build -czf "release/${folder##*/}.tar.gz" "${folder##*/}"
  [ "$os" = linux ] || continue
  programs+=("$system=$program")
  if command -v dpkg-deb >/dev/null; then package "$arch" "$program"; else echo "release: no Debian package, dpkg-deb is missing"; fi
done
if [ ${#programs[@]} -gt 0 ]; then
  go build -C tools -o ../bin/ociimage ./ociimage
  bin/ociimage -version "$version" -created "$created" -to release "${programs[@]}"
fi
echo "release: the npm package"
npm_packages web
node web/pack.mjs release "${version/%.changed/-changed}" >/dev/null
rm -rf release/build
(cd release && sha256sum -- * >SHA256SUMS && cat SHA256SUMS)
