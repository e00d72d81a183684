package patch

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/patchspec"
)

// pointKeys are the words with which an indented line of a point can begin.
var pointKeys = []string{
	"kind", "preset", "set", "then", "search", "rule", "unlike", "cell", "step", "claim", "headline", "short", "row", "if", "note",
	"patched-if", "run", "needs", "recorded", "control", "partly", "outside", "evidence", "new", "old", "default",
}

// checkSyntax returns the first mistake in the text of a point, or nil.
func checkSyntax(s *engine.Scenario, point patchspec.Statement) error {
	isPoint := point.IsAboutFailure() || point.Topic == patchspec.Reproduced || point.Topic == patchspec.Fixes
	if !isPoint || point.Says == "" && !point.IsImplied {
		return errors.New("a point begins with reproduced:, fixes:, leaves:, worsens: or finds: and then its words")
	}
	if line := point.UnknownLine(pointKeys...); line != "" {
		return fmt.Errorf("%q begins with none of %s", line, strings.Join(pointKeys, ", "))
	}
	switch {
	case point.Has("if"), point.Has("patched-if"), point.Has("note"):
		return errors.New("if and note take words, on the same line")
	case point.Value("partly") != "":
		return errors.New("partly takes no value: say in the point's words which part only the model has shown")
	case point.Value("default") != "":
		return errors.New("default takes no value: write needs if the default settings lack the failure")
	}
	if step := point.Value("step"); step != "" {
		if _, err := strconv.Atoi(step); err != nil {
			return fmt.Errorf("step takes a number, and not %q", step)
		}
	}
	if point.Has("old") && (point.Topic != patchspec.Leaves || point.Kind() != patchspec.Gap || point.IsNew()) {
		return errors.New("only a gap under leaves: that is not new can be old")
	}
	for _, codes := range point.Values("run") {
		if _, unknown := s.Schedule(codes); len(unknown) > 0 {
			return fmt.Errorf("run takes the codes of events, and not %q", codes)
		}
	}
	for _, id := range point.Values("claim") {
		if !slices.ContainsFunc(s.Claims, func(c claim.Claim) bool { return c.ID == id }) {
			return fmt.Errorf("there is no claim %q", id)
		}
	}
	return errors.Join(checkKind(point), checkOutside(point), checkNeeds(s, point))
}

func checkKind(point patchspec.Statement) error {
	switch kind := point.Kind(); {
	case point.Value("kind") == "":
		return nil
	case kind == "":
		return fmt.Errorf("the kind %q is none of gap, limit, cost, other and note", point.Value("kind"))
	case kind != patchspec.Note && !point.IsAboutFailure():
		return fmt.Errorf("a point of %s: can only be of the kind note", point.Topic)
	case point.IsNew() && (kind == patchspec.Limit || kind == patchspec.Cost):
		return errors.New("it cannot be both new and stated in the ticket")
	}
	return nil
}

// checkOutside checks a point about a case beyond the model's bounds. Nothing verifies its evidence, so it must not
// pass for a fix, or for something that a run has shown.
func checkOutside(point patchspec.Statement) error {
	outside := point.Value("outside")
	evidence := point.Value("evidence")
	switch {
	case outside+evidence == "":
		return nil
	case outside == "" || evidence == "":
		return errors.New("a point beyond the model's bounds needs both outside and evidence")
	case point.Topic != patchspec.Finds:
		return errors.New("only a point of finds: can lie outside the model's bounds")
	case point.Value("preset")+point.Value("search")+point.Value("recorded") != "":
		return errors.New("a point outside the model's bounds has no preset, search or recording")
	}
	return nil
}

// checkNeeds returns an error unless the line "needs" names a choice of a setting, and what the patch misses.
func checkNeeds(s *engine.Scenario, point patchspec.Statement) error {
	needs := point.Value("needs")
	if needs == "" {
		return nil
	}
	if point.Has("default") {
		return errors.New("it cannot both need an option and happen by default")
	}
	option, missed, _ := strings.Cut(needs, ": ")
	key, _, _ := strings.Cut(option, "=")
	isSetting := slices.ContainsFunc(s.Settings, func(sw engine.Switch) bool { return sw.Key == key })
	if !isSetting || missed == "" {
		return fmt.Errorf("needs takes KEY=CHOICE: WORDS, with the key of a setting, and not %q", needs)
	}
	_, err := s.Setup(option)
	return err
}
