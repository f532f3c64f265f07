#!/usr/bin/env bash
# Builds Holdfast and starts it in the desktop window or, if none can be opened, for use in a browser.
# Arguments are passed to the program: ./build/run.sh --data DIR, ./build/run.sh status --json, …
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
here=${OLDPWD:-$top}

require_toolchains

# wants_window ARGUMENT…: succeeds if the arguments name no subcommand, which means that the window should open.
wants_window() { [ $# -eq 0 ] || [[ $1 == -* ]]; }
wants_help() { case " $* " in *" --help "* | *" -h "*) return 0 ;; esac; return 1; }

# step TEXT COMMAND: prints a progress line, and the command's output only if it fails.
step() {
  local output
  say "$1"
  output=$("$2" 2>&1) || die "$output"$'\n'"The build failed. The lines above say why."
}

# build COMMAND: builds the frontend, and then the program with COMMAND.
build() {
  [ -e frontend/node_modules/.holdfast-lock ] || step "Downloading the frontend's libraries…" install_frontend_modules
  if [ -e frontend/dist/index.html ] && [ -d "$bin" ]; then
    step "Building…" "$1"
  else
    step "Building the frontend…" build_frontend
    step "Downloading Go modules and compiling. The first time, this takes a few minutes…" "$1"
  fi
  cd "$here"
}

if ! wants_window "$@" || wants_help "$@"; then
  choose_cgo
  build build_program
  exec "$bin/holdfast" "$@"
fi

reason="No display found."
if has_display && on_linux; then (require_packages compile window) || reason="Only the window needs those packages."; fi
choose_cgo
if can_open_window; then
  build build_desktop
  exec "$bin/holdfast-desktop" "$@"
fi
build build_program
say "$reason Starting Holdfast for use in a browser."
exec "$bin/holdfast" serve "$@"
