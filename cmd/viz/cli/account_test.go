package cli

import (
	"context"
	"encoding/json"
	"html"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/enginetest"
	"interleave/web"
)

var (
	endingOnPage   = regexp.MustCompile(`(?s)data-outcome="\w+"[^>]*>.*?</b> ?<span[^>]*>(.*?)</span></`)
	endingInStep   = regexp.MustCompile(`(?m) it ends: (.*)$`)
	outlookOnPage  = regexp.MustCompile(`(?s)aria-current="true" data-outcome="\w+" data-outlook[^>]*>.*?</b> ?<span[^>]*>(.*?)</span></`)
	outlookInStep  = regexp.MustCompile(`(?m)^outlook at step \d+: \w+\. (.*?)(?:: [a-z]+\d\S*)?$`)
	endingInExport = regexp.MustCompile(`(?m)^ending [^:]*: +(.*)$`)
	anyTag         = regexp.MustCompile(`<[^>]*>`)
)

func endingsIn(text string, pattern *regexp.Regexp) (all []string) {
	for _, m := range pattern.FindAllStringSubmatch(text, -1) {
		all = append(all, strings.Join(strings.Fields(html.UnescapeString(anyTag.ReplaceAllString(m[1], " "))), " "))
	}
	return all
}

// gistsOf reduces the conclusions that a page words differently from the terminal to what both say.
func gistsOf(texts []string) (gists []string) {
	synonyms := strings.NewReplacer(
		"no order does harm, but in the end", "in the end", "no interleaving fails, but in the end", "in the end",
		"a defect remains:", "in the end", "inconclusive: ", "", "no harm, but ", "", "no failure, but ", "",
		"no harm", "no failure", "no order does harm", "no interleaving fails",
		"no failure up to a bound of the model", "the model's budget ends this run",
		", healed later", " (recovered later)", "every order of events does harm", "every interleaving fails",
		"left alone, every order does harm; in one", "a failure is inevitable; for example", "the rule", "the property",
	)
	for _, text := range texts {
		switch text = synonyms.Replace(strings.ToLower(text)); {
		case strings.HasPrefix(text, "not known") || strings.HasSuffix(text, "not all interleavings were checked"):
			text = "unknown"
		case strings.HasPrefix(text, "no interleaving fails within"): // only a page names the bound of a setup that is too small
			text = "no interleaving fails from here"
		}
		gists = append(gists, text)
	}
	return gists
}

// TestOutputsAgreeOnRandomRuns compares the page, the terminal, both kinds of JSON and an export.
func TestOutputsAgreeOnRandomRuns(t *testing.T) { compareOutputsOfRandomRuns(t, 1) }

func compareOutputsOfRandomRuns(t *testing.T, runs int) {
	links := []string{
		"/s/hdds-16832?v=a.put-first.b.put-first.c.put-first&e=st1.bs2.r1-2",
		"/s/hdds-16092?v=om1.compare.om2.compare.om3.compare.log.touch.stops.all&e=a1.a1.c1.st1.w1.v1.en1.rs1.a2.a2.c2.st2.w2.v2.en2.a3.s3.w3.rs2.a3.c3.st3.w3.v3.en3.rs3",
	}
	random := rand.New(rand.NewPCG(53, 2))
	for _, s := range testScenarios() {
		for range runs {
			links = append(links, enginetest.RandomRun(s, random).String())
		}
	}
	site := web.New(web.Config{Scenarios: testScenarios(), Log: slog.New(slog.DiscardHandler)})
	defer site.Shutdown(context.Background())
	get := func(link, accept string) string {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, link, nil)
		r.Header.Set("Accept", accept)
		site.ServeHTTP(w, r)
		return w.Body.String()
	}
	for _, link := range links {
		path, query, _ := strings.Cut(link, "?")
		get(path+"/ending?"+query, "text/html") // a page itself waits only so long
		printed, served := runViz("step", link).stdout, get(link, "text/html")
		terminal, page := endingsIn(printed, endingInStep), endingsIn(served, endingOnPage)
		if export := endingsIn(get(path+"/export?"+query, "text/plain"), endingInExport); !slices.Equal(export, terminal) {
			t.Errorf("%s ends\n%q in the terminal,\n%q in the export", link, terminal, export)
		}
		terminal, page = gistsOf(terminal), gistsOf(page)
		isMissing := func(ending string) bool { return !slices.Contains(terminal, ending) }
		if outlook := endingsIn(served, outlookOnPage); outlook != nil {
			if want := endingsIn(printed, outlookInStep); !slices.Equal(gistsOf(outlook), gistsOf(want)) {
				t.Errorf("%s has the outlook\n%q on the page,\n%q in the terminal", link, outlook, want)
			}
		} else if len(page) != 2 || slices.ContainsFunc(page, isMissing) || !slices.Contains(page, terminal[0]) {
			t.Errorf("%s ends\n%q on the page,\n%q in the terminal", link, page, terminal)
		}
		if printed, served := judgementOf(t, runViz("step", link, "--json").stdout), judgementOf(t, get(link, "application/json")); printed != served {
			t.Errorf("%s has %+v in the terminal, and %+v on the server", link, printed, served)
		}
	}
}

type judgement struct {
	Status  string
	Outcome struct{ Now, End string }
	Outlook struct {
		Harm, Link string
		Steps      int
		Shortest   bool
	}
}

// judgementOf reads the JSON of a step. The link of its outlook loses its server.
func judgementOf(t *testing.T, text string) (j judgement) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &j); err != nil {
		t.Fatal(err)
	}
	j.Outlook.Link = j.Outlook.Link[max(0, strings.Index(j.Outlook.Link, "/s/")):]
	return j
}

func TestOutlookHasStampedLink(t *testing.T) {
	var step struct {
		Outlook struct{ Link, StampedLink string }
	}
	var harm struct{ Link string }
	if err := json.Unmarshal([]byte(mustRun(t, exitOK, "step", "hdds-17458", "a1", "--json")), &step); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(mustRun(t, exitBroken, "step", step.Outlook.Link, "--json")), &harm); err != nil || harm.Link != step.Outlook.StampedLink {
		t.Errorf("the outlook has %+v, and the harm has the link %s: %v", step.Outlook, harm.Link, err)
	}
}

func TestOutlookInTerminal(t *testing.T) {
	const link = "/s/hdds-17458?k=13&p=report"
	o := judgementOf(t, mustRun(t, exitOK, "step", link, "--json")).Outlook
	if o.Harm != "possible" || o.Steps != 2 || !o.Shortest || judgementOf(t, mustRun(t, exitBroken, "step", o.Link, "--json")).Outlook.Harm != "done" {
		t.Errorf("the outlook is %+v", o)
	}
	if out := mustRun(t, exitOK, "step", link); !strings.Contains(out, "\noutlook at step 13: possible. ") {
		t.Errorf("the text has no outlook:\n%s", out)
	}
	if out := mustRun(t, exitOK, "step", "hdds-17458", "--setup", "patched", "--json"); !strings.Contains(out, `"outlook":{"harm":"impossible"}`) {
		t.Errorf("with the patch, the JSON is %s", out)
	}
}
