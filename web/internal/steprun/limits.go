package steprun

// MaxLinkedEvents is the longest run in which each link repeats the address. In a longer one the
// page has the address once, in a form, and its controls submit commands such as "k.3". With links,
// the page of a run of 2,000 events would take megabytes.
const MaxLinkedEvents = 200

// MaxShortenEvents is the longest schedule that is shortened, which replays it many times.
const MaxShortenEvents = 300

// MaxVariantEvents is the longest schedule that the step page replays with other versions or with
// an edited step.
const MaxVariantEvents = 150
