package main

import (
	"fmt"
	"regexp"
	"strings"

	"interleave/engine/report/conformance"
)

// describeBuild returns the code that a class path and the options stand for.
func (s *suite) describeBuild(classPath string, o options) conformance.Build {
	b := conformance.Build{Commit: o.commit, Ratis: findJarVersion(classPath, "ratis-server")}
	switch {
	case o.jars == nil:
		b.Release = findJarVersion(classPath, "ozone-manager")
		b.Name = "Ozone " + b.Release
	case o.commit == "":
		b.Name = "the given jars"
	default:
		b.Name = "Ozone master " + o.commit
	}
	if o.change.ID != "" {
		b.Change = o.change
		b.Change.Kind = s.change.Kind
		b.Name += " with " + nameChange(b.Change)
	}
	return b
}

// findJarVersion returns the version of the first jar of an artifact on a class path, or "".
func findJarVersion(classPath, artifact string) string {
	found := regexp.MustCompile(`/` + artifact + `-(\d[^/:]*)\.jar`).FindStringSubmatch(classPath)
	if found == nil {
		return ""
	}
	return found[1]
}

func nameChange(c conformance.Change) string {
	switch c.Kind {
	case conformance.Revert:
		return c.ID + " reverted"
	case conformance.PullRequest:
		return "pull request " + c.ID
	}
	return c.ID
}

// spellOut returns the name of a build, with the commit of its change and its version of Ratis.
func spellOut(b conformance.Build) string {
	if b.Change.ID != "" {
		return fmt.Sprintf("%s (commit %s, Ratis %s)", b.Name, b.Change.Commit, b.Ratis)
	}
	return fmt.Sprintf("%s (Ratis %s)", b.Name, b.Ratis)
}

// formatBuild returns the text that [conformance.ParseBuild] reads as the build.
func formatBuild(b conformance.Build) string {
	facts := "commit=" + b.Commit
	if b.Release != "" {
		facts = "release=" + b.Release
	}
	facts += " ratis=" + b.Ratis
	if b.Change.ID != "" {
		facts += fmt.Sprintf(" %s=%s@%s", b.Change.Kind, b.Change.ID, b.Change.Commit)
	}
	return b.Name + "\t" + facts
}

// buildNames returns the names of the recording's builds, as compared.txt joins them.
func (rec recording) buildNames() string {
	var names []string
	for _, b := range rec.builds {
		names = append(names, b.Name)
	}
	return strings.Join(names, " and ")
}
