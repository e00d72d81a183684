// Package cssnumber passes numbers from markup to the style sheets. Pages allow no inline style, so stage.css has a
// rule for each value of the attributes data-width, data-height, data-count and data-percent, which sets --width and
// so on.
package cssnumber

import (
	"math"
	"strconv"
)

// maxNumber is the largest number that has a rule.
const maxNumber = 127

// Format returns a number as the value of such an attribute. It rounds up, but not beyond Max.
func Format[N ~int | ~float64](number N) string {
	return strconv.Itoa(min(int(math.Ceil(float64(number))), maxNumber))
}
