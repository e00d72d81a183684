package engine

// Switch is something that can be chosen: of a component (its version, or one
// of its rules) or, without a component, of the whole scenario (a setting).
// The first choice is the default.
type Switch struct {
	Key       string   `json:"key" says:"of the switch or setting"`
	Component string   `json:"component" says:"whose switch it is; empty for a setting"`
	Title     string   `json:"title" says:"in words"`
	Choices   []Option `json:"choices"`
	Version   bool     `json:"version" says:"whether it is a component's first switch: what code it runs"`
	// Hides names the variable of an opened file that this setting hides. It is empty for any other.
	Hides string `json:"-"`
	// Absent says in words why only the default may be chosen in a setup, for
	// example because the component is not there; nil or "": free.
	Absent func(Setup) string `json:"-"`
}

// Option is one choice of a switch.
type Option struct {
	Key   string `json:"key" says:"of the choice; the first is the default"`
	Title string `json:"title" says:"in words"`             // short, as shown: "wait for the flush"
	Note  string `json:"note" says:"what the choice means"` // one sentence: which mechanism it changes
	// Closes and Leaves say, of a version or a rule, what it closes of the
	// defect and what it does not; empty: nothing is said.
	Closes, Leaves string `json:"-"`
	// Rejected says in a clause why the report rejects this version. It is empty for all others.
	Rejected string `json:"-"`
}

// option gives the position of a choice.
func (s Switch) option(key string) (int, bool) {
	for i, o := range s.Choices {
		if o.Key == key {
			return i, true
		}
	}
	return 0, false
}
