package diagram

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// The widths of the items of a queue.
const (
	leastQueued    textwidth.Em = 1.4
	queuedChrome   textwidth.Em = 0.35 // the border of an item, and the gap beside it
	senderEdge     textwidth.Em = 0.3
	twoLinePadding textwidth.Em = 0.3
	restWidth      textwidth.Em = 2.4 // of "+10"
)

// fitQueue returns the items of a queue with the given number of rows, with CSS classes that hide
// the less important ones as it gets narrower, and with counters such as "+3" for the hidden ones.
// Items that never fit are left out.
func fitQueue(items []shownItem, rows int) []shownItem {
	if len(items) < 2 {
		return items
	}
	order := orderByImportance(items)
	needs := queueItemBreakpoints(items, order, rows)
	from := make([]textwidth.Em, len(items)) // by position; 0: always shown
	for rank, i := range order {
		from[i] = needs[rank]
	}
	counts := map[int][]shownItem{} // by the position of the first item that each stands for
	for shown := 1; shown < len(items) && needs[shown-1] <= textwidth.Widest; shown++ {
		if least, most := needs[shown-1], needs[shown]; least < most {
			at := slices.Min(order[shown:])
			count := strconv.Itoa(len(items) - shown)
			rest := shownItem{Item: scene.Item{Text: nameRest(items[at].Item, count)}}
			rest.class = joinClasses("thing rest", textIf(least > 0, least.From()), textIf(most <= textwidth.Widest, most.Below()))
			rest.isApart = slices.ContainsFunc(order[shown:], func(i int) bool { return items[i].isApart })
			counts[at] = append(counts[at], rest)
		}
	}
	var all []shownItem
	for i, item := range items {
		all = append(all, counts[i]...)
		if from[i] <= textwidth.Widest {
			item.class = joinClasses(item.class, textIf(from[i] > 0, from[i].From()))
			all = append(all, item)
		}
	}
	return all
}

// nameRest returns the text that stands for hidden items, such as "+3". If the first of them is a number, it returns
// "…", since a count would look like another item.
func nameRest(first scene.Item, count string) string {
	if _, err := strconv.Atoi(first.Text); err == nil {
		return "…"
	}
	return "+" + count
}

// orderByImportance returns the indexes of a queue's items, the most important first: those with a
// badge ("✕", "cause" or "patch"), others that are flagged, that the patch has kept correct or that differ in a
// compared run, the last, the first, changed ones, and the rest.
func orderByImportance(items []shownItem) []int {
	rank := func(i int) int {
		switch item := items[i]; {
		case item.isBadge:
			return 0
		case item.Flag != scene.NoFlag || item.unpatchedNote != "" || item.isApart:
			return 1
		case i == len(items)-1:
			return 2
		case i == 0:
			return 3
		case item.signs&signChanged != 0:
			return 4
		}
		return 5
	}
	order := make([]int, len(items))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(rank(a), rank(b)) })
	return order
}

// queueItemBreakpoints returns the widths at which the items of a queue appear. order lists the indexes of the
// items, the most important first. Element k of the result is the width that the queue needs, in the given number of
// rows, to show the items order[0] to order[k]. Element 0 is 0, as that item is always shown.
func queueItemBreakpoints(items []shownItem, order []int, rows int) []textwidth.Em {
	needs := make([]textwidth.Em, len(order))
	var sum, longest textwidth.Em
	for rank, i := range order {
		width := queuedWidth(items[i].Item)
		if items[i].isTheCause() && items[i].Sub != "" {
			width += causeTagWidth
		}
		sum += width
		longest = max(longest, width)
		need := sum
		if rank < len(order)-1 {
			need += restWidth
		}
		if rows > 1 { // each row but the last may end with a gap
			need = max(longest, (need+longest*textwidth.Em(rows-1))/textwidth.Em(rows))
		}
		needs[rank] = need
		if need <= textwidth.Widest {
			needs[rank] = need.RoundUp()
		}
	}
	for rank := len(needs) - 2; rank > 0; rank-- { // showing the last item may take less room than showing "+1"
		needs[rank] = min(needs[rank], needs[rank+1])
	}
	needs[0] = 0
	return needs
}

// queuedWidth returns the width of an item in a queue, with the gap beside it.
func queuedWidth(item scene.Item) textwidth.Em {
	width := max(leastQueued, textwidth.Of(textIf(item.Flag == scene.Harm, "✕ ")+item.Text)+0.3, textwidth.Of(item.Sub)+0.3) + queuedChrome
	if item.Sub != "" {
		width += twoLinePadding
	}
	if item.Sender > 0 {
		width += senderEdge
	}
	return width
}
