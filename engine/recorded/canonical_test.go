package recorded_test

import "testing"

func TestEqualValuesReadAlike(t *testing.T) {
	for name, input := range map[string]string{
		"fields":         "misread/field-order.out",
		"members":        tlcTrace(": x = (a :> {10, 9} @@ b :> {})", "Go(b): x = (a :> {10, 9} @@ b :> {9, 10})"),
		"an interval":    tlcTrace(": x = (a :> 1..2 @@ b :> {})", "Go(b): x = (a :> 1..2 @@ b :> {1, 2})"),
		"printed again":  tlcTrace(": x = (a :> {1, 2} @@ b :> {1, 2})", "Go(b): x = (a :> {1, 2} @@ b :> {2, 1})"),
		"lines of a log": `{"node":"a","event":"e","x":[{"p":1,"q":2}]}` + "\n" + `{"node":"b","event":"e","x":[{"q":2,"p":1}]}`,
	} {
		s := openInput(t, input)
		run := replayed(s)
		_, rows := run.View(run.Len()).Aligned("process")
		if rows[0].Differs || s.Revision != 6 {
			t.Errorf("%s: revision %d has %+v, want revision 6 and a row that does not differ", name, s.Revision, rows[0])
		}
		for _, c := range run.Changes(run.Len()) { // which a history compares
			if c.Key == "b/"+rows[0].Key && c.After != rows[0].Cells[0].Value {
				t.Errorf("%s: the step writes %s, want %s", name, c.After, rows[0].Cells[0].Value)
			}
		}
	}
}

func TestOtherValuesKeepTheOrderOfTheFile(t *testing.T) {
	s := openText(t, tlcTrace(": x = (a :> {2, 1} @@ b :> {})", "Go(b): x = (a :> {2, 1} @@ b :> {2, 1})"))
	if c, _ := replayed(s).View(1).Cell("b/x"); c.Value != "{2, 1}" || s.Revision != 1 {
		t.Errorf("revision %d has %s, want revision 1 with {2, 1}", s.Revision, c.Value)
	}
}

func TestMessageArrivesInAnotherOrderOfFields(t *testing.T) {
	input := tlcTrace(
		twoAtRest+"msgs = {}",
		"S(a): msgs = {"+yes+"}",
		"Wait(a): "+aActs+`msgs = {[src |-> a, dst |-> b, type |-> "yes"]}`,
		"R(b): msgs = {}",
	)
	got := flights(replayed(openText(t, input)))
	if want := "a>b yes 1-3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
