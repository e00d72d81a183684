package static

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestHasSelectorsNameTheirTarget checks that a selector that goes on after :has() ends in a rare tag, a class,
// an ID or an attribute. After each change of the page, Chromium restyles whatever matches that end, below every element
// that any :has() watches. To reach a common element, let :has() set a variable that the element reads.
func TestHasSelectorsNameTheirTarget(t *testing.T) {
	eachSelector(t, func(sheet, selector string) {
		if restylesEverything(selector) {
			t.Errorf("%s: end %s in a rare tag, a class, an ID or an attribute", sheet, selector)
		}
	})
}

// TestNoSelectorRepeatsAClass forbids a selector such as .rows.rows, which only outweighs another rule. Let the two
// rules exclude each other, or let one set a variable that the other reads.
func TestNoSelectorRepeatsAClass(t *testing.T) {
	eachSelector(t, func(sheet, selector string) {
		if repeatsAClass(selector) {
			t.Errorf("%s: %s repeats a class", sheet, selector)
		}
	})
	for selector, want := range map[string]bool{
		".a.a":               true,
		".x > .a.b.a::after": true,
		".x:is(.a.a)":        true,
		".a .a":              false,
		".a.a-b":             false,
	} {
		if got := repeatsAClass(selector); got != want {
			t.Errorf("repeatsAClass(%q) = %v, want %v", selector, got, want)
		}
	}
}

var classChain = regexp.MustCompile(`(\.[\w-]+){2,}`)

func repeatsAClass(selector string) bool {
	return slices.ContainsFunc(classChain.FindAllString(selector, -1), func(chain string) bool {
		classes := strings.Split(chain, ".")
		slices.Sort(classes)
		return len(slices.Compact(classes)) < len(classes)
	})
}

// eachSelector calls check for every selector of every style sheet that pages load.
func eachSelector(t *testing.T, check func(sheet, selector string)) {
	head := regexp.MustCompile(`([^{};]*)\{`)
	for name, sheet := range bundledSheets(t) {
		for _, m := range head.FindAllStringSubmatch(sheet, -1) {
			for _, selector := range selectors(strings.TrimSpace(m[1])) {
				if !strings.HasPrefix(selector, "@") {
					check(name, selector)
				}
			}
		}
	}
}

func TestRestylesEverything(t *testing.T) {
	for selector, want := range map[string]bool{
		".a:has(.b) > div + div":                true,
		".a:has(.b) > span::before":             true,
		".a:has(.b) > *":                        true,
		".a:has(.b) :first-child::before":       true,
		".a:has(.b) > :not(.c, :is(.d))":        true,
		".a:not(:has(.b)) :is(td, :last-child)": true,
		".a:has(.b) > :where(th, td):not(.c)":   false,
		".a:has(.b) + * [open]":                 false,
		".a > :has(.b > *)":                     false,
		".a > *":                                false,
	} {
		if got := restylesEverything(selector); got != want {
			t.Errorf("restylesEverything(%q) = %v, want %v", selector, got, want)
		}
	}
}

func restylesEverything(selector string) bool {
	compounds := splitOutsideBrackets(strings.TrimSpace(selector), combinators)
	return strings.Contains(strings.Join(compounds[:len(compounds)-1], " "), ":has(") && hasCommonTarget(selector)
}

const combinators = " \n>+~"

var alternatives = regexp.MustCompile(`(?s)^(?:is|where)\((.*)\)`)

// commonTargets each match dozens of elements of a diagram.
var commonTargets = []string{"", "*", "div", "span", "ul", "li", "a", "b", "small", ".place", ".thing", ".event-slot"}

// hasCommonTarget reports whether a selector ends in one of commonTargets.
func hasCommonTarget(selector string) bool {
	compounds := splitOutsideBrackets(strings.TrimSpace(selector), combinators)
	parts := splitOutsideBrackets(compounds[len(compounds)-1], ":")
	return slices.Contains(commonTargets, parts[0]) && !slices.ContainsFunc(parts[1:], func(pseudoClass string) bool {
		m := alternatives.FindStringSubmatch(pseudoClass)
		return m != nil && !slices.ContainsFunc(selectors(m[1]), hasCommonTarget)
	})
}
