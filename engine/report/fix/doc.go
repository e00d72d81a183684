// Package fix answers what readers ask about a report: does the model reproduce the bug, does the
// patch fix it, and what are its known limitations? Each answer rests on a search or on a replay.
//
// # answer.txt
//
// A report may word the answer itself, with one point for each trigger:
//
//	caveat: We wrote the patch from the ticket's description.
//	setup: the ticket's setup
//	fixes: default reads after a restart
//	  headline stale default reads
//	  preset patched-restart
//	finds: with the local lease on, a read without a hint can be stale
//	  kind gap
//	  preset limit-no-hint
//
// "caveat" says where the patch comes from, and "setup" names the setup of the preset "report". Both
// are optional. Pictures, saved pages and texts print the caveat and the findings too, so these must be
// clear without the Report. A point begins with "reproduced", "fixes", "leaves", "worsens" or "finds". Indented
// lines give its kind and its evidence:
//
//   - kind KIND: what a failure means for the patch; see [Kind]. The verdict is amber for a gap, and for
//     a remaining failure without a kind.
//   - headline WORDS: the words in the verdict, for a gap or for what is fixed.
//   - needs KEY=CHOICE: WORDS: for a gap, a setting that stands for a server option, and what the patch
//     misses if that is on. A run that passes with the option off then names both beside its ✓.
//   - preset NAME: the run. For "fixes" it may be a failing run, which is then replayed with the patch.
//   - set SETTINGS, then EVENTS: for "fixes", other settings for that run and events to append, so that
//     no other failure hides the fix.
//   - search SETUP: the setup whose stored result applies, if that is not the preset's. Without a
//     preset, its counterexample is the run. If that setup has another version than the patch, a "fixes"
//     point is the verdict on that candidate. It stands under "Other fixes", and Check searches the
//     candidate on each set of nodes. The line may repeat: the Report uses the first, and the grid all.
//   - rule NAME: the property. The default is the preset's Headline, or else the property by which the
//     patch is judged. The line may repeat, as "search" may.
//   - row WORDS: the name of the point's row in the grid of Check. It gives a row to a failure of any kind. On the
//     first "fixes" point, it names the row of the ticket's bug.
//   - unlike SETUP: a setup in which that property must hold.
//   - cell KEY, with step N: a cost that is not a known limitation. The patch must change that cell at
//     that step.
//   - step N, alone: the step at which the link opens. The default is the failure, or for "fixes" where
//     the run comes to rest.
//   - claim ID: a claim that the point contradicts.
//   - recorded RUN CELL=VALUE…: a recording of Ozone, and the values observed in it. It becomes the
//     point's run. See e2e/ozone/README.md.
//   - control RUN CELL=VALUE…: a recording in which the property holds. An unpatched one can show that a
//     failure is a regression.
//   - outside CASE, with evidence WORDS: for "finds", a failure in a case that the model's bounds exclude,
//     so that it has no run. The bounds name that case. WORDS say how the failure is known, and nothing
//     checks them.
//   - short WORDS: shorter wording for the ticket summary. "short -" omits the point there, and from the
//     verdict's words and counts. A note is in the summary only if it has this line.
//   - new: the point is not in the ticket, which "finds" already implies.
//   - old: for a gap under "leaves", the patch neither causes it nor is meant to fix it. It is labelled "Not fixed"
//     instead of a gap, and the verdict stays amber.
//
// A statement that begins with "impact" quotes words of the scenario's Severity. Under "How bad is it?", they link to
// a step of a run:
//
//	impact: see a bucket that they were told is deleted
//	  preset visible-again
//	  shows client/read/om2=found
//
// The link opens the first step at which the conditions of "shows" hold; package [interleave/engine/explore/ask] has their
// syntax. Without that line, it opens the step at which the preset violates its Headline.
//
// A reader will switch the patch on there, and two optional lines let that show what the patch does. "set" changes
// settings, such as one that allows an unrelated failure. "insert EVENTS after STEP" adds events that only the patch
// has and that no later event needs, so that the switch would not insert them.
//
// A statement that begins with "follow-up" replays a preset that fails with the patch, with a further change that
// prevents that failure. "preset" names the run, "set" the versions, and the optional "then" appends events. The Report
// lists it under "Other fixes", and the preset's failure offers it. It gets a column in the grid of Check, under the
// titles of the choices that it sets. "headline" adds a few words under that title.
//
// The first row of the grid is the ticket's bug. It is searched with the default settings, with the settings of the
// table, and in each "search" of a "fixes" point. If another row has one of those searches, only that row counts it,
// unless it has the default settings. Each limit, gap or failure without a kind gets a row if all nodes have the
// patch. Its name is its "row", "headline" or "short", or else the statement. It is searched in each "search", or else
// in the settings of its preset. A point with "short -" joins the nearest row above with its property. If a fix passes
// the first row but violates another property in those searches, the grid adds a row for that property.
//
// A statement that begins with "table" is about the table and the grid of the Check page. Its indented line says how:
//
//   - settings SETTINGS: each row is also searched in these settings. Choose those in which a row fails
//     that passes by default. The statement names them, to follow "with". If the real system cannot
//     have them, add "assumes CLAUSE", which says what it guarantees. A row that fails only there keeps
//     its ✓, "as long as" that clause.
//   - version KEYS, preset NAME: a note in the grid. With both, it marks the cells of these versions in the row of
//     that preset. With only "preset", it marks the row. If no row has the preset, it marks the titles of these
//     versions, and plays the preset. "preset" may repeat.
//   - rule NAME: the grid has a row for this property, with the settings of its first row. The statement names it.
//   - aside KEYS: these versions have no column in the grid, but are still searched, for the signs of their runs. The
//     statement says what they are, and is not shown.
//   - omit KEYS: these versions are not searched, and have a column only as a follow-up. The statement says why.
//   - tag SWITCH: CHOICE, with the titles of a node's switch and of a choice: a node with that choice shows
//     the statement under its name, instead of the choice's title.
//
// Without an indented line, the statement has sentences on which nodes need the patch. They follow the page's own.
//
// With any such statement, verdicts-report.txt stores the searches of both.
//
// The page says "not confirmed", with the reason, if the evidence does not support a point. It adds
// each known limitation that the file omits, and each property that fails only with the patch in a
// declared setup. It also adds each setup, declared or in the table, in which the patch violates the
// property by which it is judged, unless a point names that setup or has a run that fails in it.
//
// In a report without recordings, a point counts as confirmed on the real system if compared.txt
// lists its preset without a remark: see package [interleave/engine/report/compared].
package fix
