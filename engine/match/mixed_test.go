package match_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

func quoteJSON(text string) string {
	quoted, _ := json.Marshal(text) // a string has no error
	return string(quoted)
}

// TestHostsStayApart joins the audit logs of two OMs, which only their hosts tell apart.
func TestHostsStayApart(t *testing.T) {
	files := realLogs(t, "17458-report/*audit.log")
	quoteCSV := func(text string) string { return `"` + strings.ReplaceAll(text, `"`, `""`) + "\n\tat x.Y\"" }
	for _, c := range []struct {
		header, row string
		quote       func(string) string
	}{
		{"", "10.0.0.%d: %s", strings.TrimSpace},
		{"", "3f2a9c1b7d0%d: %s", strings.TrimSpace},
		{"", "Dec 26 06:00:00 10.0.0.%d ozone[7]: %s", strings.TrimSpace},
		{"", "tree%d | CHANGED | rc=0 >>\n%s", strings.TrimSpace},
		{"", `{"agent":{"name":"beat"},"host":{"name":"tree%d","os":{"name":"Linux"}},"message":%s}`, quoteJSON},
		{"", `{"host":"10.0.0.%d","message":%s}`, quoteJSON},
		{"host,message\n", "tree%d,%s", quoteCSV},
		{"\ufeffMessage;\"host.name\"\n", "%[2]s;tree%[1]d", quoteCSV},
		{"time\thost\tline\n", "2026-12-26 06:00:00\ttree%d\t%s", strings.TrimSpace},
	} {
		text := c.header
		for i, name := range slices.Sorted(maps.Keys(files)) {
			for line := range strings.SplitSeq(strings.TrimSpace(files[name]), "\n") {
				text += fmt.Sprintf(c.row+"\n", i+1, c.quote(line))
			}
		}
		wantRefusalOfOM2(t, c.row, with(nil, "export.txt", text))
	}
}

func wantRefusalOfOM2(t *testing.T, name string, files map[string]string) {
	t.Helper()
	lines := mustReadFolder(t, "17458", files)
	d := match.Diagnosis(lines)
	if d.Answer != symptom.Bug {
		t.Errorf("%q: the diagnosis is %s (%s), want %s", name, d.Answer, d.Reason, symptom.Bug)
		return
	}
	if got := d.Lines[1].Node; got != "om2" {
		t.Errorf("%q: the refusal is attributed to %s, want om2", name, got)
	}
	if len(lines.Nodes()) != 2 {
		t.Errorf("%q: got the nodes %+v, want two", name, lines.Nodes())
	}
}

func TestBlocksOfATicket(t *testing.T) {
	files := realLogs(t, "17458-report/*")
	for _, block := range []string{
		"%s\n{code}\n%s\n{code}",
		"*%s:*\n{noformat}%s{noformat}",
		"h3. %s\n{code:java}\n%s{code}",
		"{code:title=%s|borderStyle=solid}\n%s\n{code}",
		"**%s**\n\n```text\n%s\n```",
		"This is from `%s`:\n```\n%s\n```",
		"<details><summary>%s</summary>\n\n~~~\n%s\n~~~\n</details>",
		"%s:\n%s",
		"_%s_\n%s",
	} {
		text := "The bucket is back on om2.\n"
		for _, name := range slices.Backward(slices.Sorted(maps.Keys(files))) {
			text += fmt.Sprintf(block+"\n", name, strings.TrimSpace(files[name]))
		}
		wantRefusalOfOM2(t, block, with(nil, "ticket.txt", text))
	}
}

