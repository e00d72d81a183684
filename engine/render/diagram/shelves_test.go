package diagram_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/render/diagram"
)

var (
	shelfPattern      = regexp.MustCompile(`(?s)<div class="place shelf.*?</ul>`)
	shelfEntryPattern = regexp.MustCompile(`<li class="thing ([^"]*)" data-id="shelf/[^"]*?(\d+)"`)
	shelfTitlePattern = regexp.MustCompile(`(?s)<p class="shelf-title">(?:<[^>]*>|\s)*([^<]*)`)
	remarkPattern     = regexp.MustCompile(`<p class="cell-remark"><span>(.*?)</span>`)
)

// shelvesOf returns the entries on each shelf, each with its classes.
func shelvesOf(markup string) (shelves []string) {
	for _, shelf := range shelfPattern.FindAllString(markup, -1) {
		var entries []string
		for _, m := range shelfEntryPattern.FindAllStringSubmatch(shelf, -1) {
			entries = append(entries, m[2]+" "+m[1])
		}
		shelves = append(shelves, strings.Join(entries, ", "))
	}
	return shelves
}

func TestShelves(t *testing.T) {
	hidesAll := withButtons()
	hidesAll.Hide = func(string) bool { return true }
	for _, c := range []struct {
		name, link string
		options    diagram.Options
		want       []string // the three shelves of om1, and then those of om2
	}{
		{
			name:    "the unflushed purge is the cause",
			link:    "hdds-17458?k=15&p=report",
			options: withButtons(),
			want:    []string{"4 in-memory", "", "", "1 in-memory, 2 in-memory, 3 in-memory cause named, 4 in-memory changed", "", ""},
		},
		{
			name:    "the patch waits for the purge",
			link:    "hdds-17458?k=16&p=patched",
			options: withButtons(),
			want:    []string{"4 in-memory", "", "", "", "1 in-memory changed, 2 in-memory changed, 3 held named changed", ""},
		},
		{name: "a question hides the queues", link: "hdds-17458?k=15&p=report", options: hidesAll, want: make([]string, 6)},
		{name: "three replicas", link: "hdds-17458?v=oms.3&k=15&p=report", options: withButtons()},
		{name: "a saved page", link: "hdds-17458?k=15&p=report"},
	} {
		if diff := cmp.Diff(c.want, shelvesOf(drawRun(t, c.link, c.options))); diff != "" {
			t.Errorf("%s: the shelves differ (-want +got):\n%s", c.name, diff)
		}
	}
}

// A shelf's title says what its queue acts on, unless a hint needs the room.
func TestShelfTitles(t *testing.T) {
	const (
		link     = "hdds-17458?k=16&p=patched" // om2's flush holds up an entry
		buffer   = "Double buffer"
		flushing = "Flushing to RocksDB"
		evict    = "To evict from the cache"
	)
	hidesAll := withButtons()
	hidesAll.Hide = func(string) bool { return true }
	for _, c := range []struct {
		name    string
		options diagram.Options
		want    []string // the three shelves of om1, and then those of om2
	}{
		{name: "a hint", options: withButtons(), want: []string{buffer, flushing, evict, buffer, "Flushing", evict}},
		{name: "a question hides the hint", options: hidesAll, want: []string{buffer, flushing, evict, buffer, flushing, evict}},
	} {
		var got []string
		for _, m := range shelfTitlePattern.FindAllStringSubmatch(drawRun(t, link, c.options), -1) {
			got = append(got, m[1])
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: the titles differ (-want +got):\n%s", c.name, diff)
		}
	}
}

func TestRemarks(t *testing.T) {
	hidesAll := withButtons()
	hidesAll.Hide = func(string) bool { return true }
	for _, c := range []struct {
		name, link string
		options    diagram.Options
		want       string
	}{
		{"a corrupt chunk", "hdds-16810?k=4&p=report", withButtons(), "d2 did not get chunk 2 from d1"},
		{"a list with a gap", "hdds-16810?k=12&p=report", withButtons(), "d3 got all that d2 listed, but chunk 2 was not listed"},
		{"the patch's cap", "hdds-16810?k=11&p=patched", withButtons(), "d3 got all that d2 listed, but d2 claimed only 0"},
		{"a patched leader", "hdds-17579?k=27&p=patched", withButtons(), "waits for the flush to end"},
		{"a leader with writes to apply", "hdds-17579?k=22&p=patched", withButtons(), ""},
		{"a question", "hdds-16810?k=12&p=report", hidesAll, ""},
		{"a saved page", "hdds-16810?k=12&p=report", diagram.Options{}, ""},
	} {
		got := ""
		if m := remarkPattern.FindStringSubmatch(drawRun(t, c.link, c.options)); m != nil {
			got = m[1]
		}
		if got != c.want {
			t.Errorf("%s: the remark is %q, want %q", c.name, got, c.want)
		}
	}
}
