package vocabulary

import "strings"

// nearMatches are the known words that say something which their status or class does not.
var nearMatches = map[string]map[string]bool{
	"class": compactSet(`scanner, copier, plotter, multifunction, mfp, thin client, all in one, chromebook, mobile, mobile device, blade,
		rack mount chassis, hypervisor, vmware, virtualbox, hyper-v, wifi, wlan, licences, licenses`),
	"status": compactSet(`verified, released, implemented, successful, approved, planned, merged, archived, answered, responded, replied,
		escalated, reopened, blocked, deferred, postponed, stalled, suspended, wishlist, icebox, idea, code review, testing,
		in test, qa, uat, staging, ready for qa, ready for test, ready for testing, ready for review, patch available, pending close,
		won't do, won't fix, declined, rejected, denied, abandoned, closed incomplete, closed skipped, in transit, returned, reserved,
		staged, loaned, on loan, borrowed, broken, faulty, damaged, defective, not working, out of order, failed, rma, lost, stolen,
		lost/stolen, missing, undeployable, broken - not fixable, obsolete, end of life, eol, written off, decommissioning,
		pending disposal, awaiting disposal, for disposal, to be disposed, sold, donated, defekt, verloren, verkauft, en panne, vendu,
		inactive`),
}

// IsNearMatch reports whether a known word is no exact synonym of its choice, as "Scanner" is of a printer. Neither is a status that is
// known only by its first word, such as "Closed by customer".
func IsNearMatch(field, word string) bool {
	plain := Normalise(word)
	joined := strings.ReplaceAll(plain, " ", "")
	return nearMatches[field][joined] || nearMatches[field][compact(word)] ||
		field == "status" && !strings.HasSuffix(joined, strings.ReplaceAll(knownState(plain), " ", ""))
}
