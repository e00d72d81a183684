package openview

import (
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"slices"
	"strings"

	"interleave/engine/match"
)

// The server keeps no log, so the form "Search again" carries the lines of the earlier search in its text fields. With
// them, the logs of another cluster would get an answer about both. So the form also lists the values that the server
// has filled in, and new files replace those that the reader has not changed.
const (
	earlierField = "earlier" // a digest of each such value
	addsField    = "add"     // the reader wants new files added to the earlier lines
)

// earlierDigests returns the values of earlierField for the form under a result.
func (v matchView) earlierDigests() []string {
	digests := []string{fieldDigest("text", v.combinedFieldText())}
	for _, component := range match.Writers(v.Scenario) {
		digests = append(digests, fieldDigest("text-"+component, v.componentFieldText(component)))
	}
	for _, choice := range v.Result.Lines.Choices() {
		for _, subject := range choice.Values {
			if subject.Chosen {
				digests = append(digests, fieldDigest("about", subject.Name))
			}
		}
	}
	return digests
}

// dropEarlierValues removes from a form what it still has of the earlier search.
func dropEarlierValues(form url.Values) {
	digests := slices.Clone(form[earlierField])
	for name, values := range form {
		form[name] = slices.DeleteFunc(values, func(value string) bool {
			return slices.Contains(digests, fieldDigest(name, value))
		})
	}
}

// dropTexts empties the text fields of a form.
func dropTexts(form url.Values) {
	for name := range form {
		if name == "text" || strings.HasPrefix(name, "text-") {
			form.Del(name)
		}
	}
}

// fieldDigest identifies the value of a field. It ignores white space, since a browser changes line ends.
func fieldDigest(name, value string) string {
	sum := sha256.Sum256([]byte(name + "=" + strings.Join(strings.Fields(value), " ")))
	return hex.EncodeToString(sum[:8])
}
