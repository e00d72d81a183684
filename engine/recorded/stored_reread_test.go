package recorded_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
)

// linkNotices returns what the page of a link says about the age of that link.
func linkNotices(t *testing.T, s *engine.Scenario, query string) []string {
	t.Helper()
	at, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, query)
	if err != nil {
		t.Fatal(err)
	}
	return at.Staleness(engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step))
}

func TestMisreadFileIsReadAnewUnderItsStoredID(t *testing.T) {
	type files = []recorded.File
	markedAs := func(marker string, all files) string {
		return recorded.Hash(append(slices.Clone(all), recorded.File{Content: []byte("read as " + marker)}))
	}
	protobuf := inParts(`"ts": {"seconds": %d, "nanos": %d}`, time.Nanosecond)
	merged := raceLogs(inSeconds, inMillis)
	inOrder := files{{Content: []byte(`{"ts": {"seconds": 1772618400, "nanos": 900}, "node": "a", "event": "x"}` + "\n" +
		`{"ts": {"seconds": 1772618401, "nanos": 0}, "node": "b", "event": "y"}`)}}
	for _, c := range []struct {
		name   string
		files  files
		marker string // that was hashed with the files
	}{
		{name: "two runs of TLC", files: files{file(t, "misread/two-runs.txt")}},
		{name: "two runs of Quint", files: files{file(t, "misread/two-quint-runs.txt")}},
		{name: "refused steps", files: files{file(t, "misread/refused-steps.dot")}},
		{name: "units of time", files: merged, marker: "merged logs"},
		{name: "parts of a time", files: raceLogs(protobuf, protobuf), marker: "merged logs"},
		{name: "a log that was sorted by mistake", files: inOrder, marker: "sorted lines"},
		{name: "a log that was not sorted", files: files{file(t, "misread/joined.ndjson")}},
		{name: "nodes in a prefix", files: files{{Content: []byte(election("n#-1 | ", ""))}}},
		{name: "nodes with one pid", files: files{{Content: []byte(election("", `"pid": 1, "hostname": "n#", `))}}},
		{name: "threads", files: files{file(t, "misread/two-threads.ndjson")}},
		{name: "nodes behind a German date", files: files{file(t, "prefixes/journal-german.log")}},
		{name: "two prefixes", files: files{file(t, "prefixes/two-prefixes.log")}, marker: ", regrouped"},
		{name: "a service called in", files: files{file(t, "prefixes/compose-names.log")}},
		{name: "a restart", files: files{file(t, "prefixes/journal-restart.log")}, marker: ", regrouped"},
		{name: "a word after the level", files: files{{Content: []byte(election("INFO [n#] ", ""))}}, marker: ", regrouped"},
		{name: "lines with the whole state", files: files{{Content: []byte(lockLog)}}},
		{name: "a broadcast", files: files{{Content: []byte(paxos)}}},
		{name: "a state of constants", files: files{file(t, "misread/state-of-constants.tla")}},
	} {
		t.Run(c.name, func(t *testing.T) {
			hash := recorded.Hash(c.files)
			if c.marker != "" {
				hash = markedAs(c.marker, c.files)
			}
			var earlier []string
			fresh, err := recorded.OpenWith(t.Context(), c.files, recorded.Options{NoteEarlierHash: func(h string) { earlier = append(earlier, h) }})
			if err != nil {
				t.Fatal(err)
			}
			if !slices.Contains(earlier, hash) {
				t.Errorf("the earlier hashes are %q, want %s among them", earlier, hash)
			}
			stored, err := recorded.OpenStored(t.Context(), hash, c.files)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(outlineRuns(t, fresh), outlineRuns(t, stored)); diff != "" {
				t.Errorf("the stored runs differ (-new +stored):\n%s", diff)
			}
			if got, want := actionsOf(stored), actionsOf(fresh); got != want {
				t.Errorf("the stored steps are %s, want %s", got, want)
			}
			digest := replayed(stored).View(0).Digest()
			for query, warns := range map[string]bool{"k=0": true, "v=hide3-hostname.on&k=0": true, "m=1&d=0000&k=0": true, "m=1&d=" + digest + "&k=0": false} {
				if got := linkNotices(t, stored, query); strings.Contains(strings.Join(got, " "), "reading of this file") != warns {
					t.Errorf("the old link with %s gets %q, want a notice: %t", query, got, warns)
				}
			}
			if got := linkNotices(t, fresh, "k=0"); got != nil {
				t.Errorf("a new link gets %q, want no notice", got)
			}
		})
	}
}
