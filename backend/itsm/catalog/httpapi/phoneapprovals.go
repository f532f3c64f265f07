package httpapi

import (
	catalogservice "holdfast/backend/itsm/catalog/service"
	"holdfast/backend/web"
)

// registerPhoneApprovals adds the phone app's routes for approvals.
func registerPhoneApprovals(router *web.Router) {
	web.HandlePhoneData(router, "approvals", "List the approvals that await your decision", catalogservice.ListPhoneApprovals)
	web.HandlePhoneAction(router, "vote", "Approve or reject a record", catalogservice.VoteFromPhone)
}
