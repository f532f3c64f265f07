package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

// isCheckedOut reports whether somebody has an asset. They keep it during a repair.
func isCheckedOut(state *record.State) bool {
	status := state.Text(asset.FieldStatus)
	return (status == asset.InUse || status == asset.InRepair) && len(state.Shown(asset.FieldUser)) > 0
}

func isOnLoan(state *record.State) bool {
	return state.Text(asset.FieldStatus) == asset.InUse && len(state.Shown(asset.FieldLentUntil)) > 0
}

// checkOutObstacle refuses a merge that would end a check-out. The same borrower and return date on both assets are one loan.
func checkOutObstacle(d *desk.Desk, duplicate, kept *record.State) i18n.Text {
	differs := func(field string) bool { return !duplicate.Shown(field).Equal(kept.Shown(field)) }
	switch {
	case isOnLoan(duplicate) && isOnLoan(kept) && (differs(asset.FieldUser) || differs(asset.FieldLentUntil)):
		return i18n.T(
			"asset.mergeTwoLoans", "{{.duplicate}} and {{.kept}} are both on loan. Check one of them in first.",
			"duplicate", d.NumberOrTitle(duplicate), "kept", d.NumberOrTitle(kept),
		)
	case isCheckedOut(duplicate) && isCheckedOut(kept) && differs(asset.FieldUser):
		return i18n.T(
			"asset.mergeTwoUsers", "{{.duplicate}} and {{.kept}} are checked out to different people. Check one of them in first.",
			"duplicate", d.NumberOrTitle(duplicate), "kept", d.NumberOrTitle(kept),
		)
	case isOnLoan(duplicate) && d.IsFinished(kept):
		return i18n.T(
			"asset.mergeLoanIntoRetired", "{{.duplicate}} is on loan, but {{.kept}} is retired. Check it in first, or keep it instead.",
			"duplicate", d.NumberOrTitle(duplicate), "kept", d.NumberOrTitle(kept),
		)
	}
	return i18n.Text{}
}

// continuedCheckOut returns the fields by which a duplicate's check-out goes on. Only a loan ends a repair of the kept asset.
func continuedCheckOut(duplicate, kept *record.State) []string {
	status := kept.Text(asset.FieldStatus)
	isIssued := isCheckedOut(duplicate) && duplicate.Text(asset.FieldStatus) == asset.InUse
	if isOnLoan(duplicate) || isIssued && (status == asset.InStock || status == asset.Ordered) {
		return []string{asset.FieldStatus, asset.FieldUser, asset.FieldLentUntil, asset.FieldLentBy}
	}
	return nil
}
