#!/usr/bin/env bash
# Runs every check of the project. ./build/test.sh STAGE… runs the named ones, --list names them all.
# Each stage's output is in build/out/logs; a failed one is shown. The last line counts.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"

# name, limit in minutes, what it shows
stages() {
  cat <<'TABLE'
format      2  every Go file is as gofmt writes it
shape       5  who imports whom, names (build/tools/importmap), and the tools' own tests
vet        10  go vet, without and with the window
cross      10  the static program compiles for Linux, Windows and macOS, and the window for Windows
lint       10  staticcheck
modules     6  npm ci
advisories  6  no library with a published vulnerability that the program reaches (says so where the lists cannot be reached)
types       4  the interface's types
eslint      4  the interface's lint rules, and its layout by Prettier
vitest     10  the interface's unit tests
api         5  the API's description is valid OpenAPI 3.1, and the interface's types are those that it gives
interface   4  the interface builds
go         25  the Go tests, with the race detector
plodding   15  the Go tests that do one thing after the other, without it
scenarios  26  the scenarios on the real programs: nodes and desktops on loopback and on hosts of their own
desktop    10  the program with its window builds, and the window's own tests
window      3  the real window shows its first screen
installed   5  the Debian package is installed, started from its menu entry by an ordinary user, and logs a ticket
journeys   30  a browser drives two desktops and a node
readme      5  the first command of the README serves the interface where there is no display
released   15  what released programs left on disk still opens, and scripts written for them still work (../shared/released)
TABLE
  [ ! -d sync/sim ] || echo "simulation 12  many replicas under a seeded simulation: 200 seeds, and two faults that they must find"
}

stage_format() {
  local ugly
  ugly=$(go_files | xargs -0 gofmt -l) || return 1
  [ -z "$ugly" ] || { echo "not as gofmt writes them:"; echo "$ugly"; return 1; }
}
# Tracked and new files that are still there: a deleted one is listed until git is told.
go_files() {
  local file
  git ls-files -z --cached --others --exclude-standard -- '*.go' ':!testdata' | while IFS= read -r -d '' file; do
    [ ! -e "$file" ] || printf '%s\0' "$file"
  done
}

stage_shape() { go -C build/tools run ./importmap -root "$top" && go -C build/tools vet ./... && go -C build/tools test -count=1 ./...; }

stage_vet() { go vet ./... && go vet -tags "$desktop_tags" . ./app/...; }

# Nobody runs what this builds, so the compiler need not optimise it; of several packages nothing is linked.
stage_cross() {
  local target
  for target in windows/amd64 darwin/arm64; do
    echo "static, $target"
    CGO_ENABLED=0 GOOS=${target%/*} GOARCH=${target#*/} go build -gcflags="all=-N -l" ./... || return 1
  done
  echo "window, windows/amd64"
  CGO_ENABLED=0 GOOS=windows GOARCH=amd64 go build -gcflags="all=-N -l" -tags desktop,production -o /dev/null . || return 1
  echo "static, linux/amd64"
  CGO_ENABLED=0 GOOS=linux GOARCH=amd64 go build -o /dev/null .
}

stage_lint() {
  mkdir -p "$bin" && go -C build/tools build -o "$bin/staticcheck" honnef.co/go/tools/cmd/staticcheck &&
    "$bin/staticcheck" ./... && "$bin/staticcheck" -tags "$desktop_tags" ./app/desktop/... &&
    (cd build/tools && "$bin/staticcheck" ./...)
}

# Without a network there is nothing to compare with; that is said, and is no fault of the code.
stage_advisories() {
  mkdir -p "$bin" && go -C build/tools build -o "$bin/govulncheck" golang.org/x/vuln/cmd/govulncheck &&
    unless_unreachable "fetching vulnerabilities" "$bin/govulncheck" ./... &&
    unless_unreachable "audit endpoint returned an error" npm --prefix frontend audit --package-lock-only --audit-level=high
}
# unless_unreachable WORDS COMMAND…: fails as the command does, but not when it says by WORDS that it could not ask.
unless_unreachable() {
  local words=$1 said status
  shift
  said=$("$@" 2>&1)
  status=$?
  printf '%s\n' "$said"
  [ $status -eq 0 ] && return 0
  grep -qF "$words" <<<"$said" || return $status
  echo "the list of published vulnerabilities cannot be reached from here" | tee -a "${HOLDFAST_TEST_NOTES:-/dev/null}"
}

