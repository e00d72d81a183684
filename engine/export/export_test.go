package export_test

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/export"
	"interleave/scenarios"
)

// The browser tests check the Mermaid export with Mermaid itself.

const made = "2026-12-17T07:30:00+01:00"

// shared are the scenarios, made once.
var shared = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// at is the address of a query of a scenario.
func at(t testing.TB, id, query string) address.Address {
	t.Helper()
	a, err := address.Parse(shared(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func file(t testing.TB, format string, a address.Address) export.File {
	t.Helper()
	f, err := export.Find(format)
	if err != nil {
		t.Fatal(err)
	}
	return write(t, f, export.Source{At: a, Base: "https://viz.example.org/class", Made: made})
}

func write(t testing.TB, f export.Format, source export.Source) export.File {
	t.Helper()
	var content strings.Builder
	name, err := f.Write(t.Context(), &content, source)
	if err != nil {
		t.Fatal(err)
	}
	return export.File{Name: name, Content: content.String()}
}

// eachReport tests the preset "report" of every scenario, with its replay.
func eachReport(t *testing.T, test func(*testing.T, address.Address, engine.Trace)) {
	for _, s := range shared() {
		t.Run(s.ID, func(t *testing.T) {
			a := at(t, s.ID, "p=report")
			test(t, a, engine.Replay(a.Setup.Machine(), a.Schedule).Finalized())
		})
	}
}

// TestITF holds a trace to the structure of Apalache's ADR 15, and its states to the views.
func TestITF(t *testing.T) {
	eachReport(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		var itf struct {
			Meta   map[string]any   `json:"#meta"`
			Vars   []string         `json:"vars"`
			States []map[string]any `json:"states"`
		}
		if err := json.Unmarshal([]byte(file(t, "itf", a).Content), &itf); err != nil {
			t.Fatal(err)
		}
		if itf.Meta["format"] != "ITF" || len(itf.Vars) == 0 || len(itf.States) != len(trace.Steps) {
			t.Fatalf("the file has the meta %v, the variables %v and %d states, want the format ITF, some variables and %d states",
				itf.Meta, itf.Vars, len(itf.States), len(trace.Steps))
		}
		for n, s := range itf.States {
			meta, _ := s["#meta"].(map[string]any)
			if meta["index"] != float64(n) || len(s) != len(itf.Vars)+1 {
				t.Fatalf("state %d has the meta %v and %d members, want its index and %d members", n, meta, len(s), len(itf.Vars)+1)
			}
			if n > 0 && meta["event"] != trace.Event(n).Code {
				t.Errorf("state %d is after %v, not %s", n, meta["event"], trace.Event(n).Code)
			}
			cells := map[string]string{}
			for _, v := range itf.Vars {
				for _, pair := range s[v].(map[string]any)["#map"].([]any) {
					p := pair.([]any)
					cells[v+"/"+p[0].(string)] = p[1].(string)
				}
			}
			values := trace.View(n).Values()
			for _, v := range values {
				if cells[v.Key] != v.Value {
					t.Fatalf("state %d has %s = %q, want %q as in the view", n, v.Key, cells[v.Key], v.Value)
				}
			}
			if len(cells) != len(values) {
				t.Errorf("state %d has %d cells, want %d as in the view", n, len(cells), len(values))
			}
		}
	})
}

// The SVG diagram is well-formed XML, numbers every step, and has the link to the run.
func TestPicture(t *testing.T) {
	eachReport(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		source := file(t, "svg", a).Content
		var numbers int
		for d := xml.NewDecoder(strings.NewReader(source)); ; {
			token, err := d.Token()
			if errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			e, ok := token.(xml.StartElement)
			if !ok || e.Name.Local != "text" {
				continue
			}
			if class := e.Attr[0].Value; strings.HasPrefix(class, "n") && class != "name" {
				numbers++
			}
		}
		if numbers != trace.Len() {
			t.Errorf("the diagram numbers %d steps, want %d", numbers, trace.Len())
		}
		if link := "https://viz.example.org/class/s/" + a.Scenario.ID; !strings.Contains(source, link) {
			t.Errorf("the diagram lacks the link %s", link)
		}
	})
}

// A button leaves out the number of the entry that it sends, but the diagram has room for it.
func TestPictureNamesTheSentEntry(t *testing.T) {
	source := file(t, "svg", at(t, "hdds-17579", "p=report")).Content
	words := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(source, " ")), " ")
	for _, label := range []string{"send 2 to om2", "apply startup"} {
		if !strings.Contains(words, label) {
			t.Errorf("the diagram lacks the label %q", label)
		}
	}
}

