//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"testing"
)

// A formTab is a tab of any browser, on a page with a form for files.
type formTab struct {
	t        *testing.T
	open     func(address string)
	evaluate func(expression string) string
	location func() string // unlike evaluate, it also answers while a page is being left
}

// await waits until an expression about a loaded and idle page gives a text.
func (f formTab) await(what, expression, want string) {
	f.t.Helper()
	source := `document.readyState === "complete" && !document.querySelector("[data-busy]") ? String(` + expression + `) : "a busy page"`
	awaitValue(f.t, what, func() string { return f.evaluate(source) }, want)
}

// awaitValue waits until a function returns a value.
func awaitValue[T comparable](t *testing.T, what string, read func() T, want T) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), stepTimeout)
	defer cancel()
	err := until(ctx, func() (string, error) {
		if got := read(); got != want {
			return fmt.Sprintf("got %#v, want %#v", got, want), nil
		}
		return "", nil
	})
	if err != nil {
		t.Fatalf("%s: %v", what, err)
	}
}

func (f formTab) wait(selector string) {
	f.t.Helper()
	f.await("wait for "+selector, "!!document.querySelector("+quote(selector)+")", "true")
}

// fill chooses a file and types a text.
func (f formTab) fill(name, content string) {
	f.t.Helper()
	f.wait(".import form")
	f.evaluate(fmt.Sprintf(`((name, content) => {
		const transfer = new DataTransfer();
		transfer.items.add(new File([content], name));
		const field = document.querySelector("[type=file]");
		field.files = transfer.files;
		field.dispatchEvent(new Event("change"));
		document.querySelector("textarea").focus();
		document.execCommand("insertText", false, "typed");
		return "";
	})(%s, %s)`, quote(name), quote(content)))
	f.wait(".chosen-files li")
}

// leave clicks a control, waits for an element of the next page, and goes Back.
func (f formTab) leave(control, next string) {
	f.t.Helper()
	form := f.location()
	isAtForm := func() bool { return f.location() == form }
	f.click(control)
	awaitValue(f.t, "whether the address is still "+form, isAtForm, false)
	f.wait(next)
	f.evaluate(`(window.isLeft = true, setTimeout(() => history.back()), "")`)
	awaitValue(f.t, "whether the address is again "+form, isAtForm, true)
	f.await("go Back", `!window.isLeft && !!document.querySelector(".import form")`, "true")
}

// click clicks in a later task, so that the script's answer does not get lost with the page.
func (f formTab) click(selector string) {
	f.t.Helper()
	f.evaluate(`(setTimeout(() => document.querySelector(` + quote(selector) + `).click()), "")`)
}

// wantForm checks the names in the list, the names in the field and the text, which bars separate.
func (f formTab) wantForm(what, content string) {
	f.t.Helper()
	want(f.t, "the form after "+what, f.evaluate(`[
		[...document.querySelectorAll(".chosen-files span")].map(e => e.textContent),
		[...document.querySelector("[type=file]").files].map(f => f.name),
		document.querySelector("textarea").value,
	].join("|")`), content)
}

// testBack goes Back to a form after typing, after a refusal and after a success.
func (f formTab) testBack(address, name, accepted, result string) {
	const help, submit = `.bar a[href*="/help"]`, ".import form .primary"
	filled := name + "|" + name + "|typed"
	f.open(address)
	f.fill(name, "\x1f")
	f.leave(help, "main:not(.import)")
	f.wantForm("typing", filled)

	f.click(submit)
	f.wait(".import [role=alert]")
	f.leave(help, "main:not(.import)")
	f.wantForm("a refusal", filled)

	f.click(".chosen-files button")
	f.wait(".chosen-files:empty")
	f.fill(name, accepted)
	f.leave(submit, result)
	f.wantForm("a success", "||")
}

// formBrowsers start a browser that keeps a page for Back.
var formBrowsers = map[string]func(t *testing.T) formTab{
	"Chromium": func(t *testing.T) formTab {
		tb := newWindow(t, scriptOn)
		tb.allowConsole("status of 400") // the worker of a static site gives no text for a status
		evaluate := func(expression string) string { return eval[string](tb, expression) }
		return formTab{t, tb.open, evaluate, tb.location}
	},
	"Firefox": func(t *testing.T) formTab {
		r := startFirefox(t, 768)
		location := func() string { return r.evaluate("location.href") }
		return formTab{t, r.webDriver.open, r.evaluate, location}
	},
	"WebKit": func(t *testing.T) formTab {
		w := startWebKit(t, "").webDriver.(*webKit)
		return formTab{t, w.open, w.evaluate, w.location}
	},
}

// Back empties a form only if it has opened something.
func TestBackKeepsWhatWasNotAccepted(t *testing.T) {
	t.Parallel()
	for name, start := range formBrowsers {
		t.Run(name, func(t *testing.T) {
			f := start(t)
			f.testBack(common(t)+"/import", "Garden.out", fileText(t, traces+"garden/Garden.out"), "#view")
			// The answer has the same path, so only a query tells the two pages apart.
			f.testBack(common(t)+"/s/hdds-17458/match?form", "om1.log", refused, ".diagnosis")
		})
	}
}

func (s *staticSite) testBackToForm(t *testing.T) {
	for name, start := range formBrowsers {
		t.Run(name, func(t *testing.T) {
			f := start(t)
			f.open(at(s.base, "e=a1.a2&k=1"))
			f.wait("html[data-engine=ready]")
			f.testBack(s.base+"/import", "Garden.out", fileText(t, traces+"garden/Garden.out"), "#view")
		})
	}
}

// When Firefox loads a page again for Back, it restores the files that its fields had when it was left.
func TestBackEmptiesAFormThatFirefoxLoadsAgain(t *testing.T) {
	t.Parallel()
	f := formBrowsers["Firefox"](t)
	f.open(common(t) + "/import")
	f.fill("Garden.out", fileText(t, traces+"garden/Garden.out"))
	f.evaluate(`(window.onunload = () => {}, "")`) // Firefox keeps no page with such a handler
	f.leave(".import form .primary", "#view")
	want(t, "whether the page was loaded again", f.evaluate("String(!window.onunload)"), "true")
	f.wantForm("a success", "||")
}
