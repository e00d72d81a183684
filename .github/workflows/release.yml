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
      # Go ignores any other tag, and the program would call itself v0.0.0.
      - name: Check the tag
        run: |
          number='(0|[1-9][0-9]*)'
          if [[ ! $GITHUB_REF_NAME =~ ^v[01]\.$number\.$number(-[0-9A-Za-z.-]+)?$ ]]; then
            echo "::error::Go takes no version from the tag $GITHUB_REF_NAME: use three numbers, as in v0.12.0"
            exit 1
          fi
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
      - uses: actions/upload-artifact@v6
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
      - uses: actions/download-artifact@v7
        with:
          name: dist
      # A release that was made on GitHub's website exists already, and keeps its text.
      - name: Publish
        run: |
          if text=$(gh release view "$GITHUB_REF_NAME" --json body --jq .body); then
            gh release upload "$GITHUB_REF_NAME" --clobber ./*
            [[ $text == *'chmod +x'* ]] || gh release edit "$GITHUB_REF_NAME" --notes "$text"$'\n\n'"$NOTES"
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes "$NOTES" ./*
          fi
        env:
          NOTES: |
            CHANGELOG.md says what is new.

            Download the one `viz-…` program for your system, and compare it with `SHA256SUMS`. The programs are not signed.

            - **Linux and macOS:** make it executable, as in `chmod +x viz-darwin-arm64`.
            - **macOS** also quarantines a download. Release it with `xattr -d com.apple.quarantine viz-darwin-arm64`.
            - **Windows** may warn of an unknown publisher. Choose **More info**, and then **Run anyway**.
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
