package claim_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/claim"
)

const claimText = `# Mechanism

## 1-01 run (on r2 (again))
What is claimed, in a sentence that is so long that it does not stand on a single line of a hundred
characters.

How it is shown.

why: by construction.

> setup shipped
> run a1
? show om1/answer/1
? can a2
om1/answer/1 = OK
a2 can happen: om2 applies entry 1
! setup patched

# Context

## 1-02 context
What no model can show.

Why not.

> preset report
`

func TestParseClaims(t *testing.T) {
	want := []claim.Claim{{
		ID: "1-01", Label: claim.LabelRun, Note: "on r2 (again)", Heading: "Mechanism",
		Text: "What is claimed, in a sentence that is so long that it does not stand on a single line of a hundred characters.",
		How:  "How it is shown.", Why: "by construction.",
		Run: "setup shipped; run a1", Ask: "show om1/answer/1; can a2",
		Expected: "om1/answer/1 = OK; a2 can happen: om2 applies entry 1", Control: "setup patched",
	}, {
		ID: "1-02", Label: claim.LabelContext, Heading: "Context",
		Text: "What no model can show.", How: "Why not.", Run: "preset report",
	}}
	const how, why = "How it is shown.\n", "why: by construction.\n"
	for name, text := range map[string]string{
		"as printed":      claimText,
		"with CR LF":      strings.ReplaceAll(claimText, "\n", "\r\n"),
		"without breaks":  strings.ReplaceAll(claimText, "hundred\ncharacters", "hundred characters"),
		"without an end":  strings.TrimSpace(claimText),
		"why comes first": strings.Replace(claimText, how+"\n"+why, why+"\n"+how, 1),
	} {
		got, err := claim.Parse("claims.txt", text)
		if err != nil {
			t.Errorf("%s: ParseClaims failed: %v", name, err)
			continue
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: ParseClaims mismatch (-want +got):\n%s", name, diff)
		}
	}
	if diff := cmp.Diff(claimText, claim.Format(want)); diff != "" {
		t.Errorf("printed (- want, + got)\n%s", diff)
	}
}

func TestParseClaimsErrors(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"# Mechanism", "Mechanism", `claims.txt:1: a claim begins with "## ", its id and its label`},
		{"## 1-02", "## 1-01", `claims.txt:21: there is a claim "1-01" already`},
		{"(on r2 (again))", "(on r2", `claims.txt:3: the note on the label ends with a parenthesis`},
		{"1-01 run", "1-01 ran", `claims.txt:3: there is no label "ran": run, read, argued, model or context`},
		{"How it is shown.\n", "How it is shown.\n\nAnd more.\n", `claims.txt:10: a claim has two paragraphs, what is claimed and how it is shown: this is another one`},
		{"How it is shown.\n", "", `claims.txt:3: claim 1-01 needs two paragraphs: what is claimed, and how it is shown`},
		{"> run a1", ">", `claims.txt:12: a command is missing: the commands are blocked, can, differ, log, next, preset, run, setup, show, under, verdict, search`},
		{"> run a1", "> jump 3", `claims.txt:12: there is no command "jump": the commands are blocked, can, differ, log, next, preset, run, setup, show, under, verdict, search`},
		{"? can a2", "? cna a2", `claims.txt:14: there is no command "cna": the commands are blocked, can, differ, log, next, preset, run, setup, show, under, verdict, search`},
		{"! setup patched", "! preset control; stup patched", `claims.txt:17: there is no command "stup": the commands are blocked, can, differ, log, next, preset, run, setup, show, under, verdict, search`},
		{"# Context", "#", `claims.txt:19: a heading is missing behind "# "`},
		{"(on r2 (again))", "()", `claims.txt:3: the note on the label is empty`},
		{"by construction.\n", "by construction.\n\nwhy: for another reason.\n", `claims.txt:12: claim 1-01 has a "why: " already`},
		{"! setup patched\n", "", `claims.txt:3: claim 1-01 needs a run (">"), a question ("?"), its answer and a counter ("!")`},
		{"! setup patched", "! setup shipped\n! run a1", `claims.txt:3: the counter of claim 1-01 is its own run`},
		{"! setup patched", "! setup patched\nom1/answer/2 = OK", `claims.txt:18: an answer stands behind "? " and a question, and before "! " and the counter`},
		{"> run a1\n", "> run a1\nom1/answer/1 = OK\n", `claims.txt:13: an answer stands behind "? " and a question, and before "! " and the counter`},
		{"! setup patched", "> setup patched", `claims.txt:17: the run (">") comes before the questions ("?"), then comes the answer, and the counter ("!") is last`},
		{"> preset report", "> preset report\n? can a2", `claims.txt:21: claim 1-02 is context: it asks nothing`},
	} {
		text := strings.Replace(claimText, c.old, c.new, 1)
		if text == claimText {
			t.Fatalf("%q is not in the text", c.old)
		}
		if _, err := claim.Parse("claims.txt", text); err == nil || err.Error() != c.want {
			t.Errorf("%q for %q: %v\nwant %s", c.new, c.old, err, c.want)
		}
	}
}

// Claims that parse can be printed, and the printed text parses and prints unchanged.
func FuzzClaims(f *testing.F) {
	f.Add(claimText)
	f.Add(strings.ReplaceAll(claimText, "\n", "\r\n"))
	for _, mark := range []string{"#", "##", ">", "?", "!"} { // where the line would be broken
		f.Add(strings.Replace(claimText, "What no", strings.Repeat("a", 99)+" "+mark+" What no", 1))
	}
	for _, asked := range []string{"? show ; can\n0", "? show\na; ; b", "? show\na; # b"} { // no line for each part
		f.Add("## 1 run\nIt is.\n\nSo.\n> run\n" + asked + "\n! setup")
	}
	f.Add("## 1 context\nwhy:\tso.\n\nSo.")
	f.Fuzz(func(t *testing.T, text string) {
		claims, err := claim.Parse("claims.txt", text)
		if err != nil {
			return
		}
		printed := claim.Format(claims)
		again, err := claim.Parse("claims.txt", printed)
		if err != nil {
			t.Fatalf("%q prints as %q, which cannot be read: %v", text, printed, err)
		}
		if claim.Format(again) != printed {
			t.Fatalf("%q prints as %q and then as %q, want the same text twice", text, printed, claim.Format(again))
		}
	})
}
