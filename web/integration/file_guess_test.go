//go:build long

package integration

import (
	"strings"
	"testing"
)

// misreadFile opens one of the traces that were once misread, and returns its path and a function that reads a page.
func misreadFile(t *testing.T, name string) (path string, read func(link string) string) {
	t.Helper()
	h := taking(t, nil)
	path, _, _ = strings.Cut(give(t, h, "/import", "", "", trace(t, "misread/"+name)).Header.Get("Location"), "?")
	return path, func(link string) string {
		if to := get(h, link).Header.Get("Location"); to != "" {
			link = to
		}
		return body(t, get(h, link))
	}
}

func TestFilterFindsAStep(t *testing.T) {
	path, read := misreadFile(t, "one-crash.out")
	steps := find(read(path+"/go?k=0&filter=crash&to=filter"), "#found-steps [data-step]").attrs("data-step")
	if len(steps) != 1 || !strings.Contains(headlineOf(read(path+"?k="+steps[0])), "Crash") {
		t.Errorf("the filter finds the steps %q, want one step, with Crash in its headline", steps)
	}
}

func TestPlausibleProcessesAreOffered(t *testing.T) {
	path, read := misreadFile(t, "keys-as-processes.out")
	command := find(read(path), "#other-processes button").attr("value")
	other := read(path + "/go?to=" + command)
	if !strings.Contains(other, `data-node="x"`) || strings.Contains(other, `id="other-processes"`) {
		t.Errorf("the command %q does not make x a process, or the page still offers it", command)
	}
}

func TestEachChoiceOfProcessesNamesThem(t *testing.T) {
	path, read := misreadFile(t, "keys-as-processes.out")
	for _, entry := range mustFind(t, read(path), "#processes li").texts() {
		namesThem := strings.Contains(entry, "s1, s2") || strings.Contains(entry, "x, y")
		if !namesThem && !strings.Contains(entry, "no processes") {
			t.Errorf("the entry %q names no process", entry)
		}
	}
}

func TestLinkToTheEarlierGuessSaysSo(t *testing.T) {
	path, read := misreadFile(t, "keys-as-processes.out")
	if page := read(path + "?m=4&k=3&g=answer"); !strings.Contains(page, "The reading of this file has changed") {
		t.Errorf("the page is headed %q, without a notice", headlineOf(page))
	}
}

func TestLongFormulaIsNoHeadline(t *testing.T) {
	path, read := misreadFile(t, "long-formula.tla")
	page := read(path + "?k=1")
	wantNoText(t, "the headline", mustFind(t, page, "section.verdict").text(), "Skolem")
	wantText(t, "the section of the violated property", find(page, "#property").text(), "Skolem")
}