func TestDownloadsAndZeroBytes(t *testing.T) {
	f := realLogs(t, "17458-report/*")
	for name, files := range map[string]map[string]string{
		"folders": with(nil,
			"logs (2)/ozone-om.log", f["om1.log"],
			"logs (2)/om-audit.log", f["om1-audit.log"],
			"logs (1)/ozone-om.log", f["om2.log"],
			"logs (1)/om-audit.log", f["om2-audit.log"],
		),
		"archives": with(nil,
			"x.tar.gz", gzipped(tarred(with(nil, "om1.log", f["om1.log"], "om-audit.log", f["om1-audit.log"]))),
			"x.tar (1).gz", gzipped(tarred(with(nil, "om2.log", f["om2.log"], "om-audit.log", f["om2-audit.log"]))),
		),
		"audit logs": with(nil, "om-audit(1).log", f["om1-audit.log"], "om-audit(2).log", f["om2-audit.log"]),
		"zero bytes": with(nil,
			"om1-audit.log", f["om1-audit.log"],
			"om2-audit.log", strings.Repeat("\x00", 1<<20)+strings.SplitN(f["om2-audit.log"], "\n", 3)[2],
		),
	} {
		wantRefusalOfOM2(t, name, files)
	}
	twice := with(nil, "om-audit.log", f["om1-audit.log"], "om-audit (1).log", f["om1-audit.log"])
	if lines := mustReadFolder(t, "17458", twice); len(lines.Nodes()) != 1 {
		t.Errorf("a file that was downloaded twice gives the nodes %+v, want one", lines.Nodes())
	}
}

func TestExceptionsInJSON(t *testing.T) {
	const failed = "Delete bucket failed for bucket:b in volume:v"
	const fields, line = `{"time":"2026-05-04T09:12:41Z","level":"ERROR","logger":"OMBucketDeleteRequest","message":"` + failed, "2026-05-04 09:12:41,107 ERROR OMBucketDeleteRequest: " + failed
	for _, form := range []string{
		fields + `\nCODE a.OMException: TEXT\n\tat x.Y"}`,
		fields + `","error.stack_trace":"CODE a.OMException: TEXT"}`,
		fields + `","error":{"message":"TEXT","stack_trace":"CODE a.OMException: TEXT"}}`,
		fields + `","thrown":{"name":"a.OMException","message":"TEXT"}}`,
		`{"message":"` + line + `\nCODE a.OMException: TEXT"}`,
		`{"log":"` + line + `\n","time":"2026-05-04T09:12:41Z"}` + "\n" + `{"log":"CODE a.OMException: TEXT\n","time":"2026-05-04T09:12:41Z"}`,
	} {
		for want, cause := range map[symptom.Answer]*strings.Replacer{
			symptom.NoSign: strings.NewReplacer("CODE", "BUCKET_NOT_EMPTY", "TEXT", "Bucket is not empty"),
			symptom.Maybe:  strings.NewReplacer("CODE", "CONTAINS_SNAPSHOT", "TEXT", "Bucket b can't be deleted when it has snapshots"),
		} {
			if d := match.Diagnosis(mustReadFolder(t, "17458", with(logsOf(quietOM, "om1", "om2"), "om1.json", cause.Replace(form)))); d.Answer != want {
				t.Errorf("%s gives %s, want %s", cause.Replace(form), d.Answer, want)
			}
		}
	}
}

func TestDoubtsAreNoted(t *testing.T) {
	f := realLogs(t, "17458-report/*")
	other := realLogs(t, "17458-two-snapshots/om1.log")["om1.log"]
	for _, c := range []struct {
		files map[string]string
		want  string
	}{
		{with(nil, "om-audit.log", f["om1-audit.log"]+f["om2-audit.log"]), "different answers to transaction 104"},
		{with(nil, "prod/om1.log", f["om1.log"], "test/om1.log", other), "two clusters"},
		{with(nil, "ozone-u-om-alder.log", f["om1.log"], "ozone-u-om-beech.log", f["om1.log"]), "two clusters"},
		{with(nil, "om.log", f["om1.log"], "om (1).log", f["om2.log"], "om-audit.log", f["om2-audit.log"]), "guess"},
		{with(nil, "alder/om1.log", other, "alder/archive/om1.log.1", f["om1.log"], "security/om1-audit.log", f["om1-audit.log"]), ""},
	} {
		notes := strings.Join(mustReadFolder(t, "17458", c.files).Notes(), " ")
		if !strings.Contains(notes, c.want) || c.want == "" && notes != "" {
			t.Errorf("%v: got the notes %q, want %q", slices.Sorted(maps.Keys(c.files)), notes, c.want)
		}
	}
}
