// Package om models the parts of one Ozone Manager that the scenarios need: the apply executor, the table caches
// with their epochs and delete markers, the double buffer, RocksDB, eviction, and a failed flush that terminates
// the process. A scenario combines it with a log and with other OMs.
//
// The package has two models of an OM:
//
//   - [OM] has tables with their caches, and applies a log that is fixed in advance.
//   - [Pipeline] has no tables. It tracks how far the OM has come in a Ratis log that grows, with the three
//     indexes that Ozone calls applied. [Readiness] decides whether it reports itself as a ready leader, and
//     [ReadOptions] where it sends a read. [Recorded] adds the transaction index that is stored in RocksDB.
//
// [Drawing] builds the places of an OM's scene, so that OMs look alike in all reports.
//
// An OM is a comparable value. A method BlocksX returns why the event X cannot happen now, or the zero Reason if
// it can. The rules follow Ozone's master of 2026-08-23. Comments name the class if a rule is not obvious.
package om
