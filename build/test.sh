#!/usr/bin/env bash
# ./build/test.sh               tests every area, and offline work from end to end. It needs only Go, Node and git.
# ./build/test.sh extended      runs the slower checks, and installs the Debian packages that they need.
# ./build/test.sh nightly       runs the checks for which CI has no time. They must pass before a release.
# ./build/test.sh quick [REV]   checks what changed since REV (default: HEAD), and what depends on it.
# ./build/test.sh STAGE…        runs the named stages; --list names them all.
# Each stage's output is in build/out/logs, and that of a failed stage is shown. The last line counts the results.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
. "$top/build/quick.sh"
. "$top/build/windows/wine.sh"

choose_cgo
# New desktops are encrypted with the keyring, and no test may write to the developer's or depend on whether there is one.
export HOLDFAST_KEYRING=off

# Each line: name, time limit in minutes, mode, what the stage checks. A run begins with the "prepare" stages side by side, then "first".
# The "compute" stages follow, two at a time. Then each "alone" stage has the machine to itself, because its tests depend on timing.
default_stages() {
  cat <<'TABLE'
interface     10 prepare  npm ci, and the frontend builds
program       30 first    the program builds, as in run.sh
main-job      10 compute  real processes edit offline, sync, lose their nodes and are killed
frontend-lint  8 compute  the frontend passes Oxlint and Oxfmt
shape          5 compute  imports, line widths, package rules and translations
types          6 compute  the frontend passes the type checker
api            6 compute  the API description is valid OpenAPI 3.1, and the frontend's types are generated from it
format         2 compute  every Go file is formatted by gofmt
vitest        10 alone    the frontend's unit tests
unit          40 alone    the ordinary Go tests of every area, and 20 seeds of the simulation
daily-work    10 alone    a browser logs, edits and resolves tickets, also offline (NOT CHECKED without Chromium)
TABLE
}
extended_stages() {
  cat <<'TABLE'
backend       10 prepare  the engine compiles, while npm waits for the network
compile       20 first    the static program builds, and the extended Go tests compile
lint          20 compute  go vet and staticcheck, without and with the window
simulation    15 compute  many replicas in a seeded simulation: 100 seeds, and two injected faults that they must find
cross         15 compute  the program type-checks for Windows, with and without its window, and for macOS
desktop       12 compute  the program with its window builds, and the window's own tests
old-releases  12 compute  the latest release builds, so that the scenarios can run it beside this version
released      15 compute  the data of every release opens, and scripts for the latest one work (../shared/released)
advisories     8 compute  the program reaches no library with a published vulnerability (NOT CHECKED without a network)
specimen       8 compute  the program builds with the example area, which the journeys use
tools          8 compute  the tests of build/tools
workflow       5 compute  the workflow in .github passes actionlint
readme         5 compute  the README's first command serves the frontend where there is no display
go            25 alone    the Go tests of concurrent packages, with the race detector, real servers and public corpora
slow          25 alone    the slow Go tests, and the serial ones with real inputs, without the race detector
scenarios     26 alone    the other scenarios with real processes: nodes and desktops on loopback and in network namespaces
window         3 alone    the real window shows its first screen
installed      5 alone    the Debian package is installed, started from its menu entry by an ordinary user, and logs a ticket
journeys      40 alone    the other journeys in e2e/journeys: what needs a browser, and a visit to every screen
TABLE
}
nightly_stages() {
  cat <<'TABLE'
areas         40 alone    the journeys in e2e/areas, which walk through an area whose rules the Go tests cover
exhaustive    40 alone    the Go tests and scenarios that try every file or step, or repeat another at a larger scale
layout        20 alone    every screen fits every window size in German, and has no WCAG violations
TABLE
}
named_stages() {
  cat <<'TABLE'
race          90 alone    the Go tests of all packages with the race detector, including those that the stage "go" leaves out
wine          60 alone    the Windows tests of storage, backup, upgrade and self-update, and both installers, under Wine 10 (needs root)
TABLE
}
stages() { default_stages && extended_stages && nightly_stages && named_stages; }

# report_not_checked TEXT: leaves a note that is printed below the stage's result.
report_not_checked() { echo "$1" | tee -a "${HOLDFAST_TEST_NOTES:-/dev/null}"; }

