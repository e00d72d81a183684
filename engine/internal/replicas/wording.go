package replicas

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Sign returns the words beside the title of a column, such as "om2 lags". It is "" if nothing is compared,
// or if the cells differ in a way that has no name.
func (c Column) Sign() string {
	switch c.Relation {
	case Same, SameData:
		if c.hasUnnamedDifference() {
			return ""
		}
		return "= " + c.Equality()
	case Differs:
		return "≠ differs"
	case Lags:
		return c.lagSign()
	case Damaged:
		return clause(c.names, "is damaged", "are damaged")
	case Conflict:
		return "≠ conflict"
	case Diverged:
		return "✕ " + cmp.Or(clause(c.names, "claims too much", "claim too much"), "diverged")
	}
	return ""
}

// hasUnnamedDifference reports whether the cells differ in a way that may or may not matter, as caches do.
func (c Column) hasUnnamedDifference() bool { return c.Relation == SameData && c.unit[1] == "" }

// Equality returns the words for a column whose replicas agree, such as "same" or "same entries".
func (c Column) Equality() string {
	switch {
	case c.leftOut != nil:
		return "others same"
	case c.Relation == SameData:
		return "same " + c.unit[1]
	}
	return "same"
}

// isLagInUnits reports whether a lag can be told in the column's unit: as missing entries, or as a named index.
func (c Column) isLagInUnits() bool { return c.unit[1] != "" && (c.lacking > 0 || c.behind != "") }

func (c Column) lagSign() string {
	switch {
	case !c.isLagInUnits():
		return clause(c.names, "lags", "lag")
	case strings.HasSuffix(c.behind, "fewer"):
		return clause(c.names, "has ", "have ") + c.behind + " " + c.unit[1]
	case c.behind != "":
		return clause(c.names, "has ", "have ") + c.behind
	case c.isUnordered:
		return clause(c.names, "is missing ", "are missing ") + c.countLacking()
	}
	return clause(c.names, "lacks ", "lack ") + c.countLacking()
}

// countLacking returns what the lagging replicas lack, such as "2 entries". It returns just "entries" if a single
// number would be misleading, as when several replicas lag.
func (c Column) countLacking() string {
	hasSingular := c.unit[0] != "" // unit is the singular and the plural
	wouldMislead := len(c.names) > 1 || (c.isUnordered && c.hasCommonGap)
	if wouldMislead || !hasSingular {
		return c.unit[1]
	}
	return fmt.Sprintf("%d %s", c.lacking, c.unit[min(c.lacking, 2)-1])
}

// clause joins names and the form of a verb that suits their number. It is "" without names.
func clause(names []string, singular, plural string) string {
	switch last := len(names) - 1; last {
	case -1:
		return ""
	case 0:
		return names[0] + " " + singular
	default:
		return strings.Join(names[:last], ", ") + " and " + names[last] + " " + plural
	}
}

// Summary returns a few words on who lags, is damaged or is down, such as "om2 lags". It is "" if the
// relation concerns no replica in particular, as when each lags in another place.
func (s *Step) Summary() string {
	switch c := s.decidingColumn(); c.Relation {
	case Lags:
		if s.lagsOnlyOn(c.names) {
			return clause(c.names, "lags", "lag")
		}
	case Damaged:
		return c.Sign()
	case Same, SameData:
		return clause(s.shot.down, "is down", "are down")
	}
	return ""
}

// DownAndBehind returns words such as "om3 is down" if replicas lag, and all of them are down. Otherwise it returns "".
func (s *Step) DownAndBehind() string {
	if s.Relation() != Lags || !s.lagsOnlyOn(s.shot.down) {
		return ""
	}
	return clause(s.shot.down, "is down", "are down")
}

// Label returns the words for a lane, or "" if the name of the relation says all.
func (s *Step) Label() string {
	switch c := s.decidingColumn(); c.Relation {
	case Conflict:
		return "conflict"
	case Lags:
		return cmp.Or(s.Summary(), c.lagInPlace())
	}
	return s.Summary()
}

// lagsOnlyOn reports whether no column says that a replica other than the named ones lags.
func (s *Step) lagsOnlyOn(names []string) bool {
	isOther := func(name string) bool { return !slices.Contains(names, name) }
	return !slices.ContainsFunc(s.Columns, func(c Column) bool { return c.Relation == Lags && slices.ContainsFunc(c.names, isOther) })
}

// Sentence says how the replicas compare, and who lags in what. It is "" if nothing is compared.
func (s *Step) Sentence() string {
	switch c := s.decidingColumn(); c.Relation {
	case Same, SameData, Damaged:
		if slices.ContainsFunc(s.Columns, Column.hasUnnamedDifference) {
			return cmp.Or(s.Summary(), "No replica lags") + "."
		}
		return cmp.Or(s.Summary(), "The replicas agree") + "."
	case Differs:
		return "The replicas differ in “" + c.Title + "”."
	case Lags:
		if damaged, ok := s.firstColumn(Damaged); ok { // they may lag in that place too, so none is named
			return damaged.Sign() + ". " + clause(c.names, "lags", "lag") + "."
		}
		return c.lagSentence()
	case Conflict:
		return "The " + cmp.Or(c.unit[1], "entries") + " conflict."
	case Diverged:
		return "The replicas have diverged in “" + c.Title + "”."
	}
	return ""
}

func (c Column) lagSentence() string {
	if c.isLagInUnits() {
		return c.lagSign() + "."
	}
	return c.lagInPlace() + "."
}

func (c Column) lagInPlace() string {
	return clause(c.names, "lags", "lag") + " in “" + c.Title + "”"
}
