package stategraph

import "hash/maphash"

// blockList is a list that is stored in blocks, so that it can grow without being copied.
type blockList[T any] struct {
	blocks [][]T
	n      int
}

const (
	blockBits = 12
	inBlock   = 1<<blockBits - 1
)

func (l *blockList[T]) add(v T) {
	if l.n&inBlock == 0 {
		l.blocks = append(l.blocks, make([]T, 1<<blockBits))
	}
	l.blocks[l.n>>blockBits][l.n&inBlock] = v
	l.n++
}

func (l *blockList[T]) at(i int) *T { return &l.blocks[i>>blockBits][i&inBlock] }

func (l *blockList[T]) memorySize(each int64) int64 { return int64(len(l.blocks)) << blockBits * each }

// valueColumn has the values of one variable, each once.
type valueColumn struct {
	texts  [][]byte          // blocks, in which a text follows its length
	starts blockList[uint32] // of each value: its block, and the place there
	index  []uint32          // numbers of values plus 1, by hash; only while a file is read
	used   int64
}

const (
	textBits      = 20
	inText        = 1<<textBits - 1
	maxTextBlocks = 1 << (32 - textBits) // blocks
	lengths       = 4                    // bytes of a length
)

var seed = maphash.MakeSeed()

// text returns a value as the file has it.
func (c *valueColumn) text(id uint32) []byte {
	at := *c.starts.at(int(id))
	b := c.texts[at>>textBits][at&inText:]
	n := int(b[0]) | int(b[1])<<8 | int(b[2])<<16 | int(b[3])<<24
	return b[lengths : lengths+n]
}

// intern returns the number of a value, a new one if the column does not have it yet.
func (c *valueColumn) intern(text []byte) (id uint32, ok bool) {
	if c.starts.n*4 >= len(c.index)*3 {
		c.growIndex()
	}
	mask := uint64(len(c.index) - 1)
	at := maphash.Bytes(seed, text) & mask
	for ; c.index[at] != 0; at = (at + 1) & mask {
		if string(c.text(c.index[at]-1)) == string(text) {
			return c.index[at] - 1, true
		}
	}
	if !c.appendText(text) {
		return 0, false
	}
	c.index[at] = uint32(c.starts.n)
	return uint32(c.starts.n - 1), true
}

// appendText adds a text. It reports false when there is no room for it.
func (c *valueColumn) appendText(text []byte) bool {
	n := len(c.texts)
	if n == 0 || len(c.texts[n-1])+lengths+len(text) > 1<<textBits {
		size := min(1<<textBits, max(1<<12, c.used)) // small graphs have small blocks
		if n == maxTextBlocks {
			return false
		}
		c.texts = append(c.texts, make([]byte, 0, max(int(size), lengths+len(text))))
		c.used += int64(cap(c.texts[n]))
		n++
	}
	b := &c.texts[n-1]
	c.starts.add(uint32(n-1)<<textBits | uint32(len(*b)))
	*b = append(append(*b, byte(len(text)), byte(len(text)>>8), byte(len(text)>>16), byte(len(text)>>24)), text...)
	return true
}

func (c *valueColumn) growIndex() {
	c.index = make([]uint32, max(64, 2*len(c.index)))
	mask := uint64(len(c.index) - 1)
	for id := range c.starts.n {
		at := maphash.Bytes(seed, c.text(uint32(id))) & mask
		for c.index[at] != 0 {
			at = (at + 1) & mask
		}
		c.index[at] = uint32(id + 1)
	}
}

func (c *valueColumn) memorySize() int64 {
	return c.used + c.starts.memorySize(4) + int64(len(c.index))*4
}

// stateNumbers gives states their numbers, by their fingerprints.
type stateNumbers struct {
	fingerprints blockList[int64]
	index        []uint32 // numbers plus 1, by fingerprint
}

// numberOf returns the number of a state, a new one if it is new.
func (s *stateNumbers) numberOf(fingerprint int64) (n int) {
	if s.fingerprints.n*4 >= len(s.index)*3 {
		s.growIndex()
	}
	at := s.findSlot(fingerprint)
	if s.index[at] == 0 {
		s.fingerprints.add(fingerprint)
		s.index[at] = uint32(s.fingerprints.n)
	}
	return int(s.index[at] - 1)
}

func (s *stateNumbers) findSlot(fingerprint int64) uint64 {
	const spread = 0x9e3779b97f4a7c15 // small numbers spread as fingerprints do
	mask := uint64(len(s.index) - 1)
	at := uint64(fingerprint) * spread >> 20 & mask
	for s.index[at] != 0 && *s.fingerprints.at(int(s.index[at] - 1)) != fingerprint {
		at = (at + 1) & mask
	}
	return at
}

func (s *stateNumbers) growIndex() {
	s.index = make([]uint32, max(64, 2*len(s.index)))
	for n := range s.fingerprints.n {
		s.index[s.findSlot(*s.fingerprints.at(n))] = uint32(n + 1)
	}
}

func (s *stateNumbers) memorySize() int64 {
	return s.fingerprints.memorySize(8) + int64(len(s.index))*4
}
