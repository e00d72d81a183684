// Package compat tests that programs, data and links of earlier releases keep working.
// It needs neither a browser nor the git history.
//
// Each release has a folder in testdata, named after its commit:
//
//	api.json.gz        the exported Go API, for apidiff
//	api-accepted.txt   changes that apidiff reports and that break no promise, with reasons
//	data/              a data folder; stored.jsonl lists its contents
//	links.jsonl        links, and what each one showed
//	runs/              saved runs; runs.jsonl lists their setups and events
//	rules.jsonl        the rules of each declared setup, in their order
//	flags.txt          commands and flags
//	commands.jsonl     command lines, with exit codes and JSON keys
//
// The tests of cmd/viz/cli read the last two. The program of the release produced all
// results. Where a wrong one was corrected later, its record has a field "why". A class
// expires, so its end was moved far ahead with the store package of the release.
//
// To record the API of a release, give the absolute path of a clean checkout of it:
//
//	go test ./e2e/compat -run '^TestAPI$' -record CHECKOUT
//
// The tests find the new folder by themselves, and fail until it has the other files too.
package compat
