package recorded_test

import (
	"strings"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func TestVerdictOfITF(t *testing.T) {
	const (
		apalache = `"description": "Created by Apalache on Tue Mar 03"`
		harness  = `"description": "written by my test harness"`
	)
	const violated, unchecked = analysis.Violated, analysis.Unchecked
	ids := map[string]bool{} // whether the trace with each ID may be a counterexample
	for _, c := range []struct {
		name, meta string
		want       analysis.Status
		mayViolate bool
		passed     bool
	}{
		{name: "violation1.itf.json", meta: apalache, want: violated},
		{name: "violation.itf.json.gz", meta: apalache, want: violated},
		{name: "Counterexample2 (1).itf.json", meta: apalache, want: violated},
		{name: "violation1.itf.json", meta: harness, want: violated},
		{name: "example1.itf.json", meta: apalache, want: unchecked},
		{name: "bank-example12 (1).itf.json", meta: apalache, want: unchecked},
		{name: "good-run.itf.json", meta: apalache, want: unchecked, mayViolate: true},
		{name: "no-violation.itf.json", meta: apalache, want: unchecked, mayViolate: true},
		{name: "counter-example1.itf.json", meta: apalache, want: unchecked, mayViolate: true},
		{name: "", meta: apalache, want: unchecked, mayViolate: true},
		{name: "", meta: harness, want: unchecked, mayViolate: true},
		{name: "pasted text", meta: harness, want: unchecked, mayViolate: true},
		{name: "plain.itf.json", meta: harness, want: unchecked},
		{name: "run.itf.json", meta: `"status": "recorded"`, want: unchecked},
		{name: "example1.itf.json", meta: `"status": "violation"`, want: violated},
		{name: "run.itf.json", meta: `"status": "failed"`, want: violated},
		{name: "run.itf.json", meta: `"status": "violated"`, want: violated},
		{name: "violation1.itf.json", meta: `"status": "ok"`, want: unchecked, passed: true},
	} {
		files := []recorded.File{{Name: c.name, Content: []byte(`{"#meta": {` + c.meta + `}, "vars": ["x"], "states": [{"x": 0}, {"x": 1}]}`)}}
		s := mustOpen(t, files...)
		label := c.name + " with " + c.meta
		if got := statusOf(s); got != c.want {
			t.Errorf("%s is %s, want %s", label, got, c.want)
		}
		mayViolate := strings.Contains(strings.Join(s.Warnings, " "), "may be a counterexample")
		if mayViolate != c.mayViolate {
			t.Errorf("%s has the warnings %q, want one that it may be a counterexample: %t", label, s.Warnings, c.mayViolate)
		}
		if other, known := ids[s.ID]; known && other != mayViolate {
			t.Errorf("%s has the ID of a trace with another verdict", label)
		}
		ids[s.ID] = mayViolate
		if (traceinfo.Of(s).Recorded == "Apalache") != (c.meta == apalache) {
			t.Errorf("%s is said to be recorded by %s", label, traceinfo.Of(s).Recorded)
		}
		// Under the hash of its bytes, a trace was stored as a violation unless it said otherwise.
		stored := map[string]analysis.Status{recorded.Hash(files): violated}
		if c.passed {
			clear(stored)
		}
		stored[strings.TrimPrefix(s.ID, recorded.Prefix)] = c.want
		if c.want == unchecked && !c.passed && len(stored) != 2 {
			t.Errorf("%s has the ID under which it was stored as a violation", label)
		}
		for hash, want := range stored {
			if s, err := recorded.OpenStored(t.Context(), hash, files); err != nil || statusOf(s) != want {
				t.Errorf("%s, stored as %s, is not %s: %v", label, hash, want, err)
			}
		}
	}
}
