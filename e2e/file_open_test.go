//go:build browser

package e2e_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// traces are runs that other tools have recorded.
const traces = "../engine/recorded/testdata/"

// choose puts files into the field of a form, as the dialog of the browser does.
func (tb *tab) choose(selector string, names ...string) {
	tb.t.Helper()
	for i, name := range names {
		path, err := filepath.Abs(traces + name)
		if err != nil {
			tb.t.Fatal(err)
		}
		names[i] = path
	}
	tb.wait(selector)
	tb.step("choose files", func(ctx context.Context) error {
		field, err := chromedp.Call(ctx, runtime.Evaluate, runtime.EvaluateParams{Expression: "document.querySelector(" + quote(selector) + ")"})
		if err != nil {
			return err
		}
		_, err = chromedp.Call(ctx, dom.SetFileInputFiles, dom.SetFileInputFilesParams{Files: names, ObjectID: field.Result.ObjectID})
		return err
	})
}

// TestOpenYourOwn opens the run of another tool from the start page, steps through it, reads
// the text of an action, shares a step and saves it: with a script and without.
func TestOpenYourOwn(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/")
		tb.click(`.bar a[href$="/import"]`)
		tb.choose("[type=file]", "commit-shipped.out", "Commit.tla")
		tb.click("button.primary")
		settled(tb, s)
		says(t, tb, "#verdict", "Invariant Agreement is violated in step 7.")
		says(t, tb, ".stage", "n1", "n2", "committed", "aborted")
		tb.click("#go-back")
		tb.wait(`#view[data-step="6"]`)
		says(t, tb, ".steplist .fut", "TimeOut(n2)")
		tb.unfold("steps")
		says(t, tb, "#steps", "Recorded by TLC: the file has no other interleavings.")
		says(t, tb, "#steps", "Receive(n) ==") // as the specification has it
		state := tb.location()

		path, digest := makeShort(tb, state, "Too late", "")
		tb.open(base + path)
		tb.click("main .btn.primary")
		want(t, "the digest behind the short link", tb.attr("#view", "data-digest"), digest)

		file, _, _ := strings.Cut(state, "?")
		want(t, "whether the saved run is JSON", json.Valid([]byte(get(t, file+"/export?format=json"))), true)
		for _, format := range []string{"markdown", "html", "mermaid"} {
			if text := get(t, file+"/export?format="+format); !strings.Contains(text, "TimeOut") {
				t.Errorf("%s does not have the last action", format)
			}
		}
		tb.open(state + "&x=diagram")
		says(t, tb, "#steps", "TimeOut(n2)")
	})
}

// A pasted trace opens, and a picture in the trace is drawn with its state. Text that is not a trace gets an
// error message and stays in the form.
func TestOpenPasted(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	text, err := os.ReadFile(traces + "token-picture.out")
	if err != nil {
		t.Fatal(err)
	}
	tb.allowConsole("400 (Bad Request)")
	tb.open(base + "/import")
	tb.fill("textarea", "State 1 of nothing")
	tb.click("button.primary")
	says(t, tb, "[role=alert]", "This does not name its report: choose one.")
	want(t, "the text in the form", eval[string](tb, "document.querySelector('textarea').value"), "State 1 of nothing")
	tb.fill("textarea", string(text))
	tb.click("button.primary")
	says(t, tb, "#verdict", "Steps 7 to 12 repeat forever. That violates AllDone.")
	want(t, "whether the picture is drawn", eval[bool](tb, "document.querySelector('.portrait').naturalWidth > 0"), true)
}
