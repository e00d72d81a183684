package engine_test

import (
	"testing"

	"interleave/engine"
)

func TestStanding(t *testing.T) {
	for _, c := range []struct {
		standing engine.Standing
		want     string
	}{
		{
			standing: engine.Standing{},
			want:     "not looked up in Ozone yet",
		},
		{
			standing: engine.Standing{Commit: "0123abcd", Date: "2026-08-23"},
			want:     "open at Ozone 0123abcd (2026-08-23)",
		},
		{
			standing: engine.Standing{Commit: "0123abcd", Date: "2026-08-23", PullRequest: "1"},
			want:     "open at Ozone 0123abcd (2026-08-23), with a fix in pull request 1",
		},
		{
			standing: engine.Standing{Commit: "0123abcd", Date: "2026-10-01", Fixed: true, Release: "2.3.0", Unreleased: true},
			want:     "fixed by Ozone 0123abcd (2026-10-01), before any release had the bug",
		},
		{
			standing: engine.Standing{Commit: "0123abcd", Date: "2026-10-01", Fixed: true},
			want:     "fixed by Ozone 0123abcd (2026-10-01), in no release yet",
		},
		{
			standing: engine.Standing{Commit: "0123abcd", Date: "2026-10-01", Fixed: true, Release: "2.3.0"},
			want:     "fixed by Ozone 0123abcd (2026-10-01), in release 2.3.0",
		},
		{
			standing: engine.Standing{Fixed: true, Release: "2.3.0"},
			want:     "fixed in Ozone, in release 2.3.0",
		},
		{
			standing: engine.Standing{Commit: "0123abcd"},
			want:     "open at Ozone 0123abcd",
		},
		{
			standing: engine.Standing{Date: "2026-08-23"},
			want:     "open in Ozone (2026-08-23)",
		},
	} {
		if got := c.standing.In("Ozone"); got != c.want {
			t.Errorf("%+v is %q, want %q", c.standing, got, c.want)
		}
	}
}
