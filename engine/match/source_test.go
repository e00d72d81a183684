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
		if err := all.Add("all.log", "", strings.NewReader(text)); err != nil {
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

// TestSource: a log in the words of Ozone's source leads back to the versions of its report.
// A draft needs no log, and neither does a report that knows no lines of one.
func TestSource(t *testing.T) {
	for _, s := range scenarios.All() {
		if forms, err := formsFromAnchors(s.Anchors); s.Draft || err == nil && len(forms) == 0 {
			continue
		}
		lines, err := reading(t, s)(sourceLog(t, s))
		if err != nil {
			t.Errorf("%s: %v", s.ID, err)
			continue
		}
		setup, _, err := s.Preset("report")
		if err != nil {
			t.Fatal(err)
		}
		f := lines.Best(t.Context(), Setups(s), Limits{States: 60_000, Places: 250_000})
		if f.Fit == nil || len(f.Fit.SetAside) > 0 || f.Diagnosis.Answer == symptom.NoSign || versionsOf(f.Setup) != versionsOf(setup) {
			t.Errorf("%s leads to %q in %s, with the fit %+v, want %s", s.ID, f.Diagnosis.Answer, f.Setup.Words(), f.Fit, setup.Words())
		}
		for _, c := range lines.Counts() {
			if c.Unknown > 0 && lines.Choices() == nil {
				t.Errorf("%s: %s", s.ID, c.Sentence())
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

// TestSaved: a log that was saved again with another encoding, other line ends, quotes or letters is read as before,
// or it is said what is wrong.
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
	quotes := map[string]func(string) string{"plain": same, "curly": replace(" '", " ‘", "='", "=‘", "'", "’", `"`, "”"), "low": replace(" '", " ‚", "'", "‘"), "accents": replace("'", "´"), "of a web page": replace("'", "&#39;", `"`, "&quot;", ">", "&gt;"), "grave": replace("'", "`"), "gone": replace("'", "")}
	ends := map[string]func(string) string{"Unix": same, "Windows": replace("\n", "\r\n"), "old Mac": replace("\n", "\r"), "double": replace("\n", "\n\n")}
	files := map[string]func(string) string{"UTF-8": same, "UTF-16": wide, "Windows-1252": narrow}
	unchanged := []string{"as it was", "plain", "Unix", "UTF-8"}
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
						if err != nil || len(got.Notes()) > 0 {
							continue
						}
						was := want.described()
						is := got.described()
						if end == "double" { // the numbers of the lines differ
							was, is = fmt.Sprint(want.Counts()), fmt.Sprint(got.Counts())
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

// TestReleases: each release's wording of a line is read as the same line, with the values that it tells.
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
		{"2.0,2.1,2.2", "OMSnapshotCreateRequest", "Created snapshot: 'nightly' with snapshotId: '0b' under path 'v/b'", "Created snapshot 'nightly' (snapshotId='0b') under path 'v/b'"},
		{"2.0", "OmSnapshotManager", "Created checkpoint : /x/om.db-0b for snapshot nightly", "Created checkpoint: /x/om.db-0b for snapshot /v/b/nightly"},
		{"2.0,2.1,2.2", "OMSnapshotPurgeRequest", `Successfully executed snapshotPurgeRequest: {snapshotDBKeys: "/v/b/nightly"`, "Successfully executed snapshotPurgeRequest for snapshots: [/v/b/nightly (snapshotId='0b')] along with updating snapshots: {}."},
		{"2.0", "OzoneManager", "Added OM om2 to the Peer list.", "Added OM om2: OMNodeDetails{omNodeId=om2} to the Peer list."},
		{"2.0,2.1,2.2,master", "GrpcLogAppender", "om1@g->om2-GrpcLogAppender: notifyInstallSnapshot with firstAvailable=(t:2, i:9), followerNextIndex=0", "om1@g->om2-GrpcLogAppender: notifyInstallSnapshot with firstAvailable=(t:2, i:9), followerNextIndex=0  (Repeated 2 times in the last 5.1s)"},
	} {
		older, ok := forms.parseLogLine(c.logger, "INFO", c.text)
		newest, also := forms.parseLogLine(c.logger, "INFO", c.master)
		if !ok || !also || older.form != newest.form || older.releases != parseReleases(c.releases) {
			t.Errorf("%s: %q is read as %+v, and %q as %+v", c.releases, c.text, older, c.master, newest)
			continue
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
	if s, _ := forms.parseLogLine("OmSnapshotManager", "INFO", "Deleting snapshot checkpoint directory for snapshot 0b version 0 at path: /x"); forms[s.form].written != parseReleases("2.2,master") {
		t.Errorf("the line is of %b", forms[s.form].written)
	}
}
