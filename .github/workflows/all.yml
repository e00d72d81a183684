# This runs every part of ./check, including those that ci.yml leaves out. A release needs it to pass.
name: All checks

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency: all

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    # ./check installs Debian's browsers and fonts, for which the layout tests are written.
    container:
      image: golang:1.26-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The container runs as root, and git and Firefox refuse folders of another user.
      - run: chown -R root . "$HOME"
      - run: bash .ci/run all
