package store

import "testing"

func TestClosedWatcherIsNoEndOfList(t *testing.T) {
	for _, isComplete := range []bool{true, false} {
		updates := make(chan *int, 2)
		updates <- new(1)
		if isComplete {
			updates <- nil
		}
		close(updates)
		if all, err := initialValues(t.Context(), updates); (err == nil) != isComplete || (len(all) == 1) != isComplete {
			t.Errorf("a list that is complete: %v gives %d values and the error %v, want 1 value if it is complete, and otherwise an error",
				isComplete, len(all), err)
		}
	}
}
