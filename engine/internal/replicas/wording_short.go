package replicas

// ShortSign returns [Column.Sign] in at most about ten letters.
func (c Column) ShortSign() string {
	switch c.Relation {
	case Same, SameData:
		if c.leftOut != nil {
			return "= others"
		}
		if c.Relation == SameData {
			return "same data" // the slots look different
		}
		return "= same"
	case Lags:
		if len(c.names) > 1 {
			return "some lag" // a number would read as a distance
		}
		return c.names[0] + " lags"
	case Damaged:
		return "damaged"
	case Diverged:
		return "✕ diverged"
	}
	return c.Sign()
}
