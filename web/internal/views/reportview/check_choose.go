package reportview

import (
	"errors"
	"net/url"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/fix"
)

// chooseSetup returns the setup that the settings form asks for. If the form names no row of the table, the result
// keeps the versions of the setup from.
func chooseSetup(from engine.Setup, table *fix.Table, form url.Values) (engine.Setup, error) {
	sc := from.Scenario()
	base, err := sc.Setup(strings.Join(form["set"], " "))
	if err != nil {
		return from, err
	}
	i, err := strconv.Atoi(form.Get("row"))
	switch rows := table.Rows(); {
	case err != nil:
		return base.With(compare.Versions(from, base)...)
	case i < 0 || i >= len(rows):
		return from, errors.New("there are no such versions")
	case i == len(table.Sets)-1: // the last set is "all nodes", including those that the settings add
		return withPatch(base), nil
	case rows[i].IsPatched == nil:
		return base.With(compare.Versions(rows[i].Setups[0], base)...)
	default:
		if setup, ok := rows[i].In(withoutPatch(base)); ok {
			return setup, nil
		}
		return from, errors.New("these versions cannot have these settings")
	}
}
