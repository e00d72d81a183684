package ask_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
	"interleave/scenarios"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"om1/bucket/b=present om2/bucket/b=absent":      "",
		"om1/bucket/b = present and om2/bucket/b!=gone": "om1/bucket/b=present om2/bucket/b≠gone",
		"*/bucket/b differs, om1/applied <> 4":          "*/bucket/b differs om1/applied≠4",
		"om1/buffer/ready=1 / 2 om1/state=UP":           `om1/buffer/ready="1 / 2" om1/state=UP`,
		`om1/log/1="new leader" bucket/b differs`:       "",
		`shared/coord='[phase |-> "ask"]'`:              "",
		"a/b=KEY_NOT_FOUND, and nothing was found":      `a/b="KEY_NOT_FOUND, and nothing was found"`,
		"":                          "The question is empty. Write a cell and its value, as in om1/bucket/b=present.",
		"om1/bucket/b":              "\"om1/bucket/b\" has no value. Write a cell and its value, as in om1/bucket/b=present.",
		`a/b=[x = 1, y = 2] c/d=e`:  `a/b="[x = 1, y = 2]" c/d=e`,
		"om1/bucket/b= om1/state=a": "\"om1/bucket/b\" has no value. Write a cell and its value, as in om1/bucket/b=present.",
	} {
		q, err := ask.Parse(text)
		got := q.String()
		if err != nil {
			got = err.Error()
		}
		if want == "" && text != "" {
			want = text
		}
		if got != want {
			t.Errorf("%q is read as\n%s, want\n%s", text, got, want)
		}
		if again, err2 := ask.Parse(got); err == nil && (err2 != nil || again.String() != got) {
			t.Errorf("%q is read again as %q, %v; want the same text", got, again, err2)
		}
	}
}

// Bind resolves the names in a question. It suggests similar names for an unknown one, and refuses tallies.
func TestBind(t *testing.T) {
	for _, c := range []struct{ scenario, ask, want string }{
		{"hdds-17458", "om1/bukcet/b=present", "This version has no value called \"om1/bukcet/b\". Did you mean om1/bucket/b or om2/bucket/b?"},
		{"hdds-17458", "bucket/b=present", "Several replicas have \"bucket/b\". Name one of them. Did you mean om1/bucket/b or om2/bucket/b?"},
		{"hdds-17458", "om2/bucket/b differs", "bucket/b differs"},
		{"hdds-17458", "*/bucket/b differs", "bucket/b differs"},
		{"hdds-17458", "log/1 differs", "Only log has this value. A value differs when several replicas have it."},
		{"hdds-16832", "om1/applied=4", "a/applied=4"},
		{"hdds-16804", "d1/counter/success=1", "d1/counter/success is a counter. Counters are no part of a state, so no search can find one."},
	} {
		s := engine.Find(scenarios.All(), c.scenario)
		m := s.Default().Machine()
		q, err := ask.Parse(c.ask)
		if err != nil {
			t.Fatal(err)
		}
		b, err := ask.Bind(q, m.View(m.Start(), nil))
		got := ""
		if err != nil {
			got = err.Error()
		} else {
			got = b.Question.String()
		}
		if got != c.want {
			t.Errorf("%s is\n%s, want\n%s", c.ask, got, c.want)
		}
	}
}

// If a question asks for a value that never occurs, the answer suggests values that do.
func TestHint(t *testing.T) {
	for question, want := range map[string]string{
		"om1/bucket/b=presnt":                "om1/bucket/b is never \"presnt\". Did you mean present?",
		"om1/state=UP om2/answer/4=WRONG":    "om2/answer/4 is never \"WRONG\". It is -, CONTAINS_SNAPSHOT or OK.",
		"om1/bucket/b=deleted om1/applied=0": "",
	} {
		r := search(t, "hdds-17458", question, explore.Options{})
		if a := r.Answers[0]; a.Verdict != engine.NotReached || a.Reason != want {
			t.Errorf("%s: %s, %q, want %q", question, a.Verdict, a.Reason, want)
		}
	}
}

// TestDoubtComesFirst checks that a mistyped value is questioned before any verdict.
func TestDoubtComesFirst(t *testing.T) {
	const then = " The answer to the question as written: "
	const never = "Never: all 5,476 states checked."
	for question, want := range map[string]string{
		"om1/answer/4=ok":                        `om1/answer/4 is never "ok". Did you mean OK?` + then + never,
		"om1/bucket/b!=delted":                   `om1/bucket/b is never "delted". Did you mean deleted?` + then + "Yes, it is so at the start.",
		"om2/answer/4=WRONG om1/bucket/b=presnt": `om1/bucket/b is never "presnt". Did you mean present?` + then + never,
		"om1/bucket/b!=deleted":                  "Yes, it is so at the start.",
	} {
		if got := ask.Says(search(t, "hdds-17458", question, explore.Options{})); got != want {
			t.Errorf("%s:\n got %s\nwant %s", question, got, want)
		}
	}
}

func search(t testing.TB, scenario, question string, o explore.Options) explore.Result {
	t.Helper()
	m := engine.Find(scenarios.All(), scenario).Default().Machine()
	q, err := ask.Parse(question)
	if err != nil {
		t.Fatal(err)
	}
	b, err := ask.Bind(q, m.View(m.Start(), nil))
	if err != nil {
		t.Fatal(err)
	}
	return b.Search(t.Context(), m, o)
}

// BenchmarkAsk asks every state of a setup of each report, up to 100,000, on two threads.
func BenchmarkAsk(b *testing.B) {
	for _, s := range scenarios.All() {
		b.Run(s.ID, func(b *testing.B) {
			m := s.Default().Machine()
			v := m.View(m.Start(), nil)
			var q ask.Question
			for c := range v.Cells() {
				if !c.Tally {
					q = ask.Question{{Key: c.Full(), Is: ask.Is, Value: "never"}}
				}
			}
			bound, err := ask.Bind(q, v)
			if err != nil {
				b.Fatal(err)
			}
			states := 0
			for b.Loop() {
				states += bound.Search(b.Context(), m, explore.Options{Threads: 2, MaxStates: 100_000}).States
			}
			b.ReportMetric(float64(states)/b.Elapsed().Seconds(), "states/s")
		})
	}
}
