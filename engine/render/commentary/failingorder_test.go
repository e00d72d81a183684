package commentary_test

import (
	"strings"
	"testing"
)

func TestWarningOfAnotherRun(t *testing.T) {
	for _, c := range []struct {
		name, link string
		unpatched  string // the nodes that the warning blames
		settings   string // that it gives as the other run's
	}{
		{
			name: "a partial upgrade fails in the same settings", link: "hdds-17458?v=om2.wait&k=15&p=report",
			unpatched: "om1",
		},
		{
			name: "it fails only in other settings", link: "hdds-17579?v=om2.term-check&e=l1.cf1.a2.s2.f2.rd1-d.rd2-d&p=lesson",
			unpatched: "om1", settings: "three terms and no write in term 1",
		},
		{
			name: "those settings contradict the diagram", link: "hdds-16810?v=d2.cap.d3.cap&p=report",
			unpatched: "d1", settings: "only block 1 on d1",
		},
		{
			name: "all nodes have another fix", link: "hdds-16810?v=d1.adopt-any.d2.adopt-any.d3.adopt-any&p=report",
			settings: "two commits on d3",
		},
		{
			name: "another fix, and not the unpatched node, may be to blame", link: "hdds-17458?v=om2.wait-one&k=15&p=report",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, warning, ok := strings.Cut(tell(nil, parse(t, c.link)).OrderWarning(), "another one fails. ")
			if !ok {
				t.Fatalf("%s has no warning, want one", c.link)
			}
			unpatched, _, blames := strings.Cut(warning, " is still unpatched")
			if !blames {
				unpatched = ""
			}
			if unpatched != c.unpatched {
				t.Errorf("%q blames the nodes %q, want %q", warning, unpatched, c.unpatched)
			}
			_, settings, _ := strings.Cut(strings.TrimSuffix(warning, "."), "That run has other settings: ")
			if settings != c.settings {
				t.Errorf("%q gives the other run the settings %q, want %q", warning, settings, c.settings)
			}
		})
	}
}
