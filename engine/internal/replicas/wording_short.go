package replicas

import (
	"strconv"
	"strings"
)

// ShortSign is like [Column.Sign], but has at most about ten letters. It is meant for a column whose Sign is not
// empty.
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
		if c.names != nil { // they claim too much
			return "✕ too high"
		}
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
	return strconv.Itoa(len(c.names)) + " nodes lag"
}