# with_file_list COMMAND…: runs a command that asks git for the project's files. A source archive gets an empty repository for that.
with_file_list() {
  local repository=$out/empty-$$.git
  if [ -e .git ]; then
    "$@"
  else
    git init -q --bare "$repository" && GIT_DIR=$repository GIT_WORK_TREE=$top "$@" && rm -rf "$repository"
  fi
}

stage_format() {
  local unformatted
  unformatted=$(with_file_list go_files | xargs -0 "$(go env GOROOT)/bin/gofmt" -l) || return 1
  [ -z "$unformatted" ] || { echo "not as gofmt writes them:"; echo "$unformatted"; return 1; }
}
# go_files: prints the tracked and new Go files, separated by NUL. It skips deleted files, which git lists until they are staged.
go_files() {
  local file
  git ls-files -z --cached --others --exclude-standard -- '*.go' ':!testdata' | while IFS= read -r -d '' file; do
    [ ! -e "$file" ] || printf '%s\0' "$file"
  done
}

stage_shape() { with_file_list go -C build/tools run ./importmap -root "$top" && go -C build/tools run ./messages -root "$top"; }
stage_tools() { go -C build/tools test -vet=off -count=1 ./...; }

stage_workflow() {
  provide_from_conda_forge actionlint
  has actionlint || { report_not_checked "the workflow, because actionlint is not installed"; return 0; }
  actionlint .github/workflows/*.yml
}

# Every set of compiler flags costs a compilation of the whole program. The window therefore uses those of the race tests.
# By default a race-enabled program sleeps for a second when it exits.
# The libraries below would allocate with the size-specialised functions, which do not tell the detector that memory is reused.
with_race() {
  GORACE=atexit_sleep_ms=0 GOEXPERIMENT=nosizespecializedmalloc CGO_ENABLED=1 GOFLAGS="$GOFLAGS -race $uninstrumented" "$@"
}

# These libraries only compute on their own buffers. Watching each of their memory accesses would take much of the race tests' time.
uninstrumented=$(printf -- '-gcflags=%s=-race=false ' compress/... regexp/... github.com/goccy/go-yaml/... github.com/pjbgf/sha1cd/... \
  github.com/klauspost/compress/... golang.org/x/crypto/argon2 crypto/internal/fips140/edwards25519/... crypto/internal/fips140/mlkem)

# Compiling for another system would take five times as long as the type check. The stage "wine" and the packages link for Windows.
stage_cross() {
  mkdir -p "$bin" && go -C build/tools build -o "$bin/typecheck" ./typecheck &&
    typecheck_for darwin arm64 && typecheck_for windows amd64 && typecheck_for windows amd64 desktop,production
}
# typecheck_for SYSTEM ARCHITECTURE [TAGS]
typecheck_for() { echo "$*" && CGO_ENABLED=0 GOOS=$1 GOARCH=$2 GOFLAGS="$GOFLAGS -tags=${3:-}" "$bin/typecheck" -root "$top"; }

# The linters need every package and its tests compiled. Without cgo, the stage "unit" has left all of that in the cache.
stage_lint() {
  mkdir -p "$bin" && go -C build/tools build -o "$bin/lint" ./lint &&
    CGO_ENABLED=0 lint ./... && CGO_ENABLED=0 lint -tags specimen ./backend/itsm/loan &&
    with_race lint -tags "$desktop_tags" ./app/desktop && (cd build/tools && lint ./...)
}
# lint ARGUMENT…: leaves out the check scannererr, which the go vet of Go 1.27 does not have.
lint() { "$bin/lint" -checks inherit,-scannererr "$@"; }

# Without a network the vulnerability databases are unreachable. The stage then passes and is reported as NOT CHECKED.
stage_advisories() {
  mkdir -p "$bin" && go -C build/tools build -o "$bin/govulncheck" golang.org/x/vuln/cmd/govulncheck &&
    CGO_ENABLED=0 run_allowing_offline "fetching vulnerabilities" check_go_vulnerabilities &&
    run_allowing_offline "audit endpoint returned an error" npm --prefix frontend audit --package-lock-only --audit-level=high
}
# check_go_vulnerabilities: analyses the calls, which is slow, only if an imported package has a vulnerability (status 3).
check_go_vulnerabilities() {
  local status
  "$bin/govulncheck" -scan=package ./...
  status=$?
  [ $status -eq 3 ] || return $status
  "$bin/govulncheck" ./...
}
# run_allowing_offline TEXT COMMAND…: returns the command's status, but succeeds with a note if the output of a failure contains TEXT.
run_allowing_offline() {
  local text=$1 output status
  shift
  output=$("$@" 2>&1)
  status=$?
  printf '%s\n' "$output"
  [ $status -eq 0 ] && return 0
  grep -qF "$text" <<<"$output" || return $status
  report_not_checked "the list of published vulnerabilities cannot be reached from here"
}

npm_script() { install_frontend_modules && (cd frontend && npm run --silent "$@"); }
stage_types() { npm_script types; }
stage_frontend_lint() { npm_script lint; }
stage_vitest() { npm_script test; }
stage_api() {
  local description=$out/openapi.json types=$out/api.gen.ts
  build_program && "$bin/holdfast" openapi >"$description" && node frontend/test/description.mjs "$description" &&
    (cd frontend && npm exec --no -- openapi-typescript "$description" --root-types --root-types-no-schema-prefix --root-types-keep-casing -o "$types") || return 1
  diff frontend/src/bridge/api.gen.ts "$types" || { echo "The frontend's API types are out of date. Run npm run api in frontend/."; return 1; }
}
stage_interface() { build_frontend && [ -s frontend/dist/index.html ]; }
stage_program() { build_program; }

# testplan COMMAND: lists the tests that are marked slow, or the packages that a change affects. See build/tools/testplan.
testplan() { go -C build/tools run ./testplan -root "$top" "$@"; }

# At the default GOGC, the tests and the compiler spend a sixth of their time collecting garbage. The stage "lint" runs go vet.
# Tests open many databases, so freed memory is soon needed again; with madvdontneed=0 the kernel takes it back only when it runs short.
go_test() { TMPDIR=$(fast_temp_dir) GOGC=300 GODEBUG=madvdontneed=0 go test -vet=off -timeout 24m "$@"; }

# in_waiting_order: sorts packages so that the longest ones and those that wait most start first. Otherwise a stage would end with them on
# an idle machine.
in_waiting_order() {
  local packages early='/(app/program|backend/itsm/mail/module|sync/node|sync/syncer|sync/sim)$'
  packages=$(cat)
  grep -E "$early" <<<"$packages" && grep -vE "$early" <<<"$packages"
}

# Together, these two stages are "go test ./...".
stage_unit() {
  local packages
  packages=$(go list ./... | grep -v '/app/apptest/scenario$' | in_waiting_order) && go_test -p "$test_processes" -count=1 $packages
}
stage_main_job() { go test -vet=off -count=1 -parallel 4 ./app/apptest/scenario; }

# Some tests mostly wait, so there is one more process than there are processors.
test_processes=$(($(nproc) + 1))

race_packages() {
  local all without
  all=$(go list -f '{{.Dir}}' ./...) && without=$(testplan without-race) || return 1
  sed "s|^$top|.|" <<<"$all" | grep -vxF "$without"
}

stage_backend() { with_race go build ./backend/desk/... ./backend/engine/... ./sync/...; }

# Compiling in advance keeps the compiler away from the tests that depend on timing.
stage_compile() {
  local packages
  packages=$(race_packages) && with_race go list -export -test -f '' $packages || return 1
  packages=$(testplan with-extended-tests) && CGO_ENABLED=0 go list -export -test -f '' . $packages && build_static
}

stage_old_releases() { HOLDFAST_BINARY=$bin/holdfast CGO_ENABLED=0 go_test -count=1 -run TestReleasesBuild ./app/apptest/scenario; }

# race_test PACKAGE…: with -run, the extended tests are included; see backend/core/testtier.
race_test() {
  local slow
  slow=$(testplan slow-tests) && with_race go_test -p 3 -count=1 -run . -skip "$slow" "$@"
}

stage_go() {
  local packages
  packages=$(race_packages | in_waiting_order) && race_test $packages
}

stage_race() {
  local packages
  packages=$(go list ./... | grep -vE '/(app/apptest/scenario|sync/sim)$') && race_test $packages
}

# Slow tests try every byte of a file or every step of a procedure. The race detector finds nothing in them that it misses in the others,
# and makes them five times slower.
stage_slow() {
  local packages tests exhaustive
  packages=$(testplan with-extended-tests) && tests=$(testplan extended-tests) && exhaustive=$(testplan exhaustive-tests) || return 1
  export CGO_ENABLED=0
  provide_from_conda_forge rclone
  go_test -p "$test_processes" -count=1 -run "$tests" -skip "$exhaustive" $(in_waiting_order <<<"$packages") &&
    go_test -count=1 -tags specimen ./backend/itsm/loan
}

stage_exhaustive() {
  local packages tests
  packages=$(testplan with-exhaustive-tests | grep -v '/app/apptest/scenario$') && tests=$(testplan exhaustive-tests) || return 1
  CGO_ENABLED=0 go_test -p "$test_processes" -count=1 -run "$tests" $packages && run_scenarios -run "$tests"
}

stage_scenarios() {
  local exhaustive
  exhaustive=$(testplan exhaustive-tests) && run_scenarios -run . -skip "$exhaustive"
}

# Scenarios spend most of their time waiting for elections and timeouts, so six run at once. With -v, the log has their durations.
run_scenarios() {
  CGO_ENABLED=0 go test -vet=off -v -count=1 -timeout 24m "$@" ./app/apptest/scenario -processes 6 -skip-main -memory-folder "$(fast_temp_dir)"
}

# fast_temp_dir: prints /dev/shm if it has 4 GiB free, or else the usual temporary directory. On a real disk, tests that simulate power
# loss would spend much of their time in fsync.
fast_temp_dir() {
  local folder=/dev/shm
  # go test runs its programs from there, which containers often forbid.
  [ -w "$folder" ] && ! grep -qs " $folder .*noexec" /proc/mounts &&
    (($(df -Pm "$folder" | awk 'NR == 2 { print $4 }') >= 4096)) || folder="${TMPDIR:-/tmp}"
  echo "$folder"
}

stage_simulation() { CGO_ENABLED=0 go_test -count=1 -run 'TestSeeds|TestMutants' ./sync/sim -seeds 100 -mutants 2; }

stage_desktop() { with_race build_desktop && with_race go_test -count=1 -tags "$desktop_tags" ./app/desktop; }
stage_window() {
  with_race build_desktop && mkdir -p "$out" && go -C build/tools build -o "$bin/screen" ./screen &&
    "$bin/screen" -program "$bin/holdfast-desktop" -expect "Create an organisation" -expect "Join with an invitation" -shot "$out/window.png"
}

stage_installed() { with_race build_desktop && build/linux/installed.sh "$bin/holdfast-desktop"; }

stage_specimen() { build_frontend && CGO_ENABLED=0 go build -tags specimen -ldflags="-s -w" -o "$bin/holdfast-specimen" .; }

# The journeys need the program, a second build of it with a test-only record kind, and a browser.
stage_journeys() { build_static && stage_specimen && run_journeys --project crawls tasks --grep-invert "$daily_journeys|$layout_journey"; }
stage_areas() { build_static && run_journeys --project areas; }
stage_layout() { build_static && run_journeys --grep "$layout_journey"; }

daily_journeys='(^|[ /])(first-run|agent|offline)\.journey\.ts'
layout_journey='(^|[ /])layout\.journey\.ts'

stage_daily_work() {
  chromium_path >/dev/null || { report_not_checked "the journeys in a browser, because Chromium is not installed"; return 0; }
  build_program && run_journeys --grep "$daily_journeys"
}

# run_journeys ARGUMENT…: runs the journeys that Playwright's arguments select.
run_journeys() {
  HOLDFAST_BINARY="$bin/holdfast" HOLDFAST_SPECIMEN="$bin/holdfast-specimen" HOLDFAST_CHROMIUM="$(chromium_path)" \
    HOLDFAST_OUT="$out/journeys" TMPDIR=$(fast_temp_dir) GOGC=300 npm_script e2e -- "$@"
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

# Each release's folder has its own checks, which stay as they were written for that release. The folders are outside the repository.
stage_released() {
  local checks=() check failed=0
  mapfile -t checks < <(compgen -G "$top/../shared/released/*/check.sh")
  if [ ${#checks[@]} -eq 0 ]; then
    report_not_checked "the data of released programs is missing (../shared/released)"
    [ -z "${CI:-}" ]
    return
  fi
  build_static || return 1
  TMPDIR=$(fast_temp_dir)
  export TMPDIR
  for check in "${checks[@]}"; do
    echo "== $(basename "$(dirname "$check")")"
    run_release_check "$(dirname "$check")" || failed=1
  done
  return $failed
}
# run_release_check FOLDER: runs a release's check. The first release recorded a wrong result, which is corrected in a copy: its import
# duplicated the moved ticket, and so listed one ticket more than the site that was exported and backed up.
run_release_check() {
  local copy status
  [ "$(basename "$1")" = 00eee5a ] || { "$1/check.sh" "$bin/holdfast"; return; }
  echo "The import must list as many tickets as the restored backup, instead of the recorded number."
  copy=$(mktemp -d) && cp -R "$1/." "$copy" && chmod -R u+w "$copy" && cp "$copy/expected/restored" "$copy/expected/imported" &&
    "$copy/check.sh" "$bin/holdfast"
  status=$?
  rm -rf "$copy"
  return $status
}

# required_package_groups STAGE: prints the groups of Debian packages that a stage needs. See missing_packages in machine.sh.
required_package_groups() {
  case $1 in
    desktop | lint) echo compile window ;;
    window) echo compile window look ;;
    installed) echo compile window look install scripts ;;
    journeys | areas) echo browse servers ;;
    layout) echo browse ;;
    backend | compile) echo compile ;;
    go) echo compile servers scripts ;;
    slow) echo compile servers scripts hosts domain ;;
    scenarios | exhaustive) echo hosts servers proxies ;;
    readme | released) echo scripts ;;
    wine) echo hosts setup msi wine ;;
  esac
}

