// Package printed chooses what the terminal and the text exports say about a run.
//
// A run has two accounts: the released account, which JSON has, and the account of pages. The released account counts
// a run that only waits for the end of a fault as a failure or a fix, and it ignores stalls. Scripts may read its
// sentences, so this package keeps each sentence unless the account of pages reaches a different conclusion. In that
// case it uses the page's sentence. If the report has corrected a clause of an ending, only that clause changes.
package printed

import (
	"slices"
	"strings"
	"sync"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/internal/answertext"
	"interleave/engine/sentences"
)

// Account holds both accounts of one run, and chooses between them for printed output. It is not safe for
// concurrent use.
type Account struct {
	Released *analysis.Account
	Second   *Account // of the other run if the address compares two, or nil

	page func() *analysis.Account
}

// NewAccount is like [analysis.NewAccount]. It makes the account of pages only when that is needed.
func NewAccount(source analysis.Source, at address.Address) *Account {
	source = newCachingSource(source)
	a := &Account{Released: analysis.NewAccount(source, at)}
	a.page = sync.OnceValue(func() *analysis.Account { return analysis.NewPageAccount(source, at) })
	if a.Released.Second != nil {
		a.Second = &Account{Released: a.Released.Second, page: func() *analysis.Account { return a.page().Second }}
	}
	return a
}

// Outcomes returns the forecast whose outcomes to print, or nil for an opened file.
func (a *Account) Outcomes() *analysis.Forecast {
	if f := a.Released.Forecast; f == nil || haveSameOutcomes(f, a.page().Forecast) {
		return f
	}
	return a.page().Forecast
}

// haveSameOutcomes reports whether two forecasts of one run give each step the same outcome, and have equally many
// violations at the end. The second check is for a run that fails and later waits. Excusing that wait changes no
// outcome, but removes a violation at the end.
func haveSameOutcomes(a, b *analysis.Forecast) bool {
	end := a.Trace.Len()
	if end != b.Trace.Len() || len(a.Trace.Broken(end)) != len(b.Trace.Broken(end)) {
		return false
	}
	for step := range a.Trace.Steps {
		if a.At(step) != b.At(step) {
			return false
		}
	}
	return true
}

// Flags returns the flags of [Account.Outcomes], which must not be nil. A failure that is not the report's bug gets
// the label that pages use, because the released label would name the report's bug.
func (a *Account) Flags() []analysis.Flag {
	flags := a.Outcomes().Flags()
	onPage := a.page().Forecast.Flags()
	for _, flag := range onPage {
		if flag.Kind != analysis.FlagHarm || !a.page().Summarize(flag.Step).IsOtherProblem {
			continue
		}
		if i := slices.IndexFunc(flags, func(f analysis.Flag) bool { return f.Kind == flag.Kind && f.Step == flag.Step }); i >= 0 {
			flags[i] = flag
		}
	}
	return flags
}

// Endings is like [analysis.Account.Endings].
func (a *Account) Endings() []analysis.NamedEnding {
	all := a.Released.Endings()
	if all == nil {
		return nil
	}
	for i, e := range a.page().Endings() {
		if old := &all[i]; old.Sign != e.Sign || old.Step != e.Step || factsOf(old.Conclusion) != factsOf(e.Conclusion) {
			old.Ending = e.Ending
			old.Text = e.Conclusion.String()
		} else {
			old.Text = a.correctClause(*old)
		}
	}
	all[0].Sign = a.reviseSign(all[0].Sign, true)
	return all
}

// correctClause returns the text of a released ending. If the text says what happens instead of the failure, that
// clause is reworded as the report's answer.txt says. The rest of the sentence stays, even if pages word it differently.
func (a *Account) correctClause(e analysis.NamedEnding) string {
	clause := insteadClause(e.Conclusion)
	if clause == "" {
		return e.Text
	}
	corrected := answertext.RewordWhole(a.Released.At.Scenario.Answer, clause)
	return strings.NewReplacer(clause, corrected, sentences.Capitalize(clause), sentences.Capitalize(corrected)).Replace(e.Text)
}

// insteadClause returns the model's words for what happens instead of the failure, or "".
func insteadClause(c analysis.Conclusion) string {
	passesPlainly := c.Kind == analysis.RunPasses && c.Caveat == 0
	if c.Kind == analysis.RunAvoidsBug || passesPlainly {
		return c.Detail
	}
	return c.Achieved
}

// factsOf returns a conclusion for comparison. It clears the texts, and the fields that only refine a page's wording.
func factsOf(c analysis.Conclusion) analysis.Conclusion {
	c.Detail = ""
	c.Achieved = ""
	c.WaitsFor = ""
	c.MayStall = false
	return c
}

// A NamedOutlook is the outlook of the same step in other versions.
type NamedOutlook struct {
	*analysis.Outlook
	Versions string // as in [analysis.NamedEnding]
}

// Outlook is like [analysis.Account.Outlook]. If the search is incomplete, a page may still have a counterexample
// that it found in another version and replayed in this version. In that case own has that counterexample, and others
// has the outlooks of the other versions that can fail.
func (a *Account) Outlook() (own *analysis.Outlook, others []NamedOutlook) {
	own, others = a.chooseOutlook()
	if own == nil {
		return nil, others
	}
	if a.reviseSign(own.Sign, false) != own.Sign {
		own = new(*own)
		own.Sign = analysis.NoSign // ▲ would contradict the sentence, which is about this run alone
	}
	return own, others
}

// chooseOutlook returns the released outlook, unless the account of pages reaches another conclusion.
func (a *Account) chooseOutlook() (own *analysis.Outlook, others []NamedOutlook) {
	old := a.Released.Outlook()
	if old == nil || old.Failure != nil {
		return old, nil
	}
	own = a.page().Outlook()
	if own != nil && own.Conclusion.Kind == analysis.SearchIncomplete {
		if borrowed, others := a.findCounterexamples(); borrowed != nil {
			return inPageWords(borrowed), others
		}
	}
	if own != nil && isSameOutlook(own, old) {
		return old, nil
	}
	return inPageWords(own), nil
}

// isSameOutlook reports whether two outlooks differ at most in their words.
func isSameOutlook(a, b *analysis.Outlook) bool {
	isSameAnswer := a.Harm == b.Harm && a.Sign == b.Sign
	return isSameAnswer && slices.Equal(a.Way, b.Way) && factsOf(a.Conclusion) == factsOf(b.Conclusion)
}

// findCounterexamples returns the outlooks of the page's boxes that have a counterexample.
func (a *Account) findCounterexamples() (own *analysis.Outlook, others []NamedOutlook) {
	for _, box := range a.page().Judge(false).Boxes {
		if box.Outlook == nil || box.Outlook.Harm != analysis.HarmPossible {
			continue
		}
		if box.Setup == a.Released.At.Setup {
			own = box.Outlook
		} else {
			others = append(others, NamedOutlook{inPageWords(box.Outlook), a.Released.Under(box.Setup).Endings()[0].Versions})
		}
	}
	return own, others
}

// inPageWords returns a copy of o with the text that pages have. o may be nil.
func inPageWords(o *analysis.Outlook) *analysis.Outlook {
	if o == nil {
		return nil
	}
	worded := *o
	worded.Text = o.Conclusion.String()
	return &worded
}
