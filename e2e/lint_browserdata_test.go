//go:build browser

package e2e_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// oldestBrowsers are the versions that docs/deployment.md promises.
var oldestBrowsers = map[string]float64{"chrome": 110, "edge": 110, "firefox": 115, "safari": 16.4, "safari_ios": 16.4}

// compatData says for each feature in MDN's table, by a path such as "css.properties.color", which of
// the oldest browsers lack it.
type compatData map[string][]string

func loadCompatData(t *testing.T) compatData {
	t.Helper()
	var table struct{ API, CSS, JavaScript jsonObject }
	if err := json.Unmarshal([]byte(npmSource(t, compatTable)), &table); err != nil {
		t.Fatal(err)
	}
	data := compatData{}
	data.add("api", table.API)
	data.add("css", table.CSS)
	data.add("javascript", table.JavaScript)
	return data
}

func (d compatData) add(path string, feature jsonObject) {
	for name, child := range feature {
		if name != "__compat" {
			d.add(path+"."+name, child.(jsonObject))
			continue
		}
		d[path] = []string{}
		support := child.(jsonObject)["support"].(jsonObject)
		for browser, version := range oldestBrowsers {
			statements, isList := support[browser].([]any)
			if !isList {
				statements = []any{support[browser]}
			}
			if !slices.ContainsFunc(statements, func(s any) bool { return supports(s, version) }) {
				d[path] = append(d[path], browser)
			}
		}
		slices.Sort(d[path])
	}
}

// supports reports whether a statement of the table covers a version, without a flag or another name.
// A partial implementation does not count: Chrome 110 recognises mask, but ignores its values.
func supports(statement any, version float64) bool {
	s, _ := statement.(jsonObject)
	isReached := func(key string) bool {
		text, _ := s[key].(string)
		since, err := strconv.ParseFloat(strings.TrimPrefix(text, "≤"), 64)
		return err == nil && since <= version
	}
	isStandard := s["flags"] == nil && s["prefix"] == nil && s["alternative_name"] == nil
	return isReached("version_added") && !isReached("version_removed") && isStandard && s["partial_implementation"] == nil
}

// byName returns the paths that have one of the prefixes, by their last element.
func (d compatData) byName(prefixes ...string) map[string][]string {
	paths := map[string][]string{}
	for path := range d {
		if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(path, prefix) }) {
			name := path[strings.LastIndexByte(path, '.')+1:]
			paths[name] = append(paths[name], path)
		}
	}
	return paths
}

// firstIfAllLacking returns the first of the features that a name may mean, unless the oldest browsers
// have one of them. Then, and for no features, it returns "".
func (d compatData) firstIfAllLacking(paths []string) string {
	if len(paths) == 0 || slices.ContainsFunc(paths, func(path string) bool { return len(d[path]) == 0 }) {
		return ""
	}
	return slices.Min(paths)
}
