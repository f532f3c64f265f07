package service

import (
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Delays:            ListDelays,
		Capabilities:      ListCapabilities,
		DescribeEntry:     DescribeGroupMappings,
		Brand:             BrandLetterhead,
		Checks:            func(r *site.ReadContext) []site.Check { return append(leaverCredentialChecks(r), heldMailChecks(r)...) },
		IssuedCredentials: listIssuedCredentials,
		Kinds: map[string]site.Presenter{
			connection.KindEntra:           {Validate: ValidateCloudDirectory},
			connection.KindGoogleDirectory: {Validate: ValidateCloudDirectory},
		},
	}
}
