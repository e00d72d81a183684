package reportview

import (
	"errors"
	"net/url"
	"strconv"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/report/checktable"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/settingspanel"
)

// settingsPanel returns the fields of the settings form, as Run has them.
func (v checkView) settingsPanel() settingspanel.Panel {
	sc := v.Setup.Scenario()
	faults := func() (keys []string) {
		v.containFailure(func() { keys = v.FaultToggles(sc) })
		return keys
	}
	return settingspanel.Panel{
		Form: "settings", Switches: sc.Settings, Setup: v.Setup, Start: sc.Default(), Faults: faults, Capitalize: sentences.Capitalize,
	}
}

// chooseSetup returns the setup that the settings form asks for. If the form names no row of the table, the result
// keeps the versions of the setup from.
func chooseSetup(from engine.Setup, table *checktable.Table, form url.Values) (engine.Setup, error) {
	sc := from.Scenario()
	var chosen []engine.Assignment
	for _, sw := range sc.Settings {
		if field := settingspanel.FieldPrefix + sw.Key; form.Has(field) {
			chosen = append(chosen, engine.Assignment{Key: sw.Key, Choice: form.Get(field)})
		}
	}
	base, err := sc.Default().With(chosen...)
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
		return patch.With(base), nil
	case rows[i].IsPatched == nil:
		return base.With(compare.Versions(rows[i].Setups[0], base)...)
	default:
		if setup, ok := rows[i].In(patch.Without(base)); ok {
			return setup, nil
		}
		return from, errors.New("these versions cannot have these settings")
	}
}
