//go:build long

package integration

import (
	"regexp"
	"strings"
	"testing"

	"interleave/engine/export"
)

var (
	tableRow    = regexp.MustCompile(`(?m)^\|`)
	firstPerson = regexp.MustCompile(`(?i)\b(we|our|ours)\b`)
)

func TestCommentCanBePosted(t *testing.T) {
	for _, link := range []string{"hdds-17458?k=15&p=report", "hdds-16804?p=report", "hdds-16832?p=limit-waiting", "hdds-16810?p=missing"} {
		for _, format := range []string{"jira", "markdown"} {
			target := "/s/" + strings.Replace(link, "?", "/export?format="+format+"&", 1)
			file := read(t, target)
			comment := read(t, target+"&comment=1")
			if !tableRow.MatchString(file) || tableRow.MatchString(comment) {
				t.Errorf("%s: only the file should have tables, and the comment is:\n%s", target, comment)
			}
			if word := firstPerson.FindString(file); word != "" {
				t.Errorf("%s says %q in the name of whoever posts it", target, word)
			}
			run := parseLink(t, "/s/"+link)
			found, err := export.Read(listed(), nil, comment)
			if err != nil || found.At.String() != run.AtStep(len(run.Schedule)).String() || !strings.Contains(comment, "&d=") {
				t.Errorf("%s: the comment reopens as %+v, %v; want %s, from a link with a digest",
					target, found, err, run.AtStep(len(run.Schedule)))
			}
		}
	}
}

func TestCommentHasTheOutlooksOfItsPage(t *testing.T) {
	const export = "/s/hdds-17579/export?format=markdown&comment=1"
	own := read(t, export+"&v=stall.on&e=w1.r1-2.c1.st2-2.r1-3")
	wantText(t, "an own run", own, "What can happen from step 5", "Unpatched: ▲", "Patched: ✓")
	wantNoText(t, "a preset, whose boxes give endings", read(t, export+"&p=report"), "What can happen")
	pair := read(t, export+"&v=stall.on&w=patched&e=w1.r1-2.c1.st2-2.r1-3")
	wantNoText(t, "a comparison, whose boxes give endings", pair, "What can happen")
}

func TestCommentWithoutAStoryKeepsItsSteps(t *testing.T) {
	if comment := read(t, "/s/hdds-17458/export?format=jira&comment=1"); !tableRow.MatchString(comment) {
		t.Errorf("a run without a story has no table:\n%s", comment)
	}
}

func TestTicketsSettingsAreNoDeparture(t *testing.T) {
	for preset, differs := range map[string]bool{"report": false, "resent": true} {
		if text := read(t, "/s/hdds-16804/export?format=jira&p="+preset); strings.Contains(text, "the default") != differs {
			t.Errorf("the comment on %s mentions the default: %t, want %t:\n%s", preset, !differs, differs, text)
		}
	}
}
