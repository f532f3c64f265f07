name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    name: Linux
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/go.sum"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: frontend/package-lock.json
      - run: ./build/test.sh
      - if: github.event_name == 'schedule'
        run: ./build/test.sh nightly
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: build/out

  other-systems:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Windows, runner: windows-latest }
          - { name: macOS, runner: macos-latest }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    env:
      CGO_ENABLED: "0"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: frontend/package-lock.json
      - name: Build the frontend
        id: frontend
        working-directory: frontend
        run: npm ci && npm run build
      - name: Run the Go tests
        run: go test -timeout 60m ./...
        env:
          HOLDFAST_KEYRING: "off"
      - name: Test the platform
        if: ${{ !cancelled() && steps.frontend.outcome == 'success' }}
        run: go run . doctor --self-test
