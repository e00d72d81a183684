package analysis_test

import (
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
)

// pageResult is like result, but judges the run as pages do.
func pageResult(t *testing.T, link string) *analysis.Result {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil || at.Unknown != nil {
		t.Fatalf("parsing %s gives the error %v and the unknown events %v, want neither", link, err, at.Unknown)
	}
	return analysis.Analyze(nil, at)
}

// TestLabelsThatAPageShows has a run for each reason why a page keeps or hides the label of an outlook.
func TestLabelsThatAPageShows(t *testing.T) {
	const diskFault = "hdds-16810?v=d1-start.4.failures.2.damage.on" +
		"&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2.st3-1-2.fr3-1-i.f3-2.rp3-2-1.ra3"
	for _, c := range []struct {
		name, link, event string
		isShown           bool
	}{
		{name: "the box names the same failure", link: "hdds-17458", event: "a1", isShown: true},
		{
			name:  "the run gets stuck in any order",
			link:  "hdds-16810?v=d3-start.2.commands.2&e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st1-2-3.f1-2.st3-1-2",
			event: "f1-3",
		},
		{name: "the box names no failure", link: "hdds-13086?e=rq1.dp1.mv4.rq1.dp1", event: "p1"},
		{name: "the box names none, but the event fails at once", link: "hdds-13086?e=rq1.dp1.mv4.rq1.dp1.p1", event: "p1", isShown: true},
		{name: "the box names another property", link: "hdds-16092?v=log.publish&e=a1.a1.a1.a1.a1.c1.st1.w1.v1.en1.rs1.a2.a2", event: "a1"},
		{name: "the box names the bug, and the outlook a disk fault", link: diskFault + "&k=5", event: "st3-2-1"},
		{name: "the outlook names the bug, and the event is a disk fault", link: diskFault + "&k=14", event: "dm1-10-x"},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := pageResult(t, c.link)
			events, err := a.Address.Scenario.Schedule(c.event)
			if err != nil {
				t.Fatal(err)
			}
			ofOutlook := a.Outlook().Labels[events[0]]
			onPage := a.InEachVersion(false).Label(events[0])
			if ofOutlook == 0 || (onPage == ofOutlook) != c.isShown {
				t.Errorf("the outlook has the label %q, and the page %q, want a label, and the same on the page: %v",
					ofOutlook, onPage, c.isShown)
			}
		})
	}
}
