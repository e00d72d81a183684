package diagram_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/render/diagram"
)

var (
	tilePattern    = regexp.MustCompile(`(?s)class="tile[^>]*>(.*?)<span class="state">(.*?)</span>`)
	tagPattern     = regexp.MustCompile(`<[^>]*>`)
	diagramPattern = regexp.MustCompile(`class="stage ([^"]*)"`)
)

func drawRun(t *testing.T, link string, o diagram.Options) string {
	return render(t, diagramAt(parseRunLink(t, link)).Render(o))
}

func TestShortLogHasTiles(t *testing.T) {
	hidesLog := withButtons()
	hidesLog.Hide = func(string) bool { return true }
	for _, c := range []struct {
		name, link string
		options    diagram.Options
		want       string // the last tile
	}{
		{"applied", "hdds-17458?k=15&p=report", withButtons(), "4 Delete Bucket applied"},
		{"not yet applied", "hdds-17458?k=0&p=report", withButtons(), "4 Delete Bucket committed"},
		{"a question", "hdds-17458?k=15&p=report", hidesLog, "?"},
		{"a long log", "hdds-16832?k=52&p=report", withButtons(), ""},
		{"words that do not fit", "hdds-16092?p=report", withButtons(), ""},
		{"a saved page", "hdds-17458?k=15&p=report", diagram.Options{}, ""},
	} {
		got := ""
		for _, m := range tilePattern.FindAllStringSubmatch(drawRun(t, c.link, c.options), -1) {
			got = strings.Join(strings.Fields(tagPattern.ReplaceAllString(m[1]+" "+m[2], " ")), " ")
		}
		if got != c.want {
			t.Errorf("%s: the last tile says %q, want %q", c.name, got, c.want)
		}
	}
}

func TestDiagramClasses(t *testing.T) {
	for _, c := range []struct {
		name, link, class string
		want              bool
	}{
		{"two nodes", "hdds-17458?p=report", "may-list", true},
		{"an open fold", "hdds-17458?p=limit", "may-list", false},
		{"a fold that a laptop has on shelves", "hdds-17458?e=a1", "may-list", true},
		{"a client", "hdds-17579?p=report", "may-list", false},
		{"the ticket's run", "hdds-16832?p=report", "is-short", true},
		{"lines for versions", "hdds-16832?p=null-check", "is-short", false},
		{"that preset with the patch", "hdds-16832?v=a.add-always.b.add-always.c.add-always&p=null-check", "is-short", false},
	} {
		classes := strings.Fields(diagramPattern.FindStringSubmatch(drawRun(t, c.link, withButtons()))[1])
		if slices.Contains(classes, c.class) != c.want {
			t.Errorf("%s: the classes are %q, want %s: %v", c.name, classes, c.class, c.want)
		}
	}
}

func TestHeadsDropASharedSubject(t *testing.T) {
	for link, want := range map[string]bool{"hdds-17458?p=report": true, "hdds-17458?p=control-two": false} {
		if got := strings.Contains(drawRun(t, link, withButtons()), "<span> snapshot</span>"); got != want {
			t.Errorf("%s: a head says only \"snapshot\": %v, want %v", link, got, want)
		}
	}
}
