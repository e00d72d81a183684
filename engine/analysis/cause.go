package analysis

// IsCause reports whether a rule describes a cause, so that breaking it harms nobody yet.
func (f *Forecast) IsCause(rule string) bool {
	i := f.ruleIndex(rule)
	return i >= 0 && f.roles[i] == cause
}
