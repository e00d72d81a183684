# CONTRIBUTING.md has the steps of a release.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          check-latest: true
          cache: false
      - run: ./release
      # A GitHub release has no folders, so they become an archive and the checksums are taken again.
      - name: Add the saved pages
        working-directory: dist
        run: |
          for run in 17458:report 17579:report 16832:report 16804:lesson 16810:report; do
            ticket=hdds-${run%:*}
            ./viz-linux-amd64 export "/s/$ticket?k=0&p=${run#*:}" --format html >"$ticket.html"
          done
          tar -czf man-and-completion.tar.gz man completion
          rm -r man completion data SHA256SUMS
          sha256sum -- * >SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist

  # Only this job may write, and it runs none of the repository's code.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: dist
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes "CHANGELOG.md says what is new." ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
