// Package reportview has the two pages that say what a report has found, and the answer that they share.
//
// [AboutHandler] serves the Report page (about*): what goes wrong, when, and what the patch does.
// [CheckHandler] serves the Check page (check*): which fix closes which failure, which nodes need the patch,
// and whether one setup fails.
//
// [Answers] makes the lines of the Report about the patch (answer*): the gaps of the patch,
// where the bug was reproduced, what the patch fixes, and what else remains with it.
// A scenario gives the words in answer.txt. The evidence comes from replays, from results of
// searches and from compared.txt, and a point that they do not support says so.
package reportview