stage_modules() { interface_modules; }
npm_script() { interface_modules && (cd frontend && npm run --silent "$@"); }
stage_types() { npm_script types; }
stage_eslint() { npm_script lint; }
stage_vitest() { npm_script test; }
stage_api() {
  local description=$out/openapi.json types=$out/api.gen.ts
  interface_modules && CGO_ENABLED=0 go run . openapi >"$description" && node frontend/test/description.mjs "$description" &&
    (cd frontend && npm exec --no -- openapi-typescript "$description" --root-types --root-types-no-schema-prefix --root-types-keep-casing -o "$types") || return 1
  diff frontend/src/bridge/api.gen.ts "$types" || { echo "the interface's types are those of another API: npm run api in frontend/ makes them anew"; return 1; }
}
stage_interface() { interface_build && [ -s frontend/dist/index.html ]; }

# Tests that try every place of a file or every step, one after the other: the race detector finds nothing in them that it does not find in others, and makes them
# five times slower. They run without it.
plodding='AStopAtAnyWrite|ADamagedIndexIsMadeAnew|AManifestWithoutItsEnd|ADamagedDatabaseGives|WhatIsRemovedForGood|ACompactionOnAFullDisk'
plodding="$plodding|WhatATicketTakes|CrashesAtAnyStep|PublicationsFillOneVolume|ListEqualsThePlainWay|MemoryDoesNotGrow|FlippedBits|AnyDamagedFile"
plodding="$plodding|AnySpoiltLine|FuzzLoad|InEveryOrder|SeveralPublicationsThatWait|AreThoseMadeAnew"
plodding="$plodding|EncryptedFolderSaysNothing|PassphraseWrong|PublicationsThatMeet|ListThatHoldfastWrote|EveryConflictIsShown|StraightFromTheLog"
plodding="$plodding|APersonIsFound|EveryIndicatorTurns"
# Packages whose own tests do one thing after the other. What they do at once with others, the program's tests show.
orderly='/(backend/exchange|backend/format/textextract|sync/sim)$'

# With their small heaps, tests and compiler would spend a sixth of their time collecting garbage. The stage vet looks at all of it.
go_test() { TMPDIR=$(quick_folder) GOGC=300 go test -vet=off -count=1 -timeout 24m "$@"; }

stage_go() {
  local all packages
  all=$(go list ./...) || return 1
  mapfile -t packages < <(grep -vE "/app/scenario$|$orderly" <<<"$all")
  CGO_ENABLED=1 go_test -race -skip "$plodding" "${packages[@]}"
}

# Without C, these share what is compiled with the static program.
stage_plodding() {
  local alone plod
  mapfile -t alone < <(go list ./... | grep -E "$orderly")
  mapfile -t plod < <(grep -rlE --include='*_test.go' "^func Test[A-Za-z0-9]*($plodding)" ./app ./backend ./sync | xargs dirname | sort -u | grep -vE "$orderly")
  export CGO_ENABLED=0
  go_test "${alone[@]}" && go_test -run "$plodding" "${plod[@]}" && go_test -tags specimen ./backend/itsm/loan
}
stage_scenarios() { CGO_ENABLED=0 go test -vet=off -v -parallel 2 -count=1 -timeout 24m ./app/scenario/...; }

# quick_folder: in memory where there is room. What a disk takes to sync would be much of the time of tests that cut its power themselves.
quick_folder() {
  local folder=/dev/shm
  [ -w "$folder" ] && (($(df -Pm "$folder" | awk 'NR == 2 { print $4 }') >= 4096)) || folder="${TMPDIR:-/tmp}"
  echo "$folder"
}

stage_simulation() { CGO_ENABLED=0 go_test -run 'TestSeeds|TestMutants' ./sync/sim -seeds 200 -mutants 2; }

stage_desktop() { program_desktop && go test -count=1 -tags "$desktop_tags" ./app/desktop; }
stage_window() {
  program_desktop && mkdir -p "$out" && go -C build/tools build -o "$bin/screen" ./screen &&
    "$bin/screen" -program "$bin/holdfast-desktop" -expect "Start a new site" -expect "Join with an invite" -shot "$out/window.png"
}

stage_installed() { program_desktop && build/linux/installed.sh "$bin/holdfast-desktop"; }

