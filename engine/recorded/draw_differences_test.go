package recorded_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/scene/nested"
)

// longLog returns a sequence of 40 entries.
func longLog(entry func(position int) string) string {
	return "<<" + repeat(40, ", ", func(i int) string { return entry(i + 1) }) + ">>"
}

// numberedSlots returns 40 slots from 0. The first ones hold the digits, and the others 0.
func numberedSlots(digits string) string {
	digits += strings.Repeat("0", 40)
	return "(" + repeat(40, " @@ ", func(i int) string { return fmt.Sprintf("%d :> %c", i, digits[i]) }) + ")"
}

func TestCaptionsNameEachFirstDifference(t *testing.T) {
	tuples := func(own string, conflict int) string {
		return longLog(func(n int) string { return fmt.Sprintf("<<%t, %s>>", n == conflict, own) })
	}
	slots := func(a, b, c string) string {
		return fmt.Sprintf("Go(a): log = (a :> %s @@ b :> %s @@ c :> %s)", numberedSlots(a), numberedSlots(b), numberedSlots(c))
	}
	ones := strings.Repeat("1", 20)
	for _, c := range []struct{ name, input, caption, shown string }{
		{name: "bookkeeping", input: "rows/local-field.out", caption: "seenBy differs at entry 1, op at 10", shown: "1 10"},
		{name: "numbered slots", input: "rows/slots.out", caption: "differs at entry 2", shown: "2"},
		{name: "numbered processes", input: "rows/numbered.out", caption: "differs at entry 1; process 2 is shorter", shown: "1"},
		{name: "two fields at once", input: "rows/logs.out", caption: "epoch and key differ at entry 6; c is shorter", shown: "6"},
		{
			name:    "bookkeeping in tuples",
			input:   logsOf(tuples("p", 0), "<<>>", tuples("q", 30)),
			caption: "field 2 differs at entry 1, field 1 at 30",
			shown:   "1 30",
		},
		{
			name:    "bookkeeping and a missing entry",
			input:   logsOf("<<[by |-> p], [by |-> p]>>", "<<>>", "<<[by |-> q]>>"),
			caption: "by differs at entry 1; b lacks entry 2",
			shown:   "1",
		},
		{
			name:    "a gap that begins inside a fold",
			input:   "rows/partly-filled-fold.out",
			caption: "term differs at entry 4; c is shorter; b lacks entries 13–30",
			shown:   "4",
		},
		{
			name:    "unused slots before a conflict",
			input:   tlcTrace(slots("", "", ""), slots(ones+"1", ones+"2", "1")),
			caption: "differs at entry 1, and at 20",
			shown:   "1 20",
		},
		{
			name:    "a record and a word",
			input:   logsOf("<<[op |-> p], [op |-> p]>>", "<<>>", "<<noop, [op |-> q]>>"),
			caption: "differs at entry 1, op at 2",
			shown:   "1 2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := openInput(t, c.input)
			page := strings.NewReplacer(`\u2260`, "≠", "&#8800;", "≠", `\u2013`, "–", "&#8211;", "–").Replace(exported(t, "html", s))
			captions := regexp.MustCompile(`≠ [^<\\]*at entry[^<\\]*`).FindAllString(page, -1)
			if !slices.Contains(captions, "≠ "+c.caption) {
				t.Fatalf("got %q, want %q", captions, c.caption)
			}
			columns := lastColumns(t, s)
			for name := range strings.FieldsSeq(c.shown) {
				if !slices.Contains(columns[0].Slots, nested.AlignedSlot{Name: name, Relation: nested.Differs, Essential: true}) {
					t.Errorf("entry %s is not shown on all screens: %s", name, outlineColumns(columns))
				}
			}
		})
	}
}

// TestEachFieldShowsWhereItFirstDiffers has more such fields than an entry shows, in entries so wide
// that a row would have room for only two.
func TestEachFieldShowsWhereItFirstDiffers(t *testing.T) {
	log := func(own string) string {
		return longLog(func(n int) string {
			return "[" + repeat(5, ", ", func(f int) string {
				if n < 7*(f+1) {
					return fmt.Sprintf("field%d |-> theSameOnAllNodes", f)
				}
				return fmt.Sprintf("field%d |-> %s", f, own)
			}) + "]"
		})
	}
	columns := lastColumns(t, openText(t, logsOf(log("p"), "<<>>", log("q"))))
	for f := range 5 {
		i := slices.IndexFunc(columns[0].Slots, func(s nested.AlignedSlot) bool { return s.Name == fmt.Sprint(7*(f+1)) })
		isField := func(shown nested.AlignedField) bool { return shown.Differs && shown.Name == fmt.Sprint("field", f) }
		if i < 0 || !slices.ContainsFunc(columns[0].Rows["b"][i].Summary, isField) {
			t.Errorf("field%d is hidden in %s, want it shown where it first differs", f, outlineColumns(columns))
		}
	}
}

func TestUnusedSlotsFoldFirst(t *testing.T) {
	got := outlineColumns(lastColumns(t, openText(t, logsOf(numberedSlots("11223"), numberedSlots("1122"), numberedSlots("11223")))))
	if !strings.HasPrefix(got, "log= 0= 1= 2= 3= 4= ") || !strings.HasSuffix(got, "–39=") {
		t.Errorf("the columns are %q, want equal entries 0 to 4 first and an equal range up to 39 last", got)
	}
}
