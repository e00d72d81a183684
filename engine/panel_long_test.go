//go:build long

package engine_test

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
)

// In every setup, a panel shows the same whether it gets the whole state or only the part that it reads.
func TestPanels(t *testing.T) {
	for _, s := range reports {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			for i, setup := range enginetest.Setups(t, s) {
				if testing.Short() && i%8 > 0 {
					continue // the others build the same panels
				}
				m := setup.Machine()
				whole := engine.Whole(m)
				random := rand.New(rand.NewPCG(2, uint64(i)))
				at := m.Start()
				for steps := range 40 {
					want := whole.View(at, nil)
					if got := m.View(at, nil); !reflect.DeepEqual(want, got) {
						t.Fatalf("%s, after %d steps (- all of the state, + what the panels read):\n%s", setup.Label(), steps, cmp.Diff(want, got))
					}
					_, next := engine.Probes(m, at)
					if len(next) == 0 {
						break
					}
					at = next[random.IntN(len(next))]
				}
			}
		})
	}
}

// In the states of each report, CellReader returns the same cells as a view of the whole state.
func TestCellReader(t *testing.T) {
	most := 2_000
	if testing.Short() {
		most = 200
	}
	for _, s := range reports {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			m := s.Default().Machine()
			whole := engine.Whole(m)
			places := placesOf(m.View(m.Start(), nil))
			read := engine.CellReader(m, places)
			r := explore.Find(t.Context(), m, explore.Options{Threads: 1, MaxStates: most}, func(state engine.State) bool {
				v := whole.View(state, nil)
				for i, c := range read(state) {
					if want := places[i].In(&v); c != want {
						t.Errorf("%s is %+v, want %+v", places[i].Key, c, want)
						return true
					}
				}
				return false
			})
			if r.States < 100 && !r.Complete {
				t.Errorf("only %d states were compared, want at least 100 or all", r.States)
			}
		})
	}
}

func placesOf(v engine.View) []engine.CellPlace {
	var all []engine.CellPlace
	for p := range v.Panels {
		for t := range v.Panels[p].Tables {
			for c := range v.Panels[p].Tables[t].Cells {
				cell := engine.Placed{Cell: &v.Panels[p].Tables[t].Cells[c], Panel: &v.Panels[p], Table: &v.Panels[p].Tables[t]}
				all = append(all, engine.CellPlace{Panel: p, Table: t, Cell: c, Key: cell.Full()})
			}
		}
	}
	return all
}
