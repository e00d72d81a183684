package match

import (
	"slices"
	"strings"
)

// releases is a set of Ozone's releases.
type releases uint8

// versions are the releases whose log lines differ. The last one is the unreleased code.
var versions = []string{"2.0", "2.1", "2.2", "master"}

var allReleases = releases(1<<len(versions) - 1)

// parseReleases parses a list such as "2.0,2.1". It ignores unknown releases.
func parseReleases(text string) releases {
	var all releases
	for _, v := range strings.Split(text, ",") {
		if i := slices.Index(versions, v); i >= 0 {
			all |= 1 << i
		}
	}
	return all
}
