package replicas

import "strings"

// ShortSign returns a [Column.Sign] that is not empty in at most about ten letters.
func (c Column) ShortSign() string {
	switch c.Relation {
	case Same, SameData:
		if c.leftOut != nil {
			return "rest same"
		}
		return "= same"
	case Lags:
		return c.shortLagSign()
	case Damaged:
		return "damaged"
	case Diverged:
		return "✕ diverged"
	}
	return c.Sign()
}

func (c Column) shortLagSign() string {
	const roomForNames = 6
	switch names := strings.Join(c.names, ", "); {
	case len(c.names) == 1:
		return names + " lags"
	case len(names) <= roomForNames:
		return names + " lag"
	}
	return "several lag"
}
