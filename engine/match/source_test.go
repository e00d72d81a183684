package match

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"interleave/engine"
	"interleave/engine/symptom"
	"interleave/scenarios"
)

// sourceLog returns the log of a report's run, in the words of Ozone's source and with what its arguments print.
func sourceLog(t *testing.T, s *engine.Scenario) string {
	t.Helper()
	text, err := os.ReadFile("testdata/source/" + s.ID + ".log")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// reading returns what reads a text as a user gives it.
func reading(t *testing.T, s *engine.Scenario) func(text string, about ...string) (*Lines, error) {
	t.Helper()
	empty, err := Collect(s, 0)
	if err != nil {
		t.Fatal(err)
	}
	return func(text string, about ...string) (*Lines, error) {
		all := *empty
		if err := all.Add(t.Context(), "all.log", "", strings.NewReader(text)); err != nil {
			return nil, err
		}
		return Of(s, all.Logs(), 1000, about...)
	}
}

// versionsOf lists what the components of a setup run.
func versionsOf(u engine.Setup) string {
	text := ""
	for _, pick := range u.All() {
		if slices.ContainsFunc(u.Scenario().Components, func(c engine.Component) bool { return c.Key == pick.Key }) {
			text += pick.Key + "=" + pick.Choice + " "
		}
	}
	return text
}

// A log that is worded as in Ozone's source fits a run with the versions of its report. Drafts, and reports
// without known log lines, need no such log.
func TestSource(t *testing.T) {
	for _, s := range scenarios.All() {
		if forms, err := formsFromAnchors(s.Anchors); s.Draft || err == nil && len(forms) == 0 {
			continue
		}
		lines, err := reading(t, s)(sourceLog(t, s))
		if err != nil {
			t.Errorf("%s: reading its log: %v", s.ID, err)
			continue
		}
		setup, _, err := s.Preset("report")
		if err != nil {
			t.Fatal(err)
		}
		f := lines.Best(t.Context(), Setups(s), Limits{States: 60_000, Places: 250_000})
		if f.Fit == nil {
			t.Errorf("%s: no run fits its log, want one in %s", s.ID, setup.Label())
			continue
		}
		if len(f.Fit.SetAside) > 0 {
			t.Errorf("%s: the fit sets aside %+v, want every line explained", s.ID, f.Fit.SetAside)
		}
		if f.Diagnosis.Answer == symptom.NoSign {
			t.Errorf("%s: the diagnosis is %q, want a sign of the bug", s.ID, f.Diagnosis.Answer)
		}
		if versionsOf(f.Setup) != versionsOf(setup) {
			t.Errorf("%s: the log fits %s, want the versions of %s", s.ID, f.Setup.Label(), setup.Label())
		}
		for _, c := range lines.Counts() {
			if c.Unknown > 0 && lines.Choices() == nil {
				t.Errorf("%s: %d lines are unknown, want none: %s", s.ID, c.Unknown, c.Sentence())
			}
		}
	}
}

// described returns what the lines say, without the case of their letters.
func (l *Lines) described() string {
	var b strings.Builder
	for _, t := range l.tracks {
		for _, o := range t.lines {
			fmt.Fprintf(&b, "%s %d %d %d %q\n", t.component, o.entry.Line, o.first, o.form, o.values)
		}
	}
	return strings.ToLower(b.String())
}

// A log that was saved with another encoding, line ends, quotes or letter case is read like the original,
// unless an error or a note says what is wrong. UTF-16 and the line ends of other systems are always read.
func TestSaved(t *testing.T) {
	wide := func(text string) string {
		var b strings.Builder
		for _, u := range utf16.Encode([]rune("\ufeff" + text)) {
			b.Write([]byte{byte(u), byte(u >> 8)})
		}
		return b.String()
	}
	narrow := func(text string) string { // as Windows-1252 has quotes
		return strings.NewReplacer("‘", "\x91", "’", "\x92", "“", "\x93", "”", "\x94", "´", "\xb4").Replace(text)
	}
	same := func(text string) string { return text }
	replace := func(pairs ...string) func(string) string { return strings.NewReplacer(pairs...).Replace }
	letters := map[string]func(string) string{"as it was": same, "small": strings.ToLower, "capital": strings.ToUpper}
	quotes := map[string]func(string) string{
		"plain":         same,
		"curly":         replace(" '", " ‘", "='", "=‘", "'", "’", `"`, "”"),
		"low":           replace(" '", " ‚", "'", "‘"),
		"accents":       replace("'", "´"),
		"of a web page": replace("'", "&#39;", `"`, "&quot;", ">", "&gt;"),
		"grave":         replace("'", "`"),
		"gone":          replace("'", ""),
	}
	ends := map[string]func(string) string{
		"Unix":    same,
		"Windows": replace("\n", "\r\n"),
		"old Mac": replace("\n", "\r"),
		"double":  replace("\n", "\n\n"),
	}
	files := map[string]func(string) string{"UTF-8": same, "UTF-16": wide, "Windows-1252": narrow}
	unchanged := []string{"as it was", "plain", "Unix", "UTF-8"}
	lossless := []string{"Windows", "old Mac", "UTF-16"}
	for _, id := range []string{"hdds-17458", "hdds-16832"} {
		s := engine.Find(scenarios.All(), id)
		text := sourceLog(t, s)
		read := reading(t, s)
		want, err := read(text)
		if err != nil {
			t.Fatal(err)
		}
		for letter, a := range letters {
			for quote, b := range quotes {
				for end, c := range ends {
					for file, d := range files {
						changes := slices.DeleteFunc([]string{letter, quote, end, file}, func(how string) bool { return slices.Contains(unchanged, how) })
						if len(changes) > 2 {
							continue // each pair is there without the others
						}
						got, err := read(d(c(b(a(text)))))
						mustBeRead := !slices.ContainsFunc(changes, func(how string) bool { return !slices.Contains(lossless, how) })
						if err != nil {
							if mustBeRead {
								t.Errorf("%s with the changes %q is refused, want it read like the original: %v", id, changes, err)
							}
							continue
						}
						if !mustBeRead && len(got.Notes()) > 0 {
							continue
						}
						was := want.described()
						is := got.described()
						if end == "double" { // the numbers of the lines differ
							was = fmt.Sprint(want.Counts())
							is = fmt.Sprint(got.Counts())
						}
						if was != is {
							t.Errorf("%s: letters %s, quotes %s, ends %s, %s is read as\n%s\nwant\n%s", id, letter, quote, end, file, is, was)
						}
					}
				}
			}
		}
	}
}

// An older release's wording of a log line is read as the same line as master's, with the values that it
// contains.
func TestReleases(t *testing.T) {
	forms, err := formsFromAnchors(engine.Find(scenarios.All(), "hdds-17458").Anchors)
	if err != nil {
		t.Fatal(err)
	}
	more, err := formsFromAnchors(engine.Find(scenarios.All(), "hdds-16832").Anchors)
	if err != nil {
		t.Fatal(err)
	}
	forms = append(forms, more...)
	for _, c := range []struct{ releases, logger, text, master string }{
		{
			releases: "2.0,2.1,2.2",
			logger:   "OMSnapshotCreateRequest",
			text:     "Created snapshot: 'nightly' with snapshotId: '0b' under path 'v/b'",
			master:   "Created snapshot 'nightly' (snapshotId='0b') under path 'v/b'",
		},
		{
			releases: "2.0",
			logger:   "OmSnapshotManager",
			text:     "Created checkpoint : /x/om.db-0b for snapshot nightly",
			master:   "Created checkpoint: /x/om.db-0b for snapshot /v/b/nightly",
		},
		{
			releases: "2.0,2.1,2.2",
			logger:   "OMSnapshotPurgeRequest",
			text:     `Successfully executed snapshotPurgeRequest: {snapshotDBKeys: "/v/b/nightly"`,
			master:   "Successfully executed snapshotPurgeRequest for snapshots: [/v/b/nightly (snapshotId='0b')] along with updating snapshots: {}.",
		},
		{
			releases: "2.0",
			logger:   "OzoneManager",
			text:     "Added OM om2 to the Peer list.",
			master:   "Added OM om2: OMNodeDetails{omNodeId=om2} to the Peer list.",
		},
		{
			releases: "2.0,2.1,2.2,master",
			logger:   "GrpcLogAppender",
			text:     "om1@g->om2-GrpcLogAppender: notifyInstallSnapshot with firstAvailable=(t:2, i:9), followerNextIndex=0",
			master:   "om1@g->om2-GrpcLogAppender: notifyInstallSnapshot with firstAvailable=(t:2, i:9), followerNextIndex=0  (Repeated 2 times in the last 5.1s)",
		},
	} {
		older, ok := forms.parseLogLine(c.logger, "INFO", c.text)
		newest, also := forms.parseLogLine(c.logger, "INFO", c.master)
		if !ok {
			t.Errorf("%s: %q is not recognized", c.releases, c.text)
			continue
		}
		if !also {
			t.Errorf("master: %q is not recognized", c.master)
			continue
		}
		if older.form != newest.form {
			t.Errorf("%q has the form %d, want the form %d of %q", c.text, older.form, newest.form, c.master)
			continue
		}
		if want := parseReleases(c.releases); older.releases != want {
			t.Errorf("%q belongs to the releases %b, want %b (%s)", c.text, older.releases, want, c.releases)
		}
		for i, v := range older.values {
			if v != "" && v != newest.values[i] {
				t.Errorf("%q has the values %q, want some of %q", c.text, older.values, newest.values)
			}
		}
		if slices.Max(older.values) == "" {
			t.Errorf("%q has no value", c.text)
		}
	}
	const deleting = "Deleting snapshot checkpoint directory for snapshot 0b version 0 at path: /x"
	s, _ := forms.parseLogLine("OmSnapshotManager", "INFO", deleting)
	want := parseReleases("2.2,master")
	if got := forms[s.form].written; got != want {
		t.Errorf("%q is written by the releases %b, want %b (2.2 and master)", deleting, got, want)
	}
}
