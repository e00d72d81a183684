// Package patchspec reads answer.txt, in which a report names the failures that its patch fixes, leaves or adds, and the
// runs and searches that show them. The author writes only words. Package [interleave/engine/verdict/patch] takes each
// sign from a search or a replay.
//
//	caveat: We wrote the patch from the ticket's description.
//	review: No maintainer has reviewed these results.
//	setup: the ticket's setup
//	fixes: default reads after a restart
//	  row stale default reads
//	  preset patched-restart
//	finds: with the local lease on, a read without a hint can be stale
//	  kind gap
//	  row stale reads without a hint
//	  if the local lease is on
//	  preset limit-no-hint
//
// "caveat" says where the patch comes from, and "setup" names the setup of the preset "report". "review" says who has
// checked the results, and follows the verdict on the patch in every output. All three are optional.
// Pictures, saved pages and texts print the caveat and the findings too, so these must be clear by themselves.
//
// # Points
//
// A point begins with "reproduced", "fixes", "leaves", "worsens" or "finds". These indented lines give its evidence:
//
//   - preset NAME: the run. For "fixes" it may be a failing run, which is then replayed with the patch.
//     A further "preset" line of a "fixes" point names a run that has the same failure: see Rows.
//   - set SETTINGS, then EVENTS: for "fixes", other settings for that run and events to append, so that
//     no other failure hides the fix.
//   - search SETUP: the setup whose search applies, if that is not the preset's. Without a preset, its
//     counterexample is the run. If that setup has another version than the patch, a "fixes" point is the verdict
//     on that candidate. Check lists it below the table, and searches the candidate on each set of nodes.
//     The line may repeat: the point uses the first, and its row all.
//   - rule NAME: the property. The default is the preset's Headline, or else the property by which the
//     patch is judged. The line may repeat, as "search" may.
//   - run EVENTS: a spare run for the ✕ of its row, in the settings of the first search. It serves a fix whose
//     shortest counterexample ends with the failure of another row.
//   - unlike SETUP: a setup in which that property must hold.
//   - cell KEY, with step N: a cost that is not a known limitation. The patch must change that cell at that step.
//   - step N, alone: the step at which the link opens. The default is the failure, or for "fixes" where
//     the run comes to rest.
//   - claim ID: a claim that the point contradicts.
//   - recorded RUN CELL=VALUE…: a recording of Ozone, and the values observed in it. It becomes the
//     point's run. See e2e/ozone/README.md. In a report without recordings, a point counts as seen on the real
//     system if compared.txt lists its preset without a remark: see package [interleave/engine/report/conformance].
//   - control RUN CELL=VALUE…: a recording in which the property holds.
//   - partly: the recording shows only a part of the point or of its row. The words should say which.
//   - outside CASE, with evidence WORDS: for "finds", a failure in a case that the model's bounds exclude, so that
//     it has no run. The bounds name that case. WORDS say how the failure is known, and nothing checks them.
//
// These lines classify and word it:
//
//   - kind KIND: what the ticket knows of it; see [Kind].
//   - new: the model has found it, which "finds" already implies.
//   - old: for a gap under "leaves", the patch is not meant to fix it.
//   - row WORDS: the name of its row on Check. It gives a row to a point of any kind.
//   - if CLAUSE: the condition of the failure, to follow "only if". If the failure violates the property of another
//     row, a ✓ in that row has the clause too, after "unless". If the patch worsens the failure, it follows "worse
//     only if". Write "patched-if" instead if some other version fails even without the condition.
//   - note SENTENCES: they stand under the name of the row.
//   - default: the default settings of the real system have the failure.
//   - needs KEY=CHOICE: WORDS: they do not. The setting stands for a server option, and WORDS say what the patch
//     misses if that is on. A run that passes with the option off names both beside its ✓.
//   - short WORDS: its words in a summary. A note is in a comment only if it has this line. "short -" marks a further
//     case of an earlier point, and leaves it out of summaries.
//   - headline WORDS: fewer words still. They name the row if there is no "row". Otherwise, those of a "fixes" point
//     name the ticket's bug in the verdict.
//
// Check says "not confirmed", with the reason, if the evidence does not support a point.
//
// # Rows
//
// The first row on Check is the ticket's bug, which the first "fixes" point names. It is searched with the default
// settings, with the settings of the table, and in each "search" of a "fixes" point. If another row has one of those
// searches, only that row counts it, unless it has the default settings. A later "fixes" point with "row" is another
// form of the ticket's bug, and has its own row.
//
// Each limit, gap or failure without a kind gets a row if all nodes have the patch. Under "worsens", a partial upgrade
// gets one too. A row is searched in each "search", or else in the settings of its preset. A point with "short -"
// joins the nearest row above with its property. Give a row only one mechanism, since a search cannot tell two apart.
//
// A "reproduced" point stands in the form of the bug that has its preset, or without a preset its search. The preset
// "report" belongs to the first form. A row counts as seen on the real system only if one of its own points has a
// recording with the versions of a column, and a replay finds the row's failure in it, or its cure.
//
// Check adds a row for each known limitation that the file omits, and for each failure that only its searches find.
//
// # Follow-ups
//
// A statement that begins with "follow-up" replays a preset that fails with the patch, with a further change that
// prevents that failure. "preset" names the run, "set" the versions, and "then" and "recorded" are optional. The
// follow-up is named after the choices that it sets. "headline" says what it does, and "short" follows the words "This
// is the patch plus" at the end of a run. Run offers the smallest follow-up that helps after any failure. Of two
// follow-ups that set equally many switches, put the smaller change first.
//
// # Impacts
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
// # Tables
//
// A statement that begins with "table" is about the tables of Check. Its indented line says how:
//
//   - settings SETTINGS: each set of nodes is also searched in these settings. Choose those in which a set fails
//     that passes by default. The statement names them, to follow "with". If the real system cannot
//     have them, add "assumes CLAUSE", which says what it guarantees. A fix that fails only there keeps
//     its ✓, "as long as" that clause.
//   - version KEYS, preset NAME: a note. With both, it marks the cells of these versions in the row of that preset.
//     With only "preset", it marks the row. If no row has the preset, it is about these versions, and plays the
//     preset. A key may also be another choice that a follow-up sets. "preset" may repeat.
//   - rule NAME: a row for this property, with the settings of the first row and of each "search". The statement
//     names it. It may have "if" and "note".
//   - aside KEYS: these versions are not compared, but are still searched, for the signs of their runs. The
//     statement says what they are, and is not shown.
//   - omit KEYS: these versions are not searched, and are compared only as a follow-up. The statement says why.
//   - tag SWITCH: CHOICE, with the titles of a node's switch and of a choice: a node with that choice shows
//     the statement under its name, instead of the choice's title.
//
// Without an indented line, the statement has sentences on which nodes need the patch. They follow the page's own.
//
// With any such statement, verdicts-report.txt stores the searches of Check.
package patchspec
