//go:build long

package cli

import (
	"fmt"
	"log/slog"
	"net/http/httptest"
	"net/url"
	"reflect"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/clitest"
	"interleave/scenarios"
	"interleave/web"
)

// TestLinkRoundTrip checks that the printed link, and the preset's events written out, lead to the
// same steps as every preset.
func TestLinkRoundTrip(t *testing.T) {
	for _, p := range list17458(t).Presets {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			r := runViz("step", "--json", p.Link)
			if r.code == exitUsage || r.stderr != "" {
				t.Fatalf("step %s ends with %d and says %q, want no usage error and no warning", p.Link, r.code, r.stderr)
			}
			var first stepOutput
			decodeJSONLine(t, r.stdout, &first)
			written := []string{"hdds-17458", strings.Join(p.Schedule, ".")}
			for key, choice := range p.Setup {
				written = append(written, "--set", key+"="+choice)
			}
			long := runStepJSON(t, r.code, written...)
			for link, again := range map[string]stepOutput{
				first.Link: runStepJSON(t, r.code, first.Link),
				"written":  long,
				long.Link:  runStepJSON(t, r.code, long.Link),
			} {
				if again.Link != link && link != "written" {
					t.Errorf("%s is printed as %s, want it unchanged", link, again.Link)
				}
				again.Link = first.Link
				if link != first.Link {
					again.Verdict = first.Verdict // the box of a preset gives an ending, and that of typed events an outlook
				}
				if !reflect.DeepEqual(first, again) {
					t.Errorf("%s leads to\n%+v, not\n%+v", link, again, first)
				}
			}
		})
	}
}

func TestLinkSpellings(t *testing.T) {
	want := mustRun(t, exitOK, "step", "--json", "hdds-17458", "--set", "om1=wait", "a1.s1.f1")
	for _, link := range []string{
		"/s/hdds-17458?v=om1.wait&e=a1.s1.f1",
		"s/hdds-17458?v=om1.wait&e=a1.s1.f1",
		"http://127.0.0.1:8080/s/hdds-17458?v=om1.wait&e=a1.s1.f1",
		"https://example.org/class/viz/s/hdds-17458/?e=a1.s1.f1&v=om1.wait",
		"https://example.org/s/hdds/s/hdds-17458?e=a1.s1.f1&v=om1.wait",
		"localhost:8080/s/hdds-17458?v=om1.wait&e=apply:om1.swap:om1.flush:om1",
		"/s/hdds-17458?v=om1.wait&e=apply%3Aom1%2Cswap%3Aom1+f1",
		"/s/hdds%2D17458?v=om1.wait&e=a1.s1.f1&k=3#board",
		" /s/hdds-17458?v=om1.wait&e=a1.s1.f1&k=3\n",
	} {
		if got := mustRun(t, exitOK, "step", "--json", link); got != want {
			t.Errorf("%s leads to\n%s, not\n%s", link, got, want)
		}
	}
}

func TestLinkBeforeItsEnd(t *testing.T) {
	const link = "/s/hdds-17458?e=" + reportEvents + "&k=12"
	s := runStepJSON(t, exitOK, link) // the violation lies ahead
	if got := strings.Join(s.Ahead, "."); len(s.Steps) != 12 || got != "a2.a2.a2" {
		t.Errorf("the run has %d steps and %q ahead, want 12 and a2.a2.a2", len(s.Steps), got)
	}
	if want := stampLink("/s/hdds-17458?e="+reportEvents+"&k=12", s.Digest); s.Link != want {
		t.Errorf("the link is %s, not %s", s.Link, want)
	}
	for _, c := range []struct{ events, steps, ahead, text string }{
		{"", reportEvents[:12*3-1], "a2.a2.a2", "3 events lie ahead: a2.a2.a2\n"},
		{"a2", reportEvents[:13*3-1], "a2.a2", "2 events lie ahead: a2.a2\n"}, // it comes next anyway
		{"a2 a2", reportEvents[:14*3-1], "a2", "1 event lies ahead: a2\n"},
		{"a2 s2", reportEvents[:13*3-1] + ".s2", "", ""},
		{"s1", reportEvents[:12*3-1] + ".s1", "", ""},
	} {
		args := append([]string{link}, strings.Fields(c.events)...)
		if s := runStepJSON(t, exitOK, args...); stepCodes(s) != c.steps || strings.Join(s.Ahead, ".") != c.ahead {
			t.Errorf("then %q: the steps are %q with %v ahead, want %q with %q ahead", c.events, stepCodes(s), s.Ahead, c.steps, c.ahead)
		}
		out := mustRun(t, exitOK, append([]string{"step"}, args...)...)
		if c.text == "" && strings.Contains(out, " ahead") || !strings.Contains(out, c.text) {
			t.Errorf("then %q: the text lacks %q:\n%s", c.events, c.text, out)
		}
	}
	runStepJSON(t, exitViolated, link, "a2.a2.a2")
}

