#!/usr/bin/env bash
# Runs the performance benchmarks and prints one JSON line per measurement. ./build/bench.sh -only sync/node runs a subset, and
# -list prints the measurements with their benchmarks. They are defined in build/tools/benchmarks/table.go.
# ./build/bench.sh --peers compares the program with SQLite, PouchDB and Fossil on the same tickets; -tickets N sets their number.
# ./build/bench.sh --interface compares opening screens with drawing their static HTML, in Chromium and WebKitGTK, and times
#                              the start of the window and of the phone app.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
require_toolchains
mkdir -p "$bin"
if [ "${1:-}" = --peers ]; then
  shift
  require_packages peers
  modules=$out/peers
  mkdir -p "$modules"
  npm install --prefix "$modules" --no-audit --no-fund --silent pouchdb@9.0.0 pouchdb-find@9.0.0 express@4.21.2 express-pouchdb@4.2.0
  build_static
  exec go run ./app/apptest/scenario/peers -program "$bin/holdfast" -modules "$modules" "$@"
fi
if [ "${1:-}" = --interface ]; then
  shift
  require_packages browse webkit compile window
  build_static
  build_desktop
  go -C build/tools build -o "$bin/screen" ./screen
  cd frontend
  HOLDFAST_BINARY=$bin/holdfast HOLDFAST_SPECIMEN=$bin/holdfast HOLDFAST_CHROMIUM=$(chromium_path) HOLDFAST_OUT=$out \
    exec npm run --silent speed -- "$@"
fi
go -C build/tools build -o "$bin/benchmarks" ./benchmarks
exec "$bin/benchmarks" -root "$top" "$@"
