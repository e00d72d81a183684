package reportview

import (
	"cmp"

	"interleave/engine/address"
	"interleave/engine/report/assess"
	"interleave/engine/report/checktable"
	"interleave/engine/sentences"
)

// An objection is a violation that the page's versions have in other settings than the page's.
type objection struct {
	says      string          // a clause that begins with those settings
	run       address.Address // shows the violation; it has no scenario if there is no such run
	isAtBound bool            // the run only reaches a bound of the model
}

// objectionElsewhere returns what keeps the page's versions from a ✓ although they pass in the page's settings. It
// prefers the failure that their row of the table shows. A run that only waits does not count, nor does one in
// settings that the real system cannot have.
func (v checkView) objectionElsewhere() (o objection, ok bool) {
	var inRow []checktable.Finding
	v.containFailure(func() { inRow = v.Table.OtherFailures(v.Setup, v.searchResultOf) })
	if len(inRow) > 0 {
		f := inRow[0]
		f.Settings = cmp.Or(f.Settings, "the default settings")
		return objection{says: v.describeFinding(f), run: f.Run}, true
	}
	for _, f := range v.failuresElsewhere() {
		if v.Table.AssumptionOf(f.Setup) != "" || v.onlyWaits(f.Setup) {
			continue
		}
		o.says = "with other settings, a property is violated"
		o.isAtBound = v.excuseOf(f.Setup, f.Answer).Bound != ""
		if f.Answer.HasSchedule() {
			o.run = address.Of(f.Setup.Scenario(), f.Setup, f.Answer.Schedule)
		}
		return o, true
	}
	return o, false
}

// holdingAnswer returns the headline for a setup in which every property holds.
func (v checkView) holdingAnswer() assess.Sign {
	if o, ok := v.objectionElsewhere(); ok {
		here := sentences.Capitalize(v.passingWords()) + " in these settings."
		if o.isAtBound {
			return assess.Sign{Tone: assess.Neutral, Says: here + " With other settings, the search is inconclusive."}
		}
		if v.Answer.Tone() == assess.Good && v.hasVersionsOf(v.Table.Patched()) { // a failure that it leaves changes no tone
			return v.allHolds(here + " The patch leaves a failure in other settings.")
		}
		return assess.Sign{Mark: "▲", Tone: assess.Warning, Says: here + " But " + o.says + "."}
	}
	says := "Every property holds in this case."
	for _, f := range v.failuresElsewhere() {
		if assumption := v.Table.AssumptionOf(f.Setup); assumption != "" {
			says = "This version holds here, as long as " + assumption + "."
		}
	}
	return v.allHolds(says)
}

// warnsOfOtherSettings reports whether a headline tells of a violation in other settings than the page's.
func warnsOfOtherSettings(headline assess.Sign) bool {
	return headline.Tone == assess.Warning && headline != onlyLatentDefect
}

// announcedRun returns the run of the violation in other settings, if the headline warns of one.
func (v checkView) announcedRun(headline assess.Sign) (run address.Address, ok bool) {
	if !warnsOfOtherSettings(headline) {
		return run, false
	}
	o, _ := v.objectionElsewhere()
	return o.run, o.run.Scenario != nil
}
