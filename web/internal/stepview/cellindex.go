package stepview

import "interleave/engine"

// cellIndex finds the cells of one view in constant time. The view of an opened file may have a
// hundred thousand of them. The zero value is ready to use.
type cellIndex map[string]*engine.Cell

// find is like [engine.View.Cell]. Each call must give the same view.
func (x *cellIndex) find(v engine.View, key string) (engine.Cell, bool) {
	if *x == nil {
		*x = cellIndex{}
		for c := range v.Cells() {
			if full := c.Full(); (*x)[full] == nil {
				(*x)[full] = c.Cell
			}
		}
	}
	if cell := (*x)[key]; cell != nil {
		return *cell, true
	}
	return engine.Cell{}, false
}

// cellAfter returns a cell of the step that is shown.
func (u *Run) cellAfter(key string) (engine.Cell, bool) { return u.afterCells.find(u.after, key) }

// cellBefore returns a cell of the step from which changes count.
func (u *Run) cellBefore(key string) (engine.Cell, bool) { return u.beforeCells.find(u.before, key) }
