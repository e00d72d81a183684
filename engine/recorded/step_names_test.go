package recorded_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/scene/nested"
)

func TestStepsAreNamedByAVariable(t *testing.T) {
	for input, want := range map[string]string{
		"misread/action-variable.itf.json":                                                                                 "Fill Pour Overflow",
		tlcTrace(`: lastAction = <<"Init">>`, `Next: lastAction = <<"Vote", n1, 2>>`):                                      "Vote(n1, 2)",
		tlcTrace(`: recorder = [n |-> 0, pc |-> <<"Init">>]`, `Next: recorder = [n |-> 0, pc |-> <<"Elect", s1>>]`):        "Elect(s1)",
		tlcTrace(`: trace = <<>>`, `Next: trace = <<[kind |-> "a"]>>`, `Next: trace = <<[kind |-> "a"], [kind |-> "b"]>>`): "a b",
		tlcTrace(`: action = "Init"`, `Sell: action = "sold"`):                                                             "Sell",
		tlcTrace(`: light = "red"`, `Next: light = "green"`):                                                               "Next",
	} {
		if got := labels(replayed(openInput(t, input))); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	s := opened(t, "misread/action-variable.itf.json")
	setup, err := s.Setup("names=none")
	if err != nil {
		t.Fatal(err)
	}
	steps := labels(engine.Replay(setup.Machine(), s.Run))
	if want := "step step step"; steps != want {
		t.Errorf("without the guess the steps are %q, want %q", steps, want)
	}
	codes := s.Codes(s.Run)
	if want := "s1.s2.s3"; codes != want {
		t.Errorf("the run has the codes %q, want %q", codes, want)
	}
	if s.Run[0] != "step:step" {
		t.Errorf("the first event is %v, want step:step", s.Run[0])
	}
}

func TestLongChoicesAndVariantsShowTheirContent(t *testing.T) {
	const message = `{"tag":"ParticipantPreparedToCommit","value":"p2"}`
	state := func(inbox, picks string) string {
		return fmt.Sprintf(`{"n":{"#map":[["p1",0],["p2",0]]},"inbox":{"#map":[["p1",{"#set":[%s]}],["p2",{"#set":[]}]]},"mbt::actionTaken":"step","mbt::nondetPicks":{%s}}`, inbox, picks)
	}
	const transition = `{"effects":[{"tag":"Broadcast","value":` + message + `}],"post_state":{"stage":"prepared"}}`
	picks := `"transition":{"tag":"Some","value":` + transition + `},"v":{"tag":"Some","value":"p2"}`
	run := replayed(openText(t, `{"vars":["n"],"states":[`+state("", "")+","+state(message, picks)+"]}"))
	steps := labels(run)
	if want := "step with v = p2, transition = Broadcast ParticipantPreparedToCommit …"; steps != want {
		t.Errorf("got %q, want %q", steps, want)
	}
	got := sceneAt(t, run, 1).Node("p1").Place("inbox").Tree.Members[0].Text
	if want := "ParticipantPreparedToCommit (p2)"; got != want {
		t.Errorf("the message reads %q, want %q", got, want)
	}
}

func TestDecidingChangeStandsBesideItsPeers(t *testing.T) {
	run := replayed(opened(t, "misread/crowded-inbox.itf.json"))
	s := sceneAt(t, run, run.Len())
	want := []nested.ComparedRow{{
		Path:   "s.system.choice",
		Values: []nested.ComparedValue{{Text: "chose_tea"}, {Text: "chose_mate", Was: "open", Changed: true}, {Text: "open"}},
	}}
	if s.Comparison() == nil || !reflect.DeepEqual(s.Comparison().Rows, want) {
		t.Errorf("the comparison is %+v, want the rows %+v", s.Comparison(), want)
	}
	mail := s.Node("p1").Place("s.messages").Tree.Members
	if shown := slices.DeleteFunc(slices.Clone(mail), func(m nested.Tree) bool { return m.Tucked }); len(mail) < 20 || len(shown) != 3 {
		t.Errorf("%d of %d messages are shown, want 3 of at least 20", len(shown), len(mail))
	}
	if small := sceneAt(t, replayed(opened(t, "drawn/shop.out")), 1); small.Comparison() != nil {
		t.Errorf("nodes that fit the window have the comparison %+v, want none", small.Comparison())
	}
}
