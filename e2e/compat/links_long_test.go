//go:build long

package compat

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/engine/export/runjson"
	"interleave/web"
)

// refusedStep ends with a step that TLC had refused. Its page shows the steps before it, but it has no JSON.
const refusedStep = "/s/file-931cba1115ce2975f440?m=1.7&d=8878&e=s1.s3"

// TestLinks checks that each link of a release still opens and shows the same state.
func TestLinks(t *testing.T) {
	var found []difference
	forReports := startSite(t, web.Config{Scenarios: testScenarios()}) // their links need no stored data, and share searches
	for _, r := range releases(t) {
		withData := newSite(t, openStore(t, copyData(t, r.dir)))
		for _, l := range readRecords[linkRecord](t, r.dir, "links.jsonl") {
			site := withData
			if strings.HasPrefix(l.Link, "/s/hdds-") {
				site = forReports
			}
			if strings.Contains(l.Link, "/export?") {
				l = l.withoutMove()
			}
			l.checkPage(t, site)
			if l.Link == refusedStep {
				continue
			}
			if l.Cells != nil {
				was, now := l.withoutMove().states(t, site)
				found = append(found, compareValues(r.name, "link "+l.Link, was, now)...)
			}
		}
	}
	checkAccepted(t, found, "link")
}

var moveInLink = regexp.MustCompile(`([?&])i=[^&]*&?`)

// withoutMove takes a moved event out of the link. Up to 0.21, JSON and exports ignored it, so their records are of
// the run before the move. The record of the page has the moved run.
func (l linkRecord) withoutMove() linkRecord {
	l.Link = strings.TrimRight(moveInLink.ReplaceAllString(l.Link, "$1"), "?&")
	return l
}

// states returns the values of the state that a link has shown, and of the one that it shows now.
func (l linkRecord) states(t *testing.T, site *web.Site) (was, now map[string]string) {
	t.Helper()
	run := fetchRun(t, site, l.Link)
	var codes []string
	missed := 0
	for _, s := range run.Steps {
		codes = append(codes, s.Code)
		if !s.Happened {
			missed++
		}
	}
	was = map[string]string{"events": l.Events, "ahead": l.Ahead, "missed": strconv.Itoa(len(l.Missed))}
	now = map[string]string{"events": strings.Join(codes, "."), "ahead": strings.Join(run.Ahead, "."), "missed": strconv.Itoa(missed)}
	// Only the cells that both states have are compared, because a board may grow.
	addCells := func(key string, before map[string]string, view runjson.View) {
		both := 0
		for _, c := range view.Cells {
			if value, ok := before[c.Key]; ok {
				path := key + "[" + c.Key + "]"
				was[path], now[path] = value, c.Value
				both++
			}
		}
		if both*2 < len(before) && l.correction() != nodesStayApart {
			t.Errorf("%s: only %d of %d cells are still there", l.Link, both, len(before))
		}
	}
	addCells("cells", l.Cells, run.View)
	if l.Second == nil {
		return was, now
	}
	if run.Second == nil {
		t.Errorf("%s does not compare two runs any more", l.Link)
		return was, now
	}
	addCells("second", l.Second, fetchRun(t, site, run.Second.Link).View)
	return was, now
}
