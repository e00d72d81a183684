package match

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/engine"
	"interleave/engine/logs"
)

// numbered is the name of one of several components, such as om2.
type numbered struct {
	kind   string
	number int
}

// kinds are what clusters call the components that the models call so.
var kinds = map[string]string{"datanode": "d", "dn": "d", "omnode": "om"}

// numberedOf reads a name that ends with its number.
func numberedOf(name string) (numbered, bool) {
	kind := strings.TrimRight(name, "0123456789")
	n, err := strconv.Atoi(name[len(kind):])
	if short := kinds[kind]; short != "" {
		kind = short
	}
	return numbered{kind, n}, err == nil && kind != ""
}

// words are the names and numbers of a text in small letters.
func words(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// components are those of a scenario that write a log.
type components []engine.Component

func componentsOf(s *engine.Scenario) components {
	writers := Writers(s)
	return slices.DeleteFunc(slices.Clone(s.Components), func(c engine.Component) bool { return !slices.Contains(writers, c.Key) })
}

// find returns the component that has a name: its own, its title, or datanode2 for d2.
func (all components) find(name string) string {
	n, ok := numberedOf(name)
	for _, c := range all {
		for _, own := range []string{c.Key, strings.ToLower(c.Title)} {
			if other, also := numberedOf(own); own == name || ok && also && n == other {
				return c.Key
			}
		}
	}
	return ""
}

// front returns the component that is named in front of a line, or om-0 for one of a set: the sets of
// Kubernetes count from 0, those of others from 1.
func (all components) front(text string) string {
	some := words(text)
	for _, w := range some {
		if len(w) > 1 {
			if c := all.find(w); c != "" {
				return c
			}
		}
	}
	for i := 1; i < len(some); i++ {
		if n, ok := numberedOf(some[i-1] + some[i]); ok && (all.find(some[i-1]+"1") != "") && some[i-1] != "" && !unicode.IsDigit(rune(some[i-1][0])) {
			return n.kind + "-" + strconv.Itoa(n.number)
		}
	}
	return ""
}

// file returns the one component that a file's name has as a word; "" for none or several.
func (all components) file(name string) string {
	found := ""
	for _, w := range words(strings.ReplaceAll(strings.ToLower(name), "omnode-", "omnode")) {
		if c := all.find(w); c != "" && c != found {
			if found != "" {
				return ""
			}
			found = c
		}
	}
	return found
}

// threadMark begins the name of a part that threads and first words have named. Alone, it names the
// lines of Raft servers that are no component, such as the SCM of a mini cluster.
const threadMark = "@"

// omName is the ID of an OM at the beginning of a word: om1-apply, omNode-1@group-D667.
var omName = regexp.MustCompile(`(?i)^(om|omnode-)(\d+)(?:$|[-@:])`)

// writer returns the part of a mini cluster's file that a thread or a first word names, or "".
func (all components) writer(word string) string {
	if m := omName.FindStringSubmatch(word); m != nil {
		return threadMark + all.find("om"+m[2])
	}
	if strings.Contains(word, "@group-") {
		return threadMark
	}
	return ""
}

// owners returns the component of each part of a file; "" for none. owner is the one that the file is
// said to be of. The names in front of the lines count where there are several.
func (all components) owners(parts map[string]*logs.Log, owner string) (map[string]string, error) {
	from := 1
	for name := range parts {
		if strings.HasSuffix(name, "-0") {
			from = 0
		}
	}
	owners := map[string]string{}
	var threads []string // the components that threads name
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		switch kind, number, set := strings.Cut(name, "-"); {
		case owner != "" && len(parts) == 1, name == "":
			owners[name] = owner
		case strings.HasPrefix(name, threadMark):
			if owners[name] = name[len(threadMark):]; name != threadMark {
				threads = append(threads, owners[name])
			}
		case set:
			n, _ := strconv.Atoi(number)
			if owners[name] = all.find(kind + strconv.Itoa(n+1-from)); owners[name] == "" {
				return nil, fmt.Errorf("does not say which component wrote the lines of %s", name)
			}
		default:
			owners[name] = name
		}
	}
	if len(threads) == 1 && !slices.ContainsFunc(all, func(c engine.Component) bool { return parts[c.Key] != nil }) {
		owners[""] = threads[0] // the file of one node
	}
	return owners, nil
}

// split gives the parts of a file to components. It counts the known lines that belong to none.
func (all components) split(parts map[string]*logs.Log, owner string) (map[string]*logs.Log, error) {
	owners, err := all.owners(parts, owner)
	if err != nil {
		return nil, err
	}
	found, unowned := map[string]*logs.Log{}, 0
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		switch component := owners[name]; {
		case name == threadMark: // it is known whose they are not
		case component == "":
			unowned += len(parts[name].Entries)
		case found[component] != nil:
			found[component] = logs.Merge(found[component], parts[name])
		default:
			found[component] = parts[name]
		}
	}
	if len(found) == 0 {
		return nil, errors.New("does not say which component wrote it")
	}
	found[slices.Min(slices.Collect(maps.Keys(found)))].Odd.Unowned = unowned
	return found, nil
}
