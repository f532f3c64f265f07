package service

import (
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
)

const OpPhoneJob = "api.phoneJob"

// The fields that a phone edits with the generic actions.
var (
	phoneTicketFields = []string{trait.FieldStatus, ticket.FieldLocation}
	phoneVisitFields  = []string{visit.FieldDeparted, visit.FieldArrived, visit.FieldLeft, visit.FieldWorkDone}
)
