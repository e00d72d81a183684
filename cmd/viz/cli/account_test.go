package cli

import (
	"cmp"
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

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/web"
)

var (
	endingOnPage   = regexp.MustCompile(`(?s)data-outcome="\w+"[^>]*>.*?</b> ?<small[^>]*>(.*?)</span>`)
	endingInStep   = regexp.MustCompile(`(?m) it ends: (.*)$`)
	outlookOnPage  = regexp.MustCompile(`(?s)aria-current="true" data-outcome="\w+" data-outlook[^>]*>.*?</b> ?<small[^>]*>(.*?)</span>`)
	endingInExport = regexp.MustCompile(`(?m)^ending [^:]*: +(.*)$`)
	anyTag         = regexp.MustCompile(`<[^>]*>`)
)

func endingsIn(text string, pattern *regexp.Regexp) (all []string) {
	for _, m := range pattern.FindAllStringSubmatch(text, -1) {
		all = append(all, strings.Join(strings.Fields(html.UnescapeString(anyTag.ReplaceAllString(m[1], " "))), " "))
	}
	return all
}

// A conclusion is an ending or an outlook, apart from its wording.
type conclusion struct {
	sign analysis.Sign
	analysis.Conclusion
}

// conclusionsOf returns the endings of an account, and last its outlook, which may be the zero value.
func conclusionsOf(account *analysis.Account) (all []conclusion) {
	for _, e := range account.Endings() {
		all = append(all, conclusion{e.Sign, e.Conclusion})
	}
	o := cmp.Or(account.Outlook(), &analysis.Outlook{})
	return append(all, conclusion{o.Sign, o.Conclusion})
}

// wantedOnPage checks that pages and the terminal draw the same conclusions from a link, and returns
// them in the words of a page. So no test of the terminal depends on those words.
func wantedOnPage(t *testing.T, link string) (endings []string, outlook string) {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(testScenarios(), path, query)
	if err != nil {
		t.Fatal(err)
	}
	terminal := newStepResult(at, "").account
	inTerminal, onPage := conclusionsOf(terminal), conclusionsOf(analysis.NewPageAccount(nil, terminal.At))
	for i, c := range onPage {
		endings = append(endings, strings.TrimSpace(string(c.sign)+" "+c.String()))
		if c.WaitsFor != "" && c.sign == analysis.NoSign { // only pages excuse a wait for the end of a fault
			continue
		}
		if c.MayStall = false; c != inTerminal[i] && c.Caveat != analysis.Stalls { // only pages tell of stalls
			t.Errorf("%s has %#v on a page, and %#v in the terminal", link, c, inTerminal[i])
		}
	}
	return endings[:len(endings)-1], endings[len(endings)-1]
}

// TestOutputsAgreeOnRandomRuns compares the page, the terminal, both kinds of JSON and an export.
func TestOutputsAgreeOnRandomRuns(t *testing.T) { compareOutputsOfRandomRuns(t, 1, firstCase) }

func compareOutputsOfRandomRuns(t *testing.T, runs int, p portion) {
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
	for _, link := range casesOf(p, links) {
		path, query, _ := strings.Cut(link, "?")
		get(path+"/ending?"+query, "text/html") // a page itself waits only so long
		printed, served := runViz("step", link).stdout, get(link, "text/html")
		terminal, page := endingsIn(printed, endingInStep), endingsIn(served, endingOnPage)
		if export := endingsIn(get(path+"/export?"+query, "text/plain"), endingInExport); !slices.Equal(export, terminal) {
			t.Errorf("%s ends\n%q in the terminal,\n%q in the export", link, terminal, export)
		}
		endings, outlook := wantedOnPage(t, link)
		isMissing := func(ending string) bool { return !slices.Contains(endings, ending) }
		if shown := endingsIn(served, outlookOnPage); shown != nil {
			// If the search was incomplete, a page first says how the run itself ends.
			const incomplete = "all interleavings were checked"
			areIncomplete := strings.HasSuffix(outlook, incomplete) && strings.HasSuffix(shown[0], incomplete)
			if !areIncomplete && !slices.Equal(shown, []string{outlook}) {
				t.Errorf("%s has the outlook\n%q on the page,\n%q in its account", link, shown, outlook)
			}
		} else if len(page) != 2 || slices.ContainsFunc(page, isMissing) || !slices.Contains(page, endings[0]) {
			t.Errorf("%s ends\n%q on the page,\n%q in its account", link, page, endings)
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