# The journeys get the program to drive, the same with a kind of records that only tests have, and the browser to drive them with.
stage_journeys() {
  program_static && CGO_ENABLED=0 go build -tags specimen -o "$bin/holdfast-specimen" . && cd frontend &&
    HOLDFAST_BINARY="$bin/holdfast" HOLDFAST_SPECIMEN="$bin/holdfast-specimen" HOLDFAST_CHROMIUM="$(chromium_path)" HOLDFAST_OUT="$out/journeys" npm run --silent e2e
}

stage_readme() {
  local folder program status=1
  folder=$(mktemp -d) || return 1
  env -u DISPLAY -u WAYLAND_DISPLAY build/run.sh --data "$folder/data" --listen 127.0.0.1:0 --peers 127.0.0.1:0 --ready "$folder/ready" &
  program=$!
  until [ -s "$folder/ready" ] || ! kill -0 "$program" 2>/dev/null; do sleep 0.1; done
  if [ -s "$folder/ready" ]; then
    curl -fsS -H "Authorization: Bearer $(jq -r .token "$folder/ready")" "$(jq -r .url "$folder/ready")/" | grep -F '<div id="root">'
    status=$?
  fi
  kill "$program" 2>/dev/null
  wait "$program"
  rm -rf "$folder"
  return $status
}

# Each released folder brings its own checks, which stay as they were written for that release. They lie beside the project, not in it.
stage_released() {
  local checks=() check failed=0
  mapfile -t checks < <(compgen -G "$top/../shared/released/*/check.sh")
  if [ ${#checks[@]} -eq 0 ]; then
    echo "no data of released programs lies beside the project (../shared/released)" | tee -a "${HOLDFAST_TEST_NOTES:-/dev/null}"
    return 0
  fi
  program_static || return 1
  TMPDIR=$(quick_folder)
  export TMPDIR
  for check in "${checks[@]}"; do
    echo "== $(basename "$(dirname "$check")")"
    "$check" "$bin/holdfast" || failed=1
    [ ! -e "$(dirname "$check")/api-client.sh" ] || on_new_site "$(dirname "$check")/api-client.sh" || failed=1
  done
  return $failed
}
# on_new_site SCRIPT: runs SCRIPT URL TOKEN against a site made for it, on loopback.
on_new_site() {
  local folder program status=1
  folder=$(mktemp -d) || return 1
  "$bin/holdfast" init --site TST --name Test --person Tess --recovery-key "$folder/key" --data "$folder/data" || { rm -rf "$folder"; return 1; }
  "$bin/holdfast" serve --peers 127.0.0.1:0 --data "$folder/data" --ready "$folder/ready" >"$folder/log" 2>&1 &
  program=$!
  until [ -s "$folder/ready" ] || ! kill -0 "$program" 2>/dev/null; do sleep 0.1; done
  if [ -s "$folder/ready" ]; then
    "$1" "$(jq -r .url "$folder/ready")" "$(jq -r .token "$folder/ready")"
    status=$?
  else
    tail -n 20 "$folder/log"
  fi
  kill "$program" 2>/dev/null
  wait "$program"
  rm -rf "$folder"
  return $status
}

# needs STAGE: the Debian packages that it takes, in the words of machine.sh.
needs() {
  case $1 in
    vet | desktop | lint) echo compile window ;;
    window) echo compile window look ;;
    installed) echo compile window look install scripts ;;
    journeys) echo browse ;;
    go) echo compile servers scripts ;;
    scenarios) echo hosts servers ;;
    readme | released) echo scripts ;;
  esac
}

names() { stages | awk '{print $1}'; }

# marked: processes that carry a stage's mark. A stage leaves nothing running.
marked() { grep -lzsxF "HOLDFAST_TEST_STAGE=$1" /proc/[0-9]*/environ | grep -oE '[0-9]+'; }

# settle MARK LOG: waits for the stage's last processes, kills those that stay and says so.
settle() {
  local left
  for _ in $(seq 20); do
    left=$(marked "$1")
    [ -n "$left" ] || return 0
    sleep 0.25
  done
  { echo "left running by this stage:"; ps -o pid=,args= -p "$(echo "$left" | paste -sd,)"; } >>"$2"
  kill -KILL $left 2>/dev/null
  return 1
}

running= # the process group of the stage under way
mark=
niceness=0
meanwhile= # the process that runs the patient stages
stop_all() {
  trap - EXIT INT TERM
  [ -z "$meanwhile" ] || kill "$meanwhile" 2>/dev/null
  [ -z "$running" ] || kill -KILL -- "-$running" 2>/dev/null
  [ -z "$mark" ] || kill -KILL $(marked "$mark") 2>/dev/null
}
trap stop_all EXIT
trap 'stop_all; exit 130' INT TERM

