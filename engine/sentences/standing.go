package sentences

import (
	"cmp"
	"time"

	"interleave/engine"
	"interleave/engine/systems"
)

// A Standing says in words where a fix stands. The zero value means that the report does not say.
type Standing struct {
	Brief    string // "in pull request 12421"
	Sentence string // with its dates, and followed by the author's remark
	Link     string // "The pull request", or "" if there is no URL
	URL      string
}

// StandingOfPatch returns where the patch of a report stands.
func StandingOfPatch(s *engine.Scenario) Standing { return describeStanding(s, s.Standing) }

// StandingOf returns where the fix of a setup stands, if that is not the patch.
func StandingOf(setup engine.Setup) Standing {
	version, _ := commonVersion(setup)
	return describeStanding(setup.Scenario(), setup.Scenario().Standings[version.Key])
}

func describeStanding(s *engine.Scenario, standing engine.Standing) (words Standing) {
	if standing == (engine.Standing{}) {
		return words
	}
	system := systems.Of(s).Name
	project := cmp.Or(standing.Project, system)
	asOf := formatDate(" as of ", cmp.Or(standing.AsOf, standing.Date))
	merged := "Merged into " + project + formatDate(" on ", standing.Date)
	switch {
	case standing.Fixed && standing.Release != "":
		words = Standing{Brief: "released in " + standing.Release, Sentence: merged + ", and released in " + standing.Release + "."}
	case standing.Fixed && project != system:
		words = Standing{Brief: "merged into " + project + ", but not in " + system, Sentence: merged + ", and in no release" + asOf + "."}
	case standing.Fixed:
		words = Standing{Brief: "merged", Sentence: merged + ", and in no release" + asOf + "."}
	case standing.PullRequest != "":
		words.Brief = "in pull request " + standing.PullRequest
		words.Sentence = Capitalize(words.Brief) + ", and not merged into " + project + asOf + "."
	case standing.AsOf != "":
		words = Standing{Brief: "not merged", Sentence: "Not merged into " + project + asOf + ", and in no pull request."}
	default:
		words = Standing{Brief: "not merged", Sentence: "Not merged into " + project + asOf + "."}
	}
	if standing.Remark != "" {
		words.Sentence += " " + standing.Remark
	}
	if standing.URL != "" {
		words.URL = standing.URL
		words.Link = "The pull request"
		if standing.Fixed {
			words.Link = "The commit"
		}
	}
	return words
}

// formatDate returns a date such as 2026-12-16 in words, after a prefix. It returns "" for any other text.
func formatDate(prefix, date string) string {
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return ""
	}
	return prefix + day.Format("2 January 2006")
}
