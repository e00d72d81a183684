package enginetest

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/kit"
)

func TestMalformedKeyIsNamedOnce(t *testing.T) {
	s := &engine.Scenario{Switches: kit.Versions(kit.Replicas("m", 3), engine.Option{Key: "v3.5.3"})}
	want := []string{`the choice "v3.5.3" is part of links, so it may have only a-z, 0-9 and hyphens: call it "v3-5-3"`}
	if got := malformedKeys(s); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOtherEventsNamesTheRemedy(t *testing.T) {
	ticks := func(each []engine.Arg, n int) engine.Machine {
		return engine.Compile(engine.Model[int8]{Actions: kit.OnReplicas(each, n, []engine.Action[int8]{{
			Name: "tick", Key: "t", Do: func(*int8, engine.At, *engine.Recorder) {},
			Unless: func(*int8, engine.At) engine.Reason { return engine.Reason{} },
		}})})
	}
	two := kit.Replicas("m", 2)
	if got := eventListFault(ticks(two, 2), ticks(two[:1], 1)); !strings.Contains(got, "Action.Absent") {
		t.Errorf("a setup that declares fewer events gets %q, want a mention of Action.Absent", got)
	}
	one := ticks(two, 1)
	got := eventListFault(ticks(two, 2), one)
	absent := one.Events()[1].Absent
	if got != "" || absent != "this setup has no m2" {
		t.Errorf("a setup that switches an event off gets %q and the reason %q, want no fault and %q", got, absent, "this setup has no m2")
	}
}