# Tests, scenarios and journeys often wait. These stages only compute, so they run meanwhile, on what the others leave of the processors.
patient=" shape vet advisories cross lint types eslint simulation "
patient_minutes=30

# begin_meanwhile NAME…: runs them one after the other, at the lowest priority.
begin_meanwhile() {
  (
    trap stop_all EXIT
    trap 'exit 130' INT TERM
    niceness=19
    bad=0
    for name in "$@"; do
      run_stage "$name" "$patient_minutes" || bad=$((bad + 1))
    done
    exit $bad
  ) >"$out/logs/meanwhile.said" &
  meanwhile=$!
}

# end_meanwhile: waits for them and reports. Its status is how many failed.
end_meanwhile() {
  local bad
  [ -n "$meanwhile" ] || return 0
  wait "$meanwhile"
  bad=$?
  meanwhile=
  echo "meanwhile:"
  cat "$out/logs/meanwhile.said"
  return $bad
}

limit() { stages | awk -v name="$1" '$1 == name {print $2}'; }

# run_stage NAME MINUTES: runs it in a process group of its own, within its time, and reports.
run_stage() {
  local name=$1 minutes=$2 log=$out/logs/$1.log notes=$out/logs/$1.notes began=$SECONDS status
  rm -f "$notes"
  mark=$$-$name-$RANDOM
  HOLDFAST_TEST_STAGE=$mark HOLDFAST_TEST_NOTES=$notes NO_COLOR=1 FORCE_COLOR=0 \
    timeout --kill-after=10 "${minutes}m" nice -n "$niceness" "$top/build/test.sh" --inside "$name" >"$log" 2>&1 &
  running=$!
  wait "$running"
  status=$?
  kill -KILL -- "-$running" 2>/dev/null
  running=
  settle "$mark" "$log" || [ $status -ne 0 ] || status=1
  mark=
  if [ $status -eq 0 ]; then
    printf 'ok    %-11s %4d s\n' "$name" $((SECONDS - began))
    [ ! -e "$notes" ] || sed 's/^/      NOT CHECKED: /' "$notes"
    return 0
  fi
  printf 'FAIL  %-11s %4d s\n' "$name" $((SECONDS - began))
  [ $status -ne 124 ] && [ $status -ne 137 ] || echo "      it took more than $minutes minutes"
  # What failed comes first: of a test that hung, the end shows only what it left behind.
  { grep -aE -A4 '^ *--- FAIL|^panic: |running tests:' "$log" | head -n 60; echo "the end of it:"; tail -n 15 "$log"; } | sed -E 's/\x1b\[[0-9;]*m//g; s/^/      /' | cut -c1-300
  echo "      all of it: ${log#"$top"/}"
  return 1
}

main() {
  case ${1:-} in
    --list) stages; return 0 ;;
    --help | -h) sed -n '2,3s/^# //p' "$top/build/test.sh"; stages; return 0 ;;
    --inside) "stage_$2"; return ;;
  esac
  local chosen=("$@") name wanted=() now=() later=() failed=0 began=$SECONDS
  [ $# -gt 0 ] || mapfile -t chosen < <(names)
  for name in "${chosen[@]}"; do
    names | grep -qx -- "$name" || die "There is no stage “$name”. These are: $(names | paste -sd' ')"
    read -ra wanted <<<"${wanted[*]} $(needs "$name")"
  done
  need_languages
  need_packages "${wanted[@]}"
  mkdir -p "$out/logs"
  for name in "${chosen[@]}"; do
    if [ $# -eq 0 ] && [[ $patient == *" $name "* ]]; then later+=("$name"); else now+=("$name"); fi
  done
  for name in "${now[@]}"; do
    [ "$name" != go ] || [ ${#later[@]} -eq 0 ] || begin_meanwhile "${later[@]}"
    run_stage "$name" "$(limit "$name")" || failed=$((failed + 1))
  done
  end_meanwhile
  failed=$((failed + $?))
  echo "took $(((SECONDS - began) / 60)) min $(((SECONDS - began) % 60)) s"
  echo "$((${#chosen[@]} - failed)) passed, $failed failed"
  [ $failed -eq 0 ]
}

main "$@"
