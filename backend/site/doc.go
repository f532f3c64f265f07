// Package site gives one reader's view of a site: its records, lists and search, filtered to what that reader may see. The API, the phone,
// the portal, mail and jobs all work through [Services]. It knows nothing of HTTP or of any ITSM area.
package site
