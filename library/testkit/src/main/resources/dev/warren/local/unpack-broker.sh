#!/bin/sh
# Unpacks the system's packages of RabbitMQ and Erlang without root, in the layout of conda-forge's package.
# Usage: unpack-broker.sh EMPTY_FOLDER [SERIES]. It leaves the programs in usr/, and their series in the file "series".
set -eu
cd "$1"
export LC_ALL=C
command -v apt-get >/dev/null || { echo "this system has no apt-get"; exit 1; }

download() { # [APT_OPTION...]
  # With an empty status, apt also lists the packages that are installed.
  : >status
  apt-get "$@" -o "Dir::State::status=$PWD/status" -o Dir::Cache::pkgcache= --simulate --no-install-recommends \
    install rabbitmq-server >plan || return
  awk '$1 == "Inst" && $2 ~ /^(erlang|elixir|rabbitmq)/ { print $2 }' plan | xargs apt-get -qq "$@" download
}

# The system's package lists can be missing or outdated, and only root may refresh them.
download_with_new_lists() {
  rm -f ./*.deb
  mkdir -p lists/partial cache
  set -- -o "Dir::State::lists=$PWD/lists" -o "Dir::Cache=$PWD/cache"
  apt-get -qq "$@" update || echo "some package lists could not be refreshed"
  download "$@"
}

download || download_with_new_lists
series=$(dpkg-deb --field rabbitmq-server_*.deb Version | sed 's/^[0-9]*://' | cut -d . -f 1,2)
if dpkg --compare-versions "$series" lt 3.10 || [ "$series" != "${2:-$series}" ]; then
  echo "this system's package has RabbitMQ $series, but ${2:-3.10 or newer} is required"
  exit 1
fi
for package in ./*.deb; do dpkg-deb --extract "$package" .; done
ln -s bin usr/lib/rabbitmq/sbin
# Debian's script names /usr/lib/erlang, and ignores ERL_ROOTDIR.
# shellcheck disable=SC2016 # expanded when erl runs
sed -i 's|^\([[:space:]]*ROOTDIR=\).*|\1$(dirname "$(dirname "$(readlink -f "$0")")")|' usr/lib/erlang/bin/erl
# RabbitMQ starts the port mapper through this second copy.
for copy in usr/lib/erlang/erts-*/bin/erl; do ln -sf ../../bin/erl "$copy"; done
# Fails if a shared library is missing.
"$copy" -noshell -eval 'crypto:info_lib(), halt().'
printf %s "$series" >series
