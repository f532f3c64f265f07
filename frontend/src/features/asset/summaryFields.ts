/** The fields at the top of an asset's page. */
export const summaryFields = ['user', 'location', 'model', 'warranty_until'];
