// Package anchor records the places in the source of Ozone and Ratis that a model refers to, and checks whether a
// checkout still has them unchanged. It compares a hash of each method's text, because line numbers change every
// week, and a name stays when the code behind it changes.
//
// # anchors.txt
//
// The file lists each method that a model names, with the commit at which it was read, and its line
// there, to which pages link. Write only the log lines by hand:
//
//	ozone AbstractContainerReportHandler.updateContainerState
//	  log INFO ContainerReportHandler: FORCE_CLOSE for {}
//	  by IncrementalContainerReportHandler
//	  form FORCE_CLOSE for Container #{container} {}
//	  in 2.0
//
// "form" names the values, so that viz match can compare them. "by" lists other loggers that write the
// same line. "in" gives the line's text in other releases; no text means that they do not log it.
//
// These tests generate the rest, including "reach" lines, which list the shared code that the model uses:
//
//	go test ./scenarios -run TestReached -update
//	go test ./scenarios -run TestAnchors -update
//
// A method that no anchors.txt has yet, or a new log line, must be read from checkouts of both repositories:
//
//	go test ./scenarios -run TestAnchors -update -ozone DIR -ratis DIR -read REVISION,REVISION
package anchor
