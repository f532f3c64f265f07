# Exports, the search for personal data and audit packs need the permissions that the roles grant.
require_permission: true
