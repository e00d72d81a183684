package openview

import (
	"net/url"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// matchView holds the data of the page that matches logs.
type matchView struct {
	page.Frame
	URLs       *urls.URLs
	Scenario   *engine.Scenario
	Form       url.Values // fields of the form; nil: nothing was given
	Earlier    url.Values // the hidden fields with the lines of the earlier search
	MaxSize    string     // size of all logs together
	MaxText    int64      // bytes of pasted text
	Problem    string     // what is wrong with what was given
	Unfolded   string     // ID of the details that the problem refers to; empty: none
	Limit      sizeLimit
	DropScript string       // address of the script for dropped files
	Result     *matchResult // nil: nothing was searched
}

// matchResult holds the lines that were read and the run that was found for them.
type matchResult struct {
	Lines  *match.Lines
	Found  match.Found
	Ahead  match.Ahead // of a run that fits
	Setups int         // number of candidate setups
	Unused []string    // a sentence for each pasted text that was left out
}

// typedText returns what a text field has. Under a result it is empty, since new text begins a new search.
func (v matchView) typedText(component string) string {
	if v.Result != nil {
		return ""
	}
	return v.Form.Get(fieldOf("text", component))
}

// hasComponentLog reports whether the form has text for one component.
func (v matchView) hasComponentLog() bool {
	return slices.ContainsFunc(match.Writers(v.Scenario), func(component string) bool { return v.typedText(component) != "" })
}

// maxUnexplainedLines limits how many unexplained log lines the page lists.
const maxUnexplainedLines = 30

// headline returns the answer as a heading.
func (r matchResult) headline() string {
	return sentences.Capitalize(strings.Replace(r.Found.Headline(), "no-sign:", "no sign:", 1))
}

// stepURL returns the address of a step of a run.
func (v matchView) stepURL(run engine.Schedule, step int) string {
	setup := v.Result.Found.Setup
	return v.URLs.Href(address.Of(setup.Scenario(), setup, run).AtStep(step))
}

// replayFittingRun returns the trace of the run that fits.
func (r matchResult) replayFittingRun() engine.Trace {
	return engine.Replay(r.Found.Setup.Machine(), r.Found.Fit.Schedule)
}
