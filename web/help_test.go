package web_test

import (
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/ozone/terms"
	"interleave/web"
)

// TestHelp: the help page has every term that a chapter may lead to, every part
// of an address, and the commands that the program has given.
func TestHelp(t *testing.T) {
	h := start(t, web.Config{
		Manual: web.Manual{Commands: []web.Command{{Use: "viz nothing", Says: "Do nothing", Flags: []web.Flag{{Name: "--well", Says: "do it well"}}}}}})
	page := body(t, get(h, "/help"))
	for _, term := range terms.All() {
		if !strings.Contains(page, `<dt id="`+term.Key()+`">`+term.Name) || !strings.Contains(page, term.Means) {
			t.Errorf("the help page lacks the term %s", term.Name)
		}
	}
	for _, p := range address.Keys() {
		if !strings.Contains(page, "<code>"+p.Key+"=</code>") {
			t.Errorf("the help page lacks the part %s", p.Key)
		}
	}
	for _, says := range []string{"viz nothing", "--well", "do it well", "The label names the evidence that the report gives"} {
		if !strings.Contains(page, says) {
			t.Errorf("the help page does not say %q", says)
		}
	}
	for _, m := range anchors.FindAllStringSubmatch(page, -1) {
		if !strings.Contains(page, `id="`+m[1]+`"`) {
			t.Errorf("the help page leads to #%s, which is not there", m[1])
		}
	}
}

var anchors = regexp.MustCompile(`href="#([^"]*)"`)

// TestPictures: each report's picture on the start page says who has what, and marks what
// is wrong.
func TestPictures(t *testing.T) {
	page := body(t, get(reading(), "/"))
	for id, says := range map[string]string{
		"hdds-17458": "om1 bucket deleted om2 bucket exists (wrong)",
		"hdds-17579": "acknowledged 2 keys new leader returns key not found (wrong)",
		"hdds-16832": "om2 has applied up to entry 9 om1 has applied up to entry 4 (wrong)",
		"hdds-16804": "tasks done on d1 10 lost commands reconcile c11 (term 2) (wrong)",
		"hdds-16810": "d3 reports BCSID 4 chunk 2 on d3 missing (wrong)",
		"hdds-13086": "other replicas of c1 d2 d4 d1 reconciles c1 with d2 and d3 / with d2 and d4 (wrong)",
		"hdds-16092": "om2 running om1 terminated (wrong)",
	} {
		_, card, _ := strings.Cut(page, `id="`+id+`"`)
		_, card, _ = strings.Cut(card, ">")
		boxes, _, _ := strings.Cut(card, "</dl>")
		if got := strings.Join(strings.Fields(text(strings.ReplaceAll(boxes, "<", " <"))), " "); got != says {
			t.Errorf("the picture of %s says %q, want %q", id, got, says)
		}
	}
}

// TestPicturesOfOwnModels: a model without a picture shows the cells that it names, or else the
// values in which its replicas differ.
func TestPicturesOfOwnModels(t *testing.T) {
	s := *engine.Find(listed(), "hdds-17458")
	s.Picture = nil
	named := s
	named.Essence = engine.Essence{Run: "preset report at 12", Lines: []engine.EssenceLine{{Title: "om1", Cells: []string{"om1/applied"}}}}
	for _, c := range []struct {
		model *engine.Scenario
		says  string
	}{
		{&s, "om2, response to DeleteBucket b CONTAINS_SNAPSHOT"},
		{&named, "om1, applied entries 1 to 4"},
	} {
		h := start(t, web.Config{Scenarios: []*engine.Scenario{c.model}})
		_, card, _ := strings.Cut(body(t, get(h, "/")), `<dl class="who">`)
		card, _, _ = strings.Cut(card, "</dl>")
		if got := strings.Join(strings.Fields(text(strings.ReplaceAll(card, "<", " <"))), " "); !strings.Contains(got, c.says) {
			t.Errorf("the picture says %q, want %q", got, c.says)
		}
	}
}
