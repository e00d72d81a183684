package hdds17458

// bucket says whether an OM has the bucket, as its cache has it.
func bucket(value string) string {
	if value == "present" {
		return "bucket exists"
	}
	return "bucket deleted"
}
