package scene

// Data says what a replica holds in a place, and how far it has come. With it, pages tell a replica
// that lags from one that has diverged. It must follow from the state alone, and not from the [Context].
type Data struct {
	Kind DataKind
	// Content has a text for each slot, which is equal on replicas that hold the same there. In a
	// cache, that is what a read would return.
	Content  []string
	Position int
	Counts   []int // only for [Counters]: the number in each slot

	// Progress has further indexes in which a replica can lag, the most telling one first.
	// If a replica has no Progress while others do, it counts as a mere voter: only its Content is compared.
	Progress []Progress
	// Unit has the singular and the plural for an entry, as in "om1 lacks 5 entries". Without it, the sign
	// says only "om1 lags", and there is no sign if the cells differ while their Content is equal. If only
	// the singular is "", the sign gives no number. Use that if a slot stands for several entries.
	Unit [2]string

	Damaged    []int // the slots that a fault has damaged; their Content is what they held
	Overstates bool  // a counter covers data that its replica never got
	Volatile   bool  // it is in memory, and so is not compared while its node is down
	Unknown    bool  // it is not compared, such as the reply to an entry that came in a checkpoint
}

// DataKind says how the replicas of a place are compared.
type DataKind int8

// The kinds of data.
const (
	// Entries are compared one by one: a log, replies or chunks. The Content of a missing entry is "".
	// Position counts the entries from the front that the replica takes for committed.
	// A place with one item and no Progress holds answers. No repair changes those, so answers that
	// differed are no longer compared once the system has recovered.
	Entries DataKind = iota
	// A Store is the result of all entries up to its Position, and is compared at equal positions.
	Store
	// Counters are positions themselves: the replica with the lower one lags.
	Counters
)

// Progress is an index that rises as a replica works through its entries.
type Progress struct {
	Index    int
	Behind   string // it continues "om2 has" for a replica with a lower index: "flushed fewer"
	Volatile bool   // it is not compared while its node is down
}

// Contents returns the texts of some items as [Data.Content], with "" for those that are absent.
func Contents(items []Item) []string {
	all := make([]string, len(items))
	for i, item := range items {
		if item.Look != Absent {
			all[i] = item.Text + " " + item.Sub
		}
	}
	return all
}
