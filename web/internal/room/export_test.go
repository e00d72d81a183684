package room

// Open is how many rooms have a goroutine.
func (rs *Rooms) Open() int {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return len(rs.open)
}
