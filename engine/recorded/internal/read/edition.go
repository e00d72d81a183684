package read

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// The ID of files is a hash of their bytes and of a marker, which says how they were read. If a reader is corrected
// and gives them other steps or another verdict, they get another marker, and so a new ID.
//
// Stored files keep their ID, and are read like new ones. An ID with an earlier marker shows that its links may be
// older than the correction, so its pages say that the reading has changed.

// An edition is a version of the rules for reading files. An earlier one reads only stored files that the later ones
// refuse.
type edition int8

// The editions, the newest first.
const (
	currentEdition    edition = iota
	ungroupedEdition          // only the names of fields and files decide the processes of a log
	allEdgesEdition           // the edges of a graph that TLC has refused are steps
	unthreadedEdition         // tid and start are not the process and the time of a log
	unmergedEdition           // each log is a run of its own, and two traces need not agree in their values
)

// The ends of the marker of files whose reading has changed.
const (
	correctedMarker = ", corrected" // since release 0.21
	regroupedMarker = ", regrouped" // since release 0.22
	newNodesMarker  = ", new nodes" // since release 0.23
)

// marker returns the marker of new files. It is empty for most.
func (c *fileCollection) marker() string {
	marker := ""
	if len(c.traces) > 0 {
		marker = c.traces[0].reading
	}
	if c.wasMisread() {
		marker += correctedMarker
	}
	if len(c.traces) > 0 && c.traces[0].isRegrouped {
		marker += regroupedMarker
	}
	if len(c.traces) > 0 && c.traces[0].hasNewNodes {
		marker += newNodesMarker
	}
	return marker
}

// wasMisread reports whether release 0.21 may have given the files other steps.
func (c *fileCollection) wasMisread() bool {
	dropsEdges := c.edition < allEdgesEdition && slices.ContainsFunc(c.graphs, func(g GraphFile) bool { return g.Graph.Refused > 0 })
	return dropsEdges || slices.ContainsFunc(c.traces, func(t *ParsedTrace) bool { return t.wasMisread })
}

// prefixOf023 matches the prefixes in which release 0.23 found the words that a tool has marked.
var prefixOf023 = regexp.MustCompile(`^[> ]*(?:[\w./-]*[A-Za-z][\w./-]*:[^|\]]*$|` +
	`(?:(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|\d[\d:.,/TZ+-]*) +)*(?:\[pod/|[A-Za-z][\w.-]* +(?:\||\S+\[\d+\]:))[^|]*$)`)

// wasKnownTo023 reports whether release 0.23 is sure to have named nodes by these words too.
func (c wordColumn) wasKnownTo023(lines []logLine, prefixOf func(logLine) string) bool {
	if !c.isMarkedByTool() || !c.hasOnly(func(word string) bool { return !isAboutLine(word) }) {
		return false
	}
	for i, l := range lines {
		if c.column[i] != "" && !prefixOf023.MatchString(prefixOf(l)) {
			return false
		}
	}
	return true
}

// earlierMarkers returns the other markers that a release may have given the files.
func (c *fileCollection) earlierMarkers(ctx context.Context, files []File) []string {
	all := []string{""}
	if len(c.traces) > 0 {
		t := c.traces[0]
		all = append(all, t.unsortedReading, t.reading)
		if c.hasExampleName() && slices.ContainsFunc(c.traces, (*ParsedTrace).lacksVerdict) {
			all = append(all, exampleMarker)
		}
		if t.Log && t.wasMisread || t.isRegrouped {
			all = append(all, markersOfOtherOrders(t.reading)...)
		}
		if t.isRegrouped {
			for _, marker := range markersOfOtherOrders(t.reading) {
				all = append(all, marker+correctedMarker)
			}
		}
		if t.hasNewNodes || t.Log && c.edition >= ungroupedEdition { // the second may have too many new nodes
			for _, marker := range markersOfOtherOrders(t.reading) {
				all = append(all, marker, marker+correctedMarker, marker+regroupedMarker, marker+correctedMarker+regroupedMarker)
			}
		}
		if t.hasThreads {
			options := c.readOptions
			options.edition = unthreadedEdition
			if earlier, err := readCollection(ctx, files, nil, options); err == nil {
				all = append(all, earlier.marker())
				all = append(all, earlier.earlierMarkers(ctx, files)...)
			}
		}
	}
	slices.Sort(all)
	own := c.marker()
	return slices.DeleteFunc(slices.Compact(all), func(marker string) bool { return marker == own })
}

// The ends of a log's marker, which say how its lines were put in order.
const (
	sortedMarker  = "sorted lines"
	mergedMarker  = "merged logs"
	byStartMarker = " by start" // follows mergedMarker
)

// markersOfOtherOrders returns the markers that a log may have had while its times or processes were misread.
func markersOfOtherOrders(marker string) []string {
	if merged := strings.TrimSuffix(marker, byStartMarker); strings.HasSuffix(merged, mergedMarker) {
		return []string{merged, merged + byStartMarker}
	}
	unsorted := strings.TrimSuffix(marker, sortedMarker)
	return []string{unsorted, unsorted + sortedMarker}
}

// hashWithMarker returns the hash of files that are read as a marker says.
func (c *fileCollection) hashWithMarker(files []File, marker string) string {
	if marker != "" {
		files = append(slices.Clip(files), File{Content: []byte("read as " + marker)})
	}
	return hashWithLargeGraphs(c.largeGraphs, files)
}

// noteEarlierHashes calls note, unless it is nil, with each other hash that a release may have given the files.
func (c *fileCollection) noteEarlierHashes(ctx context.Context, files []File, note func(hash string)) {
	if note == nil {
		return
	}
	for _, marker := range c.earlierMarkers(ctx, files) {
		if hash := c.hashWithMarker(files, marker); hash != c.hash {
			note(hash)
		}
	}
}
