package export

import "strings"

// shownText is a text that the page shows. Bare marks a placeholder that stands for a missing value.
type shownText struct {
	Text string
	Bare bool
}

// scriptData holds the runs that the page's script steps through. Each text is stored once.
type scriptData struct {
	Texts []string     `json:"texts"`
	Bare  []int        `json:"bare"` // texts that stand for no value
	Runs  []encodedRun `json:"runs"`
}

// encodedRun is one run, with numbers in place of its texts.
type encodedRun struct {
	Start []int         `json:"start"` // of each cell
	Steps []encodedStep `json:"steps"` // the start first
}

// encodedStep describes one step by numbers of texts.
type encodedStep struct {
	Cells    []int `json:"c,omitempty"` // each cell that it changes, followed by the new text
	Wrong    []int `json:"w,omitempty"` // what is violated after it, in a run without a story
	Violated []int `json:"x,omitempty"` // the cells to which a violated property refers
	Log      []int `json:"l,omitempty"` // what was sent and logged

	// These are splices of the pieces of markup of the step before.
	Headline [][]int `json:"h,omitempty"`
	Diagram  [][]int `json:"p,omitempty"`
	Story    [][]int `json:"n,omitempty"`
	Query    [][]int `json:"q,omitempty"` // of the step's link
}

// textTable gives each text one number.
type textTable struct {
	data    *scriptData
	numbers map[shownText]int
	size    int     // the bytes that the page has at least
	out     *output // stops if they exceed its limit
}

func newTextTable(data *scriptData, out *output) *textTable {
	return &textTable{data: data, numbers: map[shownText]int{}, out: out}
}

// count adds bytes that the page is sure to have.
func (t *textTable) count(size int) {
	t.size += size
	t.out.expect(t.size)
}

func (t *textTable) intern(w shownText) int {
	n, there := t.numbers[w]
	if !there {
		w.Text = strings.Clone(w.Text) // a piece would keep the whole markup of its step in memory
		n = len(t.data.Texts)
		t.numbers[w] = n
		t.data.Texts = append(t.data.Texts, w.Text)
		t.count(len(w.Text))
		if w.Bare {
			t.data.Bare = append(t.data.Bare, n)
		}
	}
	return n
}

func (t *textTable) internAll(lines []string) []int {
	all := make([]int, len(lines))
	for i, l := range lines {
		all[i] = t.intern(shownText{Text: l})
	}
	return all
}

// newSplicer returns a function that encodes each markup as edits of the one before. split cuts it into pieces.
func (t *textTable) newSplicer(split func(string) []string) func(markup string) [][]int {
	var before string
	var pieces []int
	return func(markup string) [][]int {
		if markup == before {
			return nil
		}
		from := pieces
		before = markup
		pieces = t.internAll(split(markup))
		return computeSplices(from, pieces)
	}
}
