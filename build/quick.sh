# shellcheck shell=bash
# The stages of ./build/test.sh quick. They check only what differs from the commit in HOLDFAST_TEST_SINCE, and what depends on it.
# They leave out the scenarios, the journeys and all extended checks, so a full run must still follow before a merge.

quick_stages() {
  cat <<'TABLE'
quick-shape     3 compute  formatting, imports, line widths and translations
quick-frontend  6 compute  the frontend's types, Oxlint and Oxfmt
quick-go       10 alone    the affected Go tests
quick-vitest    6 alone    the affected unit tests of the frontend
TABLE
}

# changed_files: prints the committed, uncommitted and new files that differ, with both names of a moved file.
changed_files() { git diff --name-only --no-renames "$HOLDFAST_TEST_SINCE" && git ls-files --others --exclude-standard; }

# changed_frontend PATTERN: prints the changed files in frontend/ that match and still exist, relative to that folder.
changed_frontend() {
  local file
  changed_files | sed -n 's|^frontend/||p' | grep -E "$1" | while read -r file; do [ ! -e "frontend/$file" ] || echo "$file"; done
}

# changed_locales PATTERN: prints the changed translation files that match and still exist, relative to frontend/.
changed_locales() {
  local file
  changed_files | grep '^build/locales/' | grep -E "$1" | while read -r file; do [ ! -e "$file" ] || echo "../$file"; done
}

stage_quick_shape() {
  stage_format && stage_shape || return 1
  changed_files | grep '^build/' >/dev/null || return 0
  go -C build/tools test ./...
}

stage_quick_frontend() {
  changed_files | grep -E '^(frontend|build/locales)/' >/dev/null || return 0
  stage_types && stage_frontend_lint
}

stage_quick_go() {
  local packages
  packages=$(changed_files | testplan affected) || return 1
  [ -n "$packages" ] || return 0
  # The tests of sync/ wait longest. If they came last, as in alphabetical order, the processors would be idle at the end.
  packages=$(grep '^./sync/' <<<"$packages"; grep -v '^./sync/' <<<"$packages")
  # Many tests mostly wait, so four run at once.
  go_test -p 4 -parallel 4 $packages
}

stage_quick_vitest() {
  local files
  mapfile -t files < <(changed_frontend '^(src|test)/'; changed_locales '/(interface/|terms/|[^/]*terms\.json|language\.json)')
  [ ${#files[@]} -gt 0 ] || return 0
  install_frontend_modules && cd frontend && npm exec --no -- vitest related --run --passWithNoTests "${files[@]}"
}