// Text and JSON exports say which run they hold and when they were made. The text also has the run's
// link, and its file is named after the run.
func TestSaysWhatItIs(t *testing.T) {
	a := at(t, "hdds-17458", "p=report&k=15")
	trace := engine.Replay(a.Setup.Machine(), a.Schedule)
	f := file(t, "text", a)
	last := trace.View(trace.Len()).Digest()
	link := "https://viz.example.org/class" + a.Stamped(trace.View(15).Digest()).String()
	for _, line := range []string{
		"HDDS-17458: A deleted bucket comes back", "scenario: hdds-17458", "setup: shipped", "link: " + link, "digest: " + last, "made: " + made,
		"15  a2  om2 applies entry 4: DeleteBucket b", "  answer/4                     OK              CONTAINS_SNAPSHOT",
	} {
		if !strings.Contains("\n"+f.Content, "\n"+line+"\n") {
			t.Errorf("no line %q in\n%s", line, f.Content)
		}
	}
	if want := "hdds-17458-report-" + last + ".txt"; f.Name != want {
		t.Errorf("the file is called %s, want %s", f.Name, want)
	}
	j := file(t, "json", at(t, "hdds-17458", "e=a1.f1&w=patched"))
	var head struct {
		Scenario, Digest, Made string
		Revision               int
		Setup, Beside          map[string]string
		Schedule               []string
	}
	if err := json.Unmarshal([]byte(j.Content), &head); err != nil {
		t.Fatal(err)
	}
	if head.Scenario != "hdds-17458" {
		t.Errorf("%s has the scenario %q, want hdds-17458", j.Name, head.Scenario)
	}
	if head.Revision != a.Scenario.Revision {
		t.Errorf("%s has the revision %d, want %d", j.Name, head.Revision, a.Scenario.Revision)
	}
	if head.Made != made {
		t.Errorf("%s was made %q, want %q", j.Name, head.Made, made)
	}
	if got := head.Setup["om1"]; got != "shipped" {
		t.Errorf("%s has om1 = %q in its setup, want shipped", j.Name, got)
	}
	if got := head.Beside["om1"]; got != "wait" {
		t.Errorf("%s has om1 = %q in its second setup, want wait", j.Name, got)
	}
	if want := []string{"a1", "f1"}; !slices.Equal(head.Schedule, want) {
		t.Errorf("%s has the schedule %q, want %q", j.Name, head.Schedule, want)
	}
}

// If a run is too long for Mermaid, the diagram stays within Mermaid's limit and says how many steps it
// leaves out.
func TestMermaidIsDrawn(t *testing.T) {
	diagram := file(t, "mermaid", at(t, "hdds-17458", "e="+strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 500), "."))).Content
	if len(diagram) > 50_000 {
		t.Errorf("the diagram has %d bytes, want at most 50000", len(diagram))
	}
	if note := regexp.MustCompile(`: the \d+ steps from here on are left out`); !note.MatchString(diagram) {
		t.Errorf("the diagram ends with %q, want a note that matches %q", diagram[max(0, len(diagram)-200):], note)
	}
}

// The offline page of two runs of 200 steps is small enough to send by mail.
func TestOfflineIsSmall(t *testing.T) { testOfflineIsSmall(t, shared()[:1]) }

func testOfflineIsSmall(t *testing.T, cases []*engine.Scenario) {
	for _, s := range cases {
		a := at(t, s.ID, "p=report&w=patched")
		m := a.Setup.Machine()
		trace := engine.Replay(m, a.Schedule)
		for now := trace.Steps[trace.Len()].State; len(a.Schedule) < 200; {
			n := len(a.Schedule)
			can := []int{}
			for _, c := range m.Choices(now) {
				if event, _ := m.Find(c.Event.Code); c.Reason == "" {
					can = append(can, event)
				}
			}
			next := n % len(m.Events()) // an event that cannot happen is a step all the same
			if len(can) > 0 {
				next = can[n%len(can)]
			}
			now, _, _ = m.Step(now, next)
			a.Schedule = append(a.Schedule, m.Events()[next].Event)
		}
		a = a.AtStep(200)
		page := file(t, "html", a).Content
		if len(page) > 750_000 {
			t.Errorf("%s: the page of two runs of 200 steps has %d bytes, want at most 750,000", s.ID, len(page))
		}
		t.Logf("%s: %d bytes", s.ID, len(page))
		if !strings.Contains(page, "img-src data:") {
			t.Errorf("%s: the page's policy lacks img-src data:, which the signs of faults need", s.ID)
		}
		withoutDataURLs := strings.NewReplacer(`url("data:`, "", "url(data:", "").Replace(page)
		for _, elsewhere := range []string{"<link", "<img", "src=", "url(", "@import", "fetch("} {
			if strings.Contains(withoutDataURLs, elsewhere) {
				t.Errorf("%s: the page contains %q, want nothing that loads another file", s.ID, elsewhere)
			}
		}
	}
}

// Exports name components by their titles, even if their keys are different.
func TestTitles(t *testing.T) {
	a := at(t, "hdds-16832", "p=minimal")
	for format, want := range map[string]string{
		"mermaid": "participant p_b as om2\n",
		"shiviz":  "\nom2 {\"om1\":4,\"om2\":3} step 4 gets appendEntries from om1\n",
		"repro":   "release LeaderStateImpl.updateCommit on om1\n",
	} {
		if got := file(t, format, a).Content; !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", format, want, got)
		}
	}
}

func TestFilesSayThatTheFailureLiesInTheTail(t *testing.T) {
	for query, want := range map[string]bool{"e=a2.a2.a2": true, "p=report": false, "e=a1": false} {
		for _, format := range []string{"text", "jira", "markdown", "svg"} {
			if got := strings.Contains(file(t, format, at(t, "hdds-17458", query)).Content, "after the last step here"); got != want {
				t.Errorf("%s as %s points to the tail: %v, want %v", query, format, got, want)
			}
		}
	}
}