describe_stages() {
  { echo "Default stages:" && default_stages && echo "Extended stages:" && extended_stages &&
    echo "Nightly stages:" && nightly_stages && echo "Only by name:" && named_stages; } |
    sed -E 's/^(.{13}) +[0-9]+ [a-z]+ +/  \1  /'
}

list_stage_names() { stages | awk '{print $1}'; }

# marked_pids MARKER: prints the processes that have a stage's marker in their environment. A stage must leave none running.
marked_pids() { grep -lzsxF "HOLDFAST_TEST_STAGE=$1" /proc/[0-9]*/environ | grep -oE '[0-9]+'; }

# check_leftover_processes MARKER LOG: waits up to 5 seconds for a stage's processes to exit. If any remain, it logs them, kills them
# and fails.
check_leftover_processes() {
  local left
  for _ in $(seq 20); do
    left=$(marked_pids "$1")
    [ -n "$left" ] || return 0
    sleep 0.25
  done
  { echo "left running by this stage:"; ps -o pid=,args= -p "$(echo "$left" | paste -sd,)"; } >>"$2"
  kill -KILL $left 2>/dev/null
  return 1
}

running= # the process group of the current stage
mark=
lanes=() # the processes that run the compute stages
stop_all() {
  trap - EXIT INT TERM
  [ ${#lanes[@]} -eq 0 ] || kill "${lanes[@]}" 2>/dev/null
  [ -z "$running" ] || kill -KILL -- "-$running" 2>/dev/null
  [ -z "$mark" ] || kill -KILL $(marked_pids "$mark") 2>/dev/null
}
trap stop_all EXIT
trap 'stop_all; exit 130' INT TERM

# run_in_pairs NAME…: runs the stages on two workers, each of which claims the next unclaimed stage. It returns the number of failures.
run_in_pairs() {
  local taken lane failed=0
  taken=$(mktemp -d) || return $#
  for _ in 1 2; do
    (
      lanes=()
      trap stop_all EXIT
      trap 'exit 130' INT TERM
      bad=0
      for name in "$@"; do
        mkdir "$taken/$name" 2>/dev/null || continue
        run_stage "$name" >"$taken/$name/report" || bad=$((bad + 1))
        cat "$taken/$name/report"
      done
      exit $bad
    ) &
    lanes+=($!)
  done
  for lane in "${lanes[@]}"; do
    wait "$lane"
    failed=$((failed + $?))
  done
  lanes=()
  rm -rf "$taken"
  return $failed
}

# table_column NAME NUMBER: prints one column of a stage's row in the table.
table_column() { { stages; quick_stages; } | awk -v name="$1" -v at="$2" '$1 == name {print $at}'; }

# run_inside NAME: the stage itself. It leaves the processor time that it used beside its log.
run_inside() {
  local status
  # With their small heaps, the Go tools would spend a sixth of their time collecting garbage.
  [ "$(table_column "$1" 3)" = alone ] || export GOGC=300
  "stage_${1//-/_}"
  status=$?
  times >"$out/logs/$1.times"
  return $status
}

# processor_seconds NAME: the user and system time of a finished stage's processes.
processor_seconds() { awk -F'[ms ]+' '{ sum += ($1 + $3) * 60 + $2 + $4 } END { printf "%d", sum }' "$out/logs/$1.times"; }

# run_stage NAME: runs a stage in its own process group, enforces its time limit and prints the result.
run_stage() {
  local name=$1 minutes log=$out/logs/$1.log notes=$out/logs/$1.notes began=$SECONDS status
  minutes=$(table_column "$name" 2)
  rm -f "$notes"
  mark=$$-$name-$RANDOM
  HOLDFAST_TEST_STAGE=$mark HOLDFAST_TEST_NOTES=$notes NO_COLOR=1 FORCE_COLOR=0 \
    timeout --kill-after=10 "${minutes}m" "$top/build/test.sh" --inside "$name" >"$log" 2>&1 &
  running=$!
  wait "$running"
  status=$?
  kill -KILL -- "-$running" 2>/dev/null
  running=
  check_leftover_processes "$mark" "$log" || [ $status -ne 0 ] || status=1
  mark=
  if [ $status -eq 0 ]; then
    printf 'ok    %-14s %4d s, processor %4d s\n' "$name" $((SECONDS - began)) "$(processor_seconds "$name")"
    [ ! -e "$notes" ] || sed 's/^/      NOT CHECKED: /' "$notes"
    return 0
  fi
  printf 'FAIL  %-14s %4d s\n' "$name" $((SECONDS - began))
  [ $status -ne 124 ] && [ $status -ne 137 ] || echo "      The stage took more than $minutes minutes."
  # Print the failures first: when a test hangs, the end of the log shows only what it left behind.
  {
    grep -aE -A14 '^ *--- FAIL|^ *FAIL +[^ ]|^panic: |running tests:|WARNING: DATA RACE' "$log" | grep -avE '^(ok|\?) ' | head -n 60
    echo "The log ends with:"
    tail -n 8 "$log"
  } | sed -E 's/\x1b\[[0-9;]*m//g; s/^/      /' | cut -c1-300
  echo "      The whole log is ${log#"$top"/}."
  return 1
}

main() {
  local chosen=("$@") name wanted=() prepared=() first=() paired=() alone=() failed=0 began=$SECONDS
  case ${1:-} in
    --list) stages; return 0 ;;
    --help | -h) sed -n '2,7s/^# //p' "$top/build/test.sh"; describe_stages; return 0 ;;
    --inside) run_inside "$2"; return ;;
    quick)
      HOLDFAST_TEST_SINCE=$(git rev-parse --verify --quiet "${2:-HEAD}^{commit}") || die "There is no commit “${2:-HEAD}”."
      export HOLDFAST_TEST_SINCE
      mapfile -t chosen < <(quick_stages | awk '{print $1}')
      ;;
    '') mapfile -t chosen < <(default_stages | awk '{print $1}') ;;
    extended) mapfile -t chosen < <(echo interface && extended_stages | awk '{print $1}') ;;
    nightly) mapfile -t chosen < <(nightly_stages | awk '{print $1}') ;;
    *) for name in "$@"; do list_stage_names | grep -qx -- "$name" || die "There is no stage “$name”. These are: $(list_stage_names | paste -sd' ')"; done ;;
  esac
  for name in "${chosen[@]}"; do
    read -ra wanted <<<"${wanted[*]} $(required_package_groups "$name")"
    case $(table_column "$name" 3) in
      prepare) prepared+=("$name") ;;
      first) first+=("$name") ;;
      compute) paired+=("$name") ;;
      alone) alone+=("$name") ;;
    esac
  done
  require_toolchains
  has git || die "git is missing. Install it with your package manager: https://git-scm.com/downloads"
  require_packages "${wanted[@]}"
  mkdir -p "$out/logs"
  run_in_pairs "${prepared[@]}"
  failed=$?
  for name in "${first[@]}"; do run_stage "$name" || failed=$((failed + 1)); done
  run_in_pairs "${paired[@]}"
  failed=$((failed + $?))
  for name in "${alone[@]}"; do run_stage "$name" || failed=$((failed + 1)); done
  for name in "${chosen[@]}"; do [ ! -e "$out/logs/$name.notes" ] || echo "$name left something unchecked; see NOT CHECKED above"; done
  echo "took $(((SECONDS - began) / 60)) min $(((SECONDS - began) % 60)) s"
  echo "$((${#chosen[@]} - failed)) passed, $failed failed"
  [ $failed -eq 0 ]
}

main "$@"