// TestChoicesOverride checks that --setup and --set override the setup of a link or preset, and
// keep its events.
func TestChoicesOverride(t *testing.T) {
	for _, c := range []struct{ args, v string }{
		{"", "v=om1.wait.reader.on&"},
		{"--set om1=shipped", "v=reader.on&"},
		{"--set om2=wait,pause=on --set guard=on", "v=om1.wait.om2.wait.guard.on.pause.on.reader.on&"},
		{"--setup patched", "v=om1.wait.om2.wait.reader.on&"},
		{"--setup patched --set om2=wait-one", "v=om1.wait.om2.wait-one.reader.on&"},
		{"--setup oms=3", "v=oms.3.reader.on&"},
		{"--setup oms=3 --set om*=wait", "v=om1.wait.om2.wait.om3.wait.oms.3.reader.on&"},
		{"--setup shipped", "v=reader.on&"},
		{"--setup reader=off", ""},
	} {
		args := append([]string{"/s/hdds-17458?v=om1.wait.reader.on&e=a1.a2"}, strings.Fields(c.args)...)
		s := runStepJSON(t, exitOK, args...)
		if want := stampLink("/s/hdds-17458?"+c.v+"e=a1.a2", s.Digest); s.Link != want {
			t.Errorf("%s: the link is %s, not %s", c.args, s.Link, want)
		}
	}
	s := runStepJSON(t, exitViolated, "hdds-17458", "-p", "as-run", "--set", "pause=off")
	if s.Setup["pause"] != "off" {
		t.Errorf("as-run with pause=off: pause is %q, want \"off\"", s.Setup["pause"])
	}
	if s.Steps[0].Happened {
		t.Errorf("as-run with pause=off: step 1 (%s) happened, want it infeasible", s.Steps[0].Event)
	}
	if len(s.Steps) != 29 {
		t.Errorf("as-run with pause=off: the number of steps is %v, want 29", len(s.Steps))
	}
	if *s.Name != "shipped" {
		t.Errorf("as-run with pause=off: the setup is called %q, want \"shipped\"", *s.Name)
	}
}

// TestStaleLink checks that a link's revision and digest are compared before flags and further
// events apply.
func TestStaleLink(t *testing.T) {
	const link = "/s/hdds-17458?e=a1.s1&k=1"
	now := runStepJSON(t, exitOK, link).Digest
	revision := fmt.Sprintf("viz: This link is from revision 99 of the model. You see the same run in revision %d.\n", scenarios.All()[0].Revision)
	digest := "viz: This link was made for another state (0000). The same run now leads to this one (" + now + ").\n"
	plain := map[string]string{}
	for _, more := range []string{"--json", "--json --set om1=wait", "--json a2 a2"} {
		plain[more] = runViz(append([]string{"step", link}, strings.Fields(more)...)...).stdout
	}
	for stamp, warning := range map[string]string{
		fmt.Sprintf("&m=%d.11&d=%s", scenarios.All()[0].Revision, now): "",
		"&m=99":        "viz: Part of this link is missing. You may see another state.\n" + revision,
		"&d=0000":      digest,
		"&m=99&d=0000": revision + digest,
	} {
		for more, want := range plain {
			args := append([]string{"step", link + stamp}, strings.Fields(more)...)
			r := runViz(args...)
			if r.code != exitOK || r.stderr != warning {
				t.Errorf("viz %q ended with %d and said %q, not %q", args, r.code, r.stderr, warning)
			}
			if r.stdout != want {
				t.Errorf("viz %q printed\n%s, not\n%s", args, r.stdout, want)
			}
		}
	}
	if r := runViz("step", "/s/hdds-17458?p=report&d=0000"); r.code != exitViolated || !isLine(r.stderr) {
		t.Errorf("a stale link to a violation ends with %d and says %q, want %d and one line", r.code, r.stderr, exitViolated)
	}
	if r := runViz("step", "/s/hdds-17458?p=report&m=99", "zz"); r.code != exitUsage || !isLine(r.stderr) {
		t.Errorf("a stale link with an unknown event ends with %d and says %q, want %d and one line", r.code, r.stderr, exitUsage)
	}
}

func TestLinkErrors(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"step /s/hdds-17458 -p report":                        "-p does not go with a link",
		"step /s/hdds-17458?e=a1.zz.a2":                       `has no event "zz"`,
		"step https://example.org/x?e=a1":                     "there is no link in",
		"step /s/nope?e=a1":                                   `there is no report "nope"`,
		"step traces/MC.out":                                  "there is no file",
		"check MC.out":                                        "there is no file",
		"step /s/hdds%zz":                                     "there is no link in",
		"step /s/hdds-17458?e=a1&k=2":                         "in the link, k is the number of a step, from 0 to 1",
		"step /s/hdds-17458?p=nope":                           `in the link, this report has no run called "nope"`,
		"step /s/hdds-17458?v=om1":                            "in the link, in v each key needs a choice",
		"step /s/hdds-17458?e=" + strings.Repeat("a1.", 4001): "in the link, this link has 12018 characters",
	})
}

