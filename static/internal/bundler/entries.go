package main

// Each bundle has its own copy of what it imports, so two bundles on one page must not share any state.
// The paths begin at the folder static.
var (
	// modules are the scripts that a page loads with type="module", or that a script loads with import().
	modules = []string{
		"js/app.js",
		"js/base/anchors.js",
		"js/base/origin.js",
		"js/demo.js",
		"js/drop.js",
		"js/lessons.js",
		"js/older.js",
		"js/run/ask.js",
		"js/run/copy.js",
		"js/run/matched.js",
		"js/teach.js",
		"js/teach/mentions.js",
		"js/teach/notes.js",
		"js/teach/rejoin.js",
		"js/teach/results.js",
	}

	// classicScripts run before a page is painted, or as a service worker.
	classicScripts = []string{
		"js/site/incomplete.js",
		"js/site/site.js",
		"js/site/worker.js",
		"js/theme.js",
	}

	sheets = []string{"*.css"}

	// savedFiles are only in saved pages.
	savedFiles = []string{
		"../engine/export/notes.js",
		"../engine/export/offline.css",
		"../engine/export/offline.js",
	}
)
