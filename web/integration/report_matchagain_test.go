//go:build long

package integration

import (
	"maps"
	"math/rand/v2"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// searchAgain sends the form under a result as a browser does, with changed fields and new files.
func searchAgain(t *testing.T, page string, changed url.Values, files map[string]string) string {
	t.Helper()
	form := url.Values{"skew": {"1"}, "setup": {"shipped"}}
	for _, field := range find(page, "input[type=hidden]").each() {
		form.Add(field.attr("name"), strings.ReplaceAll(field.attr("value"), "\n", "\r\n"))
	}
	for _, field := range find(page, "textarea[name]").each() {
		form.Add(field.attr("name"), strings.ReplaceAll(field.exactText(), "\n", "\r\n"))
	}
	for _, choice := range find(page, "select[name=about] [selected]").attrs("value") {
		form.Add("about", choice)
	}
	maps.Copy(form, changed)
	return body(t, giveLogs(t, reading(), "/s/hdds-17458/match?"+form.Encode(), nil, files))
}

func TestSearchAgain(t *testing.T) {
	const audited = `2026-03-01 12:00:03,000 | %s | OMAudit | user=a | op=DELETE_BUCKET {"volume":"sales","bucket":"orders","Transaction":"7"} | ret=`
	deleted := strings.Replace(audited, "%s", "INFO ", 1) + "SUCCESS |\n"
	refused := strings.Replace(audited, "%s", "ERROR", 1) + "FAILURE | CONTAINS_SNAPSHOT\n"
	otherBucket := strings.ReplaceAll(snapshotLine, "orders", "returns")
	otherCluster := strings.ReplaceAll(snapshotLine, "sales/orders", "hr/staff")
	first := func(files map[string]string) string { return searchAgain(t, "", nil, files) }
	bug := first(map[string]string{"file om1.log": otherBucket + deleted, "file om2.log": refused})
	harmless := first(map[string]string{"file om1.log": snapshotLine + deleted})
	adds := url.Values{"add": {"on"}}
	added := searchAgain(t, harmless, adds, map[string]string{"file om2.log": refused})
	newLogs := map[string]string{"file om1.log": otherCluster, "file om2.log": otherCluster}
	replaced := searchAgain(t, bug, nil, newLogs)
	healthy := "om1 | " + otherCluster + "om2 | " + otherCluster
	pasted := searchAgain(t, "", url.Values{"text-om1": {deleted}, "text-om2": {refused}}, nil)
	lacksOM2 := searchAgain(t, "", url.Values{"text-om1": {otherCluster}, "text-om3": {otherCluster}}, nil)

	for _, c := range []struct{ name, page, want string }{
		{name: "the first search", page: bug, want: "bug"},
		{name: "no new file", page: searchAgain(t, bug, nil, nil), want: "bug"},
		{name: "new files", page: replaced, want: "no-sign"},
		{name: "no new file after new files", page: searchAgain(t, replaced, nil, nil), want: "no-sign"},
		{name: "a new file of one node", page: searchAgain(t, bug, nil, map[string]string{"file-om1 a.log": otherCluster}), want: "maybe"},
		{name: "an added file", page: added, want: "bug"},
		{name: "no new file after an added one", page: searchAgain(t, added, nil, nil), want: "bug"},
		{
			name: "a file added to the lines of its node",
			page: searchAgain(t, bug, adds, map[string]string{"file-om2 a.log": snapshotLine}),
			want: "bug",
		},
		{name: "pasted text", page: searchAgain(t, bug, url.Values{"text": {healthy}}, nil), want: "no-sign"},
		{name: "pasted text of one node", page: searchAgain(t, bug, url.Values{"text-om3": {otherCluster}}, nil), want: "maybe"},
		{name: "pasted text after pasted text", page: searchAgain(t, pasted, url.Values{"text": {healthy}}, nil), want: "no-sign"},
		{name: "nothing new after pasted text", page: searchAgain(t, pasted, nil, nil), want: "bug"},
		{name: "added text", page: searchAgain(t, harmless, url.Values{"add": {"on"}, "text-om2": {refused}}, nil), want: "bug"},
		{name: "the missing log is added", page: searchAgain(t, lacksOM2, url.Values{"add": {"on"}, "text-om2": {otherCluster}}, nil), want: "no-sign"},
		{name: "the missing log stays missing", page: searchAgain(t, lacksOM2, nil, nil), want: "maybe"},
		{
			name: "a new file beside newly pasted text",
			page: searchAgain(t, harmless, url.Values{"text-om2": {refused}}, map[string]string{"file om1.log": deleted}),
			want: "bug",
		},
	} {
		if got := find(c.page, "[data-answer]").attr("data-answer"); got != c.want {
			t.Errorf("%s: the answer is %q, want %q", c.name, got, c.want)
		}
		// Only the logs that show the bug are about this bucket.
		if got := strings.Contains(find(c.page, ".diagnosis").text(), "sales/orders"); got != (c.want == "bug") {
			t.Errorf("%s: the answer names the bucket of the first search: %t, want %t", c.name, got, !got)
		}
	}
	wantText(t, "the form under a result", bug, `type="checkbox" name="add"`, `name="about"`)
}

// Search again quotes each line with the file and the number that it had at first, wherever the lines stand in their
// files.
func TestSearchAgainKeepsLineNumbers(t *testing.T) {
	quotes := func(page string) (all []string) {
		for _, line := range find(page, "p.line").each() {
			all = append(all, line.text())
		}
		return all
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, names := range [][]string{
		{"om1.log", "om2.log"},
		{"om1.log", "om1-audit.log", "om2.log", "om2-audit.log"},
	} {
		files := map[string]string{}
		for _, name := range names {
			log, err := os.ReadFile("../../engine/match/testdata/real/17458-report/" + name)
			if err != nil {
				t.Fatal(err)
			}
			var spread strings.Builder
			for line := range strings.Lines(string(log)) {
				spread.WriteString(strings.Repeat("\n", random.IntN(20)) + line)
			}
			files["file logs/my "+name] = spread.String()
		}
		page := searchAgain(t, "", nil, files)
		want := quotes(page)
		if len(want) == 0 {
			t.Fatalf("the first search in %q quotes no line", names)
		}
		for again := range 2 {
			page = searchAgain(t, page, nil, nil)
			if diff := cmp.Diff(want, quotes(page)); diff != "" {
				t.Errorf("search %d in %q quotes other lines (-first +again):\n%s", again+2, names, diff)
			}
		}
	}
}

// A file that is added to the earlier lines changes none of their numbers.
func TestAddedLogKeepsLineNumbers(t *testing.T) {
	first := searchAgain(t, "", nil, map[string]string{"file om1.log": strings.Repeat("\n", 40) + snapshotLine})
	later := map[string]string{"file-om1 b.log": "2026-03-01 13:00:00,000 INFO om.KeyManagerImpl: Nothing to do.\n"}
	page := searchAgain(t, first, url.Values{"add": {"on"}}, later)
	wantText(t, "the quoted lines", find(page, "ol[data-matched]").text(), "om1:41 ")
}

// The earlier lines keep the gaps between their files, so that Search again is no more certain than the first search.
func TestSearchAgainKeepsGaps(t *testing.T) {
	read := func(name string) string {
		log, err := os.ReadFile("../../engine/match/testdata/incomplete/bug-after-refusal/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(log)
	}
	om1 := read("om1.log")
	deletion := strings.Index(om1, "2026-12-26 14:")
	for want, files := range map[string]map[string]string{
		"bug":   {"file om1.log": om1, "file om2.log": read("om2.log")},
		"maybe": {"file om1.log.2": om1[:deletion], "file om1.log": om1[deletion:], "file om2.log": read("om2.log")},
	} {
		page := ""
		for search := range 3 {
			page = searchAgain(t, page, nil, files)
			files = nil
			if got := find(page, ".diagnosis").attr("data-answer"); got != want {
				t.Errorf("search %d answers %q, want %q", search+1, got, want)
			}
		}
	}
}
