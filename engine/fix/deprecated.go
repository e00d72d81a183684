package fix

// Stay returns a phrase that says how many known limits a patch has.
//
// Deprecated: Use [Judgement.CountLimits], which also says how many of them are new.
func Stay(n int) string { return formatLimitCount(n) }
