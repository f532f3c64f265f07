#!/usr/bin/env bash
# Builds Holdfast and starts it in the desktop window or, if there is no display, for use in a browser.
# Arguments are passed to the program: ./build/run.sh --data DIR, ./build/run.sh status --json, …
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
here=${OLDPWD:-$top}

require_toolchains

# wants_window ARGUMENT…: succeeds if the arguments name no subcommand, which means that the window should open.
wants_window() { [ $# -eq 0 ] || [[ $1 == -* ]]; }
wants_help() { case " $* " in *" --help "* | *" -h "*) return 0 ;; esac; return 1; }

if wants_window "$@" && ! wants_help "$@" && has_display; then
  ! on_linux || require_packages compile window
  say "Building the desktop app…"
  build_desktop >&2
  cd "$here" && exec "$bin/holdfast-desktop" "$@"
fi

say "Building…"
build_static >&2
cd "$here"
if wants_window "$@" && ! wants_help "$@"; then
  say "No display found. Starting Holdfast for use in a browser. Press Ctrl+C to stop."
  exec "$bin/holdfast" serve "$@"
fi
exec "$bin/holdfast" "$@"
