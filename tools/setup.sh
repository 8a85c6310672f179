#!/usr/bin/env bash
# tools/setup.sh [test|ci|proofs] installs what that level of tests needs beside Go and Node. Debian packages are installed only
# as root; for other users it prints the command. Programs that Debian lacks come from conda-forge or Maven Central, and go to
# bin/programs.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh

die() { echo "setup: $*" >&2; exit 1; }

# debian PACKAGE... installs the packages that are missing.
debian() {
  local name missing=()
  for name; do
    [[ $(dpkg-query -W -f '${Status}' "$name" 2>/dev/null) == *'ok installed' ]] || missing+=("$name")
  done
  if [ ${#missing[@]} -eq 0 ]; then
    return
  elif [ ! -e /etc/debian_version ]; then
    echo "setup: the tests need what Debian calls ${missing[*]}"
  elif [ "$(id -u)" != 0 ]; then
    echo "setup: missing; this installs it:  sudo apt-get install -y ${missing[*]}"
  else
    echo "setup: installing ${missing[*]}"
    # The tests start a Postfix of their own, so the machine's need not accept mail.
    [[ ${missing[*]} != *postfix* ]] || debconf-set-selections <<<'postfix postfix/main_mailer_type select Local only'
    apt-get update -q >/dev/null || echo "setup: apt-get update failed, trying with the lists that are here"
    DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "${missing[@]}" >/dev/null
  fi
}

# conda_forge PROGRAM PACKAGE installs a program, unless it is on the PATH.
conda_forge() {
  ! command -v "$1" >/dev/null || return 0
  command -v micromamba >/dev/null || die "put $1 on the PATH, or micromamba, which installs it from conda-forge ($2)"
  echo "setup: installing $2"
  micromamba create -q -y -p "$PWD/bin/conda/$1" --override-channels -c conda-forge "$2" >/dev/null
  mkdir -p bin/programs
  ln -sf "../conda/$1/bin/$1" bin/programs/
}

# keycloak VERSION SHA256 installs Keycloak's distribution, unless its kc.sh is on the PATH.
keycloak() {
  ! command -v kc.sh >/dev/null || return 0
  command -v mvn >/dev/null || debian maven # with a Java
  command -v mvn >/dev/null || die "put Keycloak's kc.sh on the PATH, or mvn, which installs it from Maven Central"
  echo "setup: installing Keycloak $1"
  mvn -B -q dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$1:tar.gz" -DoutputDirectory="$PWD/bin"
  local archive=bin/keycloak-quarkus-dist-$1.tar.gz
  sha256sum --quiet -c <<<"$2  $archive"
  tar -xzf "$archive" -C bin
  rm "$archive"
  mkdir -p bin/programs
  ln -sf "../keycloak-$1/bin/kc.sh" bin/programs/
}

# model KIND OWNER/NAME downloads an embedding or a chat model from Hugging Face, and converts it for llama.cpp.
model() {
  local file=bin/models/${2#*/}.gguf
  [ ! -e "$file" ] || return 0
  echo "setup: installing $2"
  python3 -c 'import ensurepip' 2>/dev/null || debian python3-venv
  python3 -m venv bin/python
  bin/python/bin/pip install -q gguf==0.19.0 huggingface_hub==2.10.0 safetensors==0.8.0
  mkdir -p bin/models
  bin/python/bin/python "tools/$1-model.py" "$2" "$file.part"
  mv "$file.part" "$file"
}

level=${1:-test}
[[ $level =~ ^(test|ci|proofs)$ ]] || die "the levels are test, ci and proofs"
command -v node >/dev/null || die "no Node; README.md says where Node 26 comes from"
node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' ||
  die "Node $(node --version) is too old, 26 is needed; README.md says where it comes from"
browser >/dev/null || debian chromium fonts-noto-core fonts-noto-color-emoji
npm_packages web
[ "$level" != test ] || exit 0

debian gcc libc6-dev make git ca-certificates curl jq openssl nginx-light caddy tinyproxy-bin prometheus skopeo \
  firefox-esr webkit2gtk-driver xvfb fonts-noto-core fonts-noto-color-emoji
conda_forge helm kubernetes-helm=4.2.0
npm_packages tools
npm_packages examples/telegram
[ "$level" != ci ] || exit 0

debian postfix dovecot-imapd e2fsprogs strace haproxy
conda_forge weed seaweedfs=4.18
conda_forge duckdb duckdb-cli=1.5.1
conda_forge etcd etcd=3.4.16
conda_forge kube-apiserver kubernetes-server=1.34.3
conda_forge kube-controller-manager kubernetes-server=1.34.3
conda_forge kubectl kubernetes-client=1.34.3
conda_forge llama-server 'llama.cpp=9222=cpu*'
model embedding sentence-transformers/all-MiniLM-L6-v2
model embedding sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2
model chat HuggingFaceTB/SmolLM2-135M-Instruct
model chat HuggingFaceTB/SmolLM2-1.7B-Instruct
keycloak 26.4.0 9fe5f9213ecf83f24b53b27409f3e0f20e10edce36aaa0828778a57c80f07a87
