package main

import "fmt"

// numberAttributes lists the attributes by which package diagram passes a number to stage.css, with their largest
// values.
var numberAttributes = []struct {
	name    string
	largest int
}{{"width", 127}, {"height", 127}, {"open-height", 127}, {"count", 127}, {"percent", 100}}

// numberRules returns a rule such as [data-width="17"]{--width:17} for each value of each attribute. The content
// security policy allows no inline style, and the oldest supported browsers cannot read a number with attr().
func numberRules() string {
	var sheet []byte
	for _, attribute := range numberAttributes {
		for n := range attribute.largest + 1 {
			sheet = fmt.Appendf(sheet, `[data-%[1]s="%[2]d"]{--%[1]s:%[2]d}`, attribute.name, n)
		}
		sheet = append(sheet, '\n')
	}
	return string(sheet)
}
