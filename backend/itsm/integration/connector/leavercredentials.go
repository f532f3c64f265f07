package connector

import (
	"cmp"
	"context"

	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// revokeLapsedCredentials commits the removal of the unused tokens and links of people who have become inactive.
func (c *Connector) revokeLapsedCredentials(ctx context.Context) error {
	records := c.desk.CommittedRecords()
	return cmp.Or(c.commit(ctx, integrationservice.LapsedRevocations(records)...), records.Err())
}

// describeLeaverCredentials returns, by inactive person, the text that lists the credentials which they leave behind.
func (c *Connector) describeLeaverCredentials(ctx context.Context) (map[record.ID]string, error) {
	records, texts := c.desk.CommittedRecords(), map[record.ID]string{}
	all := integrationservice.FindLeaverCredentials(ctx, records, c.Store, c.Services.Now())
	for _, credential := range all {
		if texts[credential.Issuer] == "" {
			texts[credential.Issuer] = integrationservice.DescribeCredentials(records, all, credential.Issuer)
		}
	}
	return texts, records.Err()
}
