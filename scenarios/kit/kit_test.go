package kit_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/scenarios/kit"
)

func TestNeeds(t *testing.T) {
	s := kit.Ready(engine.Scenario{
		ID: "x", Issue: "X", Title: "x", Area: "x",
		Settings: []engine.Switch{
			kit.OnOff("crash", "crashes", "an OM may go down"),
			{Key: "net", Choices: []engine.Option{{Key: "off"}, {Key: "direct"}, {Key: "queue"}}},
		},
		Build: func(engine.Setup) engine.Machine {
			return engine.Compile(engine.Model[int8]{View: func(*int8, engine.Tallies) engine.View { return engine.View{} }})
		},
	})
	for _, c := range []struct{ setup, got, want string }{
		{"", kit.Needs(setup(t, s, ""), "crash", "on"), "this setup has crash=off"},
		{"crash=on", kit.Needs(setup(t, s, "crash=on"), "crash", "on"), ""},
		{"net=direct", kit.Needs(setup(t, s, "net=direct"), "net", "queue"), "this setup has net=direct"},
		{"net=direct", kit.NotOff(setup(t, s, "net=direct"), "net"), ""},
		{"", kit.NotOff(setup(t, s, ""), "net"), "this setup has net=off"},
	} {
		if c.got != c.want {
			t.Errorf("%q: %q, want %q", c.setup, c.got, c.want)
		}
	}
}

func setup(t *testing.T, s *engine.Scenario, words string) engine.Setup {
	t.Helper()
	u, err := s.Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

func TestWords(t *testing.T) {
	if diff := cmp.Diff([]engine.Arg{{Name: "om1", Short: "1", N: 0}, {Name: "om2", Short: "2", N: 1}}, kit.Replicas("om", 2)); diff != "" {
		t.Error(diff)
	}
	got := []string{kit.YesNo(true), kit.YesNo(false), kit.List(""), kit.List("d1 d2")}
	if diff := cmp.Diff([]string{"yes", "no", "empty", "d1 d2"}, got); diff != "" {
		t.Error(diff)
	}
}