// TestPastedLinks checks that quotes, wrappers and tracking parameters are removed with a warning,
// and that links to other pages lead to their state.
func TestPastedLinks(t *testing.T) {
	want := mustRun(t, exitOK, "step", "--json", "hdds-17458", "--set", "om1=wait", "a1.s1.f1")
	const link = "http://127.0.0.1:8080/s/hdds-17458?v=om1.wait&e=a1.s1.f1"
	for given, warning := range map[string]string{
		"<" + link + ">.": "viz: Removed from the link: quotes, brackets or punctuation around it.\n",
		strings.Replace(link, "om1.wait", "om1.wa\n  it", 1): "viz: Removed from the link: line breaks and spaces inside it.\n",
		strings.Replace(link, "&", "&amp;", 1):               "viz: Removed from the link: the encoding of & and ?.\n",
		"https://f.example.org/?u=" + url.QueryEscape(link):  "viz: Removed from the link: another link around it.\n",
		"viz step hdds-17458 --set om1=wait a1.s1.f1":        "",
		link + "&fbclid=x":                                       "viz: Ignored, because other programs add this to links: \"fbclid\".\n",
		"/s/HDDS-17458?v=om1.wait&e=a1.s1.f1":                    "",
		"/s/hdds-17458/check?v=om1.wait&e=a1.s1.f1":              "",
		"/s/hdds-17458?m=3.22&d=0000&v=om1.wait&e=a1.s1.f1&k=0x": "",
	} {
		r := runViz("step", "--json", given)
		if strings.HasSuffix(given, "0x") {
			wantUsageErrors(t, map[string]string{"step " + given: "k is the number of a step"})
			continue
		}
		if r.code != exitOK || r.stdout != want || r.stderr != warning {
			t.Errorf("%q ends with %d and says %q, want %q; it prints\n%s", given, r.code, r.stderr, warning, r.stdout)
		}
	}
	start := mustRun(t, exitOK, "step", "--json", "hdds-17458")
	for _, given := range []string{"HDDS-17458", "hdds-17458", "/s/hdds-17458/about", "http://h/s/hdds-17458/check"} {
		if got := mustRun(t, exitOK, "step", "--json", given); got != start {
			t.Errorf("%s is not the start", given)
		}
	}
	for name, warns := range map[string]bool{"purge": false, "3": true, "snapshots": true, "purge?d=0000": true} {
		chapter := runViz("step", "--json", "http://h/s/hdds-17458/walk/"+name)
		if chapter.code == exitUsage || (chapter.stderr != "") != warns || !strings.Contains(chapter.stdout, `{"scenario":"hdds-17458"`) {
			t.Errorf("the chapter %s ends with %d and says %q, want a run of hdds-17458 and a warning: %t",
				name, chapter.code, chapter.stderr, warns)
		}
	}
}

// TestShortLinkOnTheCommandLine checks that a short link of this user's store is understood
// wherever a link is, also in another spelling.
func TestShortLinkOnTheCommandLine(t *testing.T) {
	clitest.UseEmptyHome(t)
	made := mustRun(t, exitOK, "link", "/s/hdds-17458?k=12&p=report")
	code := made[strings.LastIndex(made, "/l/")+len("/l/"):]
	want := mustRun(t, exitOK, "step", "--json", "/s/hdds-17458?k=12&p=report")
	for _, given := range []string{"/l/" + code, "http://127.0.0.1:8080/l/" + strings.ToUpper(strings.TrimSpace(code)) + "/"} {
		if got := mustRun(t, exitOK, "step", "--json", given); got != want {
			t.Errorf("%q leads to\n%s\nwant\n%s", given, got, want)
		}
	}
	wantUsageErrors(t, map[string]string{"step /l/0000000": "open it in a browser and take the long link"})
}

// TestPageAndCommandJSONAgree checks that the address of a step answers with what the command line
// prints.
func TestPageAndCommandJSONAgree(t *testing.T) {
	base, err := url.Parse("http://viz.example.org/class/")
	if err != nil {
		t.Fatal(err)
	}
	h := web.New(web.Config{Scenarios: scenarios.All(), Base: base, Log: slog.New(slog.DiscardHandler)})
	defer func() { _ = h.Shutdown(t.Context()) }()
	for _, s := range scenarios.All() {
		link := "/s/" + s.ID + "?p=report"
		r := httptest.NewRequest("GET", "/class"+link, nil)
		r.Header.Set("Accept", "application/json")
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		if printed := runViz("step", "--json", "--base", base.String(), link); w.Body.String() != printed.stdout || printed.stdout == "" {
			t.Errorf("%s: the page answers %.300s, the command line %.300s, want the same run from both", link, w.Body, printed.stdout)
		}
	}
}
