package walkthrough

import (
	"slices"

	"interleave/engine/address"
)

// Find returns the index of the chapter that an address means, or -1 for an unknown name. For an
// old number that no chapter has taken over, it returns the nearest chapter, and exact is false.
func Find(all []About, at address.Chapter) (i int, exact bool) {
	switch {
	case at.Name != "":
		i = slices.IndexFunc(all, func(a About) bool { return a.Name == at.Name })
		if i < 0 {
			i = slices.IndexFunc(all, func(a About) bool { return slices.Contains(a.WasNamed, at.Name) })
		}
		return i, i >= 0
	case at.N == 0:
		return 0, true
	case !slices.ContainsFunc(all, func(a About) bool { return len(a.Was) > 0 }):
		return min(at.N, len(all)) - 1, at.N <= len(all)
	}
	nearest := 0
	distance := -1
	for i, a := range all {
		for _, n := range a.Was {
			if d := max(n-at.N, at.N-n); distance < 0 || d < distance {
				nearest = i
				distance = d
			}
		}
	}
	return nearest, distance == 0
}

// Replaces reports whether an address uses an old name or number of the chapter. Such a link was made for an older
// version of the walkthrough, where it may have shown another state.
func (a About) Replaces(at address.Chapter) bool {
	if at.Name == "" {
		return slices.Contains(a.Was, at.N)
	}
	return at.Name != a.Name && slices.Contains(a.WasNamed, at.Name)
}

// Abouts returns the name and the flags of each chapter.
func (w *Walkthrough) Abouts() []About {
	all := make([]About, len(w.Chapters))
	for i, c := range w.Chapters {
		all[i] = c.About
	}
	return all
}

// Main returns the number of chapters that are not for maintainers.
func (w *Walkthrough) Main() int {
	n := 0
	for _, c := range w.Chapters {
		if !c.Maintainers {
			n++
		}
	}
	return n
}
