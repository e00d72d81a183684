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
	"interleave/web/internal/places"
)

// matchView holds the data of the page that matches logs.
type matchView struct {
	page.Frame
	Places     *places.Places
	Scenario   *engine.Scenario
	Form       url.Values // fields of the form; nil: nothing was given
	MaxSize    string     // size of all logs together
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

// keepsLines reports whether the form's text fields are refilled with the lines of the uploaded files. They are not
// if logs are missing, because the next search would treat those lines as complete.
func (v matchView) keepsLines() bool { return v.Result != nil && !v.Result.Found.LacksLogs }

// componentFieldText returns the text for a component's log field. For uploaded files it returns
// their recognized lines, since a browser does not keep the files.
func (v matchView) componentFieldText(component string) string {
	given := v.Form.Get("text-" + component)
	if given != "" || !v.keepsLines() || v.Form.Get("text") != "" {
		return given
	}
	logs := v.Result.Lines.Logs()
	i := slices.IndexFunc(logs, func(l match.Written) bool { return l.Component == component })
	if i < 0 {
		return ""
	}
	return logs[i].Log.String()
}

// combinedFieldText returns the text for the field that takes the logs of all components. For
// uploaded files it returns the recognized lines of the nodes that have no field of their own.
func (v matchView) combinedFieldText() string {
	given := v.Form.Get("text")
	if given != "" || !v.keepsLines() {
		return given
	}
	var b strings.Builder
	writers := match.Writers(v.Scenario)
	for _, l := range v.Result.Lines.Logs() {
		if !slices.Contains(writers, l.Component) {
			for line := range strings.Lines(l.Log.String()) {
				b.WriteString(l.Component + " | " + line)
			}
		}
	}
	return b.String()
}

// hasComponentLog reports whether a component has a log of its own in the form.
func (v matchView) hasComponentLog() bool {
	return slices.ContainsFunc(match.Writers(v.Scenario), func(component string) bool { return v.componentFieldText(component) != "" })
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
	return v.Places.Href(address.Of(setup.Scenario(), setup, run).At(step))
}

// replayFittingRun returns the trace of the run that fits.
func (r matchResult) replayFittingRun() engine.Trace {
	return engine.Replay(r.Found.Setup.Machine(), r.Found.Fit.Schedule)
}
