// Package stepview serves the step page, which shows one state of a run. It reads the request, and puts the page
// together from its parts. From top to bottom, these are:
//
//	topbar       the menu of runs, Settings, Share and More
//	headline     the headline, and the verdict under it
//	diagram      the nodes, with their buttons and patch switches
//	sidepanel    the boxes and tabs beside the diagram
//	timelinebar  Back, Next, Play and the timeline
//
// An opened file adds the parts of package openedfile. In a challenge, package challenges replaces the top bar.
//
// Begin with [Handler.StepPage]. Package resolve says which run the address means, package steprun replays it, and
// [NewPage] builds a [Page] from it. The files page_*.go have a builder for each kind of page. Only handler*.go read
// requests and start searches.
//
// In each part, X.go makes a plain value from a [steprun.Run], and X.templ renders it.
package stepview
