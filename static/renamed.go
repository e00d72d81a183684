package static

// successors maps the name of a file in an earlier release to the file that replaced it. Programs may still
// ask for the earlier names.
var successors = map[string]string{
	"calm.css": "tokens.css", "layout.css": "tokens.css", "narrow.css": "tokens.css",

	"about.css": "pages.css", "answer.css": "pages.css", "check.css": "pages.css", "help.css": "pages.css",
	"import.css": "pages.css", "match.css": "pages.css", "teach.css": "pages.css",
	"cards.css": "pages.css", "start.css": "pages.css",

	"ask.css": "step.css", "code.css": "step.css", "controls.css": "step.css", "diagram.css": "step.css",
	"file.css": "step.css", "menus.css": "step.css", "tabs.css": "step.css", "timeline.css": "step.css",
	"verdict.css": "step.css", "why.css": "step.css",

	"challenge.css": "teaching.css", "chapter.css": "teaching.css", "draft.css": "teaching.css", "moves.css": "teaching.css",
	"present.css": "teaching.css", "room.css": "teaching.css", "storyline.css": "teaching.css", "task.css": "teaching.css",
	"walk.css": "teaching.css",

	"play.js": "chapter.js", "relay.js": "connection.js", "stage.js": "motion.js", "trips.js": "motion.js",
	"folders.js": "drop.js",
}
