package cli

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/explore"
)

// describeWidest says which field of the state may have made a search so large, or returns "".
func describeWidest(w engine.Spread) string {
	switch {
	case w.Field == "":
		return ""
	case w.Wraps:
		return fmt.Sprintf("The field %s takes nearly all 256 values of an int8. If it is a counter, it wraps around: give it a bound.", w.Field)
	}
	return fmt.Sprintf("The field with the most values is %s, with at least %s.", w.Field, explore.Number(w.Values))
}

// widestInBrief returns the same for the line of progress.
func widestInBrief(w engine.Spread) string {
	if w.Field == "" {
		return ""
	}
	return fmt.Sprintf(" · most values: %s, %s", w.Field, explore.Number(w.Values))
}

// writeDiagnosis writes what an author should know beside the result of a search.
func (c checkResult) writeDiagnosis(out *textBuilder) {
	if text := describeWidest(c.result.Widest); text != "" {
		out.writeLine("\n", text)
	}
	if s := c.at.Scenario; s.Draft {
		for _, stale := range s.StalePresets() {
			out.writeEscaped("warning: ", stale)
		}
	}
}

// describeFailure returns the failure of a model on one line, with its position in the source.
func describeFailure(f *engine.Failure) string {
	switch where := f.Where(); {
	case where != "":
		return oneLine(f.Error()) + " (" + where + "; VIZ_STACK=1 prints the stack)"
	case f.Stack != nil:
		return oneLine(f.Error()) + " (VIZ_STACK=1 prints the stack)"
	}
	return oneLine(f.Error())
}
