package notes_test

import (
	"bytes"
	"compress/zlib"
	"errors"
	"fmt"
	"math/big"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/notestest"
	"interleave/scenarios/hdds17458"
)

func mustPack(t testing.TB, d notes.Draft) string {
	t.Helper()
	packed, err := d.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return packed
}

func TestRoundTrip(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	s := hdds17458.Scenario()
	form := regexp.MustCompile(`^1\.\d+\.[0-9a-zA-Z]+$`)
	for range 200 {
		want := notestest.Random(random, "k=14&p=report", "v=om1.wait&e=a1")
		link := address.Chapter{Scenario: s, Name: address.NoteName(2), Text: mustPack(t, want)}.String()
		path, query, _ := strings.Cut(link, "?")
		at, err := address.ParseChapter([]*engine.Scenario{s}, path, query+").") // as at the end of a sentence
		if err != nil {
			t.Fatal(err)
		}
		got, whole, err := notes.Unpack(at.Text)
		if err != nil {
			t.Fatalf("unpacking %s: %v", link, err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("notes of %s mismatch (-want +got):\n%s", link, diff)
		}
		if !form.MatchString(whole) {
			t.Fatalf("the packed text is %q, want it to match %s", whole, form)
		}
		if !strings.HasSuffix(link, whole) {
			t.Fatalf("Unpack returned the packed text %q, want the end of %s", whole, link)
		}
	}
}

// TestVersion1 reads a link as the first release with notes wrote it. It must never change.
func TestVersion1(t *testing.T) {
	const packed = "1.180.yG5sQXaYyAErGCKYOTpWISfosPCtatbDLXCf8qEt73R2TyPMjdcbQiTRQfKOylIvTt9frnG9ASkVsL3fJNs6v9nJ2KdpEKaqtQPCh6ZUDZetbEDgxMUkdlBy7eKHmp29OUefDJIcFT8kGfPixFblHBSgi2bCyrmCJuEQwWT55CzGaJxhlUnK"
	want := notes.Draft{Notes: []notes.Note{{
		Title: "Grüße", Text: "om2 has `a marker`.\n缓存", At: "k=14&p=report", Places: []notes.Place{{Node: "om2", Title: "Table cache"}},
	}}}
	if got, _, err := notes.Unpack(packed); err != nil || !cmp.Equal(got, want) {
		t.Errorf("Unpack = %+v, %v; want %+v, which now packs as\n%s", got, err, want, mustPack(t, want))
	}
}

func TestEveryCutIsNoticed(t *testing.T) {
	packed := mustPack(t, notestest.Random(rand.New(rand.NewPCG(3, 4)), ""))
	for n := range len(packed) {
		if _, _, err := notes.Unpack(packed[:n]); !errors.Is(err, notes.ErrCut) {
			t.Fatalf("after %d of %d characters: got the error %v, want %v", n, len(packed), err, notes.ErrCut)
		}
	}
}

// packRaw packs any text, without the limits of Pack.
func packRaw(text string) string {
	var b bytes.Buffer
	w := zlib.NewWriter(&b)
	_, _ = w.Write([]byte(text)) // into memory
	_ = w.Close()
	digits := new(big.Int).SetBytes(b.Bytes()).Text(62)
	return fmt.Sprintf("1.%d.%s", len(digits), digits)
}

func TestRefusals(t *testing.T) {
	good := packRaw(`{"notes":[{"title":"a"}]}`)
	for name, c := range map[string]struct {
		packed string
		want   error
	}{
		"good":           {good, nil},
		"newer":          {"2" + good[1:], notes.ErrNewer},
		"changed":        {good[:12] + "00" + good[14:], notes.ErrDamaged},
		"no number":      {"1.3.a-b", notes.ErrDamaged},
		"no JSON":        {packRaw("notes"), notes.ErrDamaged},
		"no notes":       {packRaw("{}"), notes.ErrDamaged},
		"expands":        {packRaw(`{"notes":[{"text":"` + strings.Repeat("a", 4<<20) + `"}]}`), notes.ErrTooLarge},
		"too many notes": {packRaw(`{"notes":[` + strings.Repeat("{},", notes.MaxNotes) + "{}]}"), notes.ErrTooLarge},
		"too long":       {"1.999999999.a", notes.ErrTooLarge},
	} {
		if _, _, err := notes.Unpack(c.packed); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

func FuzzUnpack(f *testing.F) {
	const text = `{"notes":[{"title":"a","text":"b","at":"k=14&p=report","places":[{"node":"om1","title":"RocksDB"}]}]}`
	f.Add(packRaw(text), text)
	s := hdds17458.Scenario()
	f.Fuzz(func(t *testing.T, packed, text string) {
		for _, packed := range []string{packed, packRaw(text)} { // the second one gets past the checksum
			d, whole, err := notes.Unpack(packed)
			if err != nil {
				continue
			}
			if again, _, err := notes.Unpack(whole); err != nil || !cmp.Equal(again, d) || len(d.Stops(s)) > notes.MaxNotes {
				t.Errorf("%q is read as %+v, and its whole form as %+v, %v; want the same notes, at most %d",
					packed, d, again, err, notes.MaxNotes)
			}
		}
	})
}

func TestHTMLHasOnlyBreaksAndCode(t *testing.T) {
	const want = "<p dir=\"auto\">a &lt;b&gt; <code dir=\"ltr\">x &amp; y</code><br>\n`z</p>"
	if got := notes.HTML("a <b> `x & y`\n`z"); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestNoteOutlivesItsStep(t *testing.T) {
	stop := notes.Draft{Notes: []notes.Note{{Text: "kept\x1b", At: "v=om1.gone"}}}.Stops(hdds17458.Scenario())[0]
	if stop.Title != "Note 1" {
		t.Errorf("Title = %q, want %q", stop.Title, "Note 1")
	}
	if want := `kept\u001b`; stop.Text != want {
		t.Errorf("Text = %q, want %q", stop.Text, want)
	}
	if stop.Problem == "" {
		t.Error("Problem is empty, want a complaint about the unknown version")
	}
	if stop.State.Step != 0 {
		t.Errorf("the note is at step %d, want 0", stop.State.Step)
	}
}

func TestPlacesOutliveTheirTitles(t *testing.T) {
	drawing := scene.Scene{Nodes: []scene.Node{
		{Key: "om1", Places: []scene.Place{{Title: "Cache", Key: "table-cache"}, {Title: "Disk", Was: []string{"rocksdb", "scm/term-2"}}}},
		{Key: "file", Places: []scene.Place{{Title: "Msg", Tree: &nested.Tree{}}, {Title: "msg", Tree: &nested.Tree{}}}},
	}}
	for place, want := range map[notes.Place]string{
		{Node: "om1", Title: "Table cache"}:              "table-cache",
		{Node: "om1", Title: "Disk", Key: "table-cache"}: "table-cache",
		{Node: "om1", Title: "RocksDB"}:                  "disk",
		{Node: "scm", Title: "Term 2"}:                   "disk",
		{Node: "om2", Title: "RocksDB"}:                  "",
		{Node: "file", Title: "Msg"}:                     "Msg",
	} {
		got := ""
		for _, p := range (notes.Note{Places: []notes.Place{place}}).PlacesIn(drawing) {
			got += p.Key
		}
		if got != want {
			t.Errorf("%+v leads to %q, want %q", place, got, want)
		}
	}
}

func TestCodeKeepsItsShape(t *testing.T) {
	const want = "<p dir=\"auto\">&nbsp;&nbsp;a</p><pre dir=\"ltr\"><code>if x {\n\n\t`y` &lt; 1\n}</code></pre><p dir=\"auto\"><code dir=\"ltr\">bc</code></p>"
	note := notes.Note{Title: "`a` <", Text: "  a\n```go\nif x {\n\n\t`y` < 1\n}\n```\n`b``c`"}
	stop := notes.Draft{Notes: []notes.Note{note}}.Stops(hdds17458.Scenario())[0]
	if got := notes.HTML(stop.Text); got != want {
		t.Errorf("HTML = %q, want %q", got, want)
	}
	if want := `<code dir="ltr">a</code> &lt;`; stop.TitleHTML() != want {
		t.Errorf("TitleHTML = %q, want %q", stop.TitleHTML(), want)
	}
	if want := "a <"; stop.PlainTitle() != want {
		t.Errorf("PlainTitle = %q, want %q", stop.PlainTitle(), want)
	}
}

func TestJump(t *testing.T) {
	for at, want := range map[string]string{
		"e=a1.a1.a2":                  "",
		"e=a1":                        "Back to step 1.",
		"e=a1.a2":                     "Back to step 1, then a different interleaving.",
		"v=om1.wait.om2.wait&e=a1.a1": "Now patched.",
	} {
		stops := notes.Draft{Notes: []notes.Note{{At: "e=a1.a1"}, {At: at}}}.Stops(hdds17458.Scenario())
		if got := stops[1].Jump(stops[0], engine.Setup.Label); got != want {
			t.Errorf("%s: %q, want %q", at, got, want)
		}
	}
}
