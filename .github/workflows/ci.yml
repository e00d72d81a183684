# This checks each change. all.yml adds the parts that only deepen a check.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    # The browser tests take the longest, so they have a machine of their own.
    strategy:
      fail-fast: false
      matrix:
        parts: [browser, others]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # ./check installs Debian's browsers and fonts, for which the layout tests are written.
    container:
      image: golang:1.26-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: go
        run: |
          for name in GOVERSION GOCACHE GOMODCACHE; do
            echo "$name=$(go env "$name")"
          done >>"$GITHUB_OUTPUT"
      # The key has no commit, because a cache that is saved after each run only grows. Each job has
      # its own cache, because it compiles with other flags.
      - uses: actions/cache@v5
        with:
          path: |
            ${{ steps.go.outputs.GOCACHE }}
            ${{ steps.go.outputs.GOMODCACHE }}
          key: ${{ matrix.parts }}-${{ steps.go.outputs.GOVERSION }}-${{ hashFiles('go.sum', 'tools.sum', 'check', '.ci/run') }}
      # The container runs as root, and git and Firefox refuse folders of another user.
      - run: chown -R root . "$HOME"
      - run: bash .ci/run ${{ matrix.parts }}

  test:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          check-latest: true
      - run: go test ./...
