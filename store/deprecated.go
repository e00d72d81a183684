package store

// Damaged returns how many damaged records were found since the store was opened. It is
// 0 for a store that servers share.
//
// Deprecated: use Check, which reads a folder.
func (s *Store) Damaged() int {
	if f, ok := s.records.(*fileRecords); ok {
		return int(f.damaged.Load())
	}
	return 0
}
