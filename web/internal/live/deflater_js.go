package live

// Deflater does nothing in a browser, which serves no sockets. Without the compressor, the engine is smaller.
type Deflater struct{}

// Deflate returns nil.
func (*Deflater) Deflate([]byte) []byte { return nil }
