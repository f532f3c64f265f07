package connector

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// revokeLapsedCredentials commits the removal of the unused tokens and links of people who have become inactive.
func (c *Connector) revokeLapsedCredentials(ctx context.Context) error {
	records := c.desk.CommittedRecords()
	return cmp.Or(c.commit(ctx, integrationservice.LapsedRevocations(records)...), records.Err())
}

// revokeCredentialsOfLostDevices commits the removal of what stems from lost devices.
func (c *Connector) revokeCredentialsOfLostDevices(ctx context.Context) error {
	records := c.desk.CommittedRecords()
	drafts := integrationservice.LostDeviceRevocations(records)
	if err := records.Err(); err != nil {
		return err
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err := c.commit(ctx, batch...); err != nil {
			return err
		}
	}
	return nil
}

// describeLeaverCredentials returns, by inactive person, the text that lists the credentials which they leave behind.
func (c *Connector) describeLeaverCredentials() (map[record.ID]string, error) {
	records, texts := c.desk.CommittedRecords(), map[record.ID]string{}
	all := integrationservice.FindLeaverCredentials(records, c.Services.Now())
	for _, credential := range all {
		if texts[credential.Issuer] == "" {
			texts[credential.Issuer] = integrationservice.DescribeCredentials(records, all, credential.Issuer)
		}
	}
	return texts, records.Err()
}
