package snipeit

// Content is what the rows of a file describe.
type Content int

// The contents of Snipe-IT's files.
const (
	Records     Content = iota // users, locations, models, licences, accessories, consumables or components
	Assets                     // assets, with their holders
	Checkouts                  // the holders of one licence, accessory, consumable or component, which the rows do not name
	Activity                   // the log of all checkouts and check-ins
	Unsupported                // categories, manufacturers or companies, which are plain values in Holdfast
)

// Format is one of Snipe-IT's files in all its forms: import template, exported list and report.
type Format struct {
	Content Content
	Kind    string // of the records that the file creates or completes
	// required lists groups of canonical headings. A file has at least one of each group, and none of excluded.
	required []string
	excluded string
	closed   bool              // the headings are common words, so the file must have no others
	fields   map[string]string // by canonical heading
}

// Targets that are not fields.
const (
	derived    = ""            // Snipe-IT computes the column, or copies it from another file
	productKey = "product key" // see File.KeyColumn
)

const details = "other_details"

// commonFields apply wherever a format does not list the heading.
var commonFields = invert(map[string]string{
	derived: "image, actions, updated at, deleted",
	details: "id, company, created at, created by, depreciation, requestable",
})

// formats are tried in this order.
var formats = []Format{
	{Content: Unsupported, required: []string{"name", "use default eula, support url", "qty, assets"}},
	{Content: Unsupported, required: []string{"name", "type", "qty", "send email"}},
	{Content: Unsupported, required: []string{"company name", "accessories", "consumables"}},
	{
		Content: Activity, Kind: "supply",
		required: []string{"date", "action", "type", "item", "to", "product key, model name, action source"},
		fields: invert(map[string]string{
			"title": "item", "users": "to", "notes": "date, notes", productKey: "product key", derived: "created by",
		}),
	},
	{
		Content: Checkouts, Kind: "licence", required: []string{"user", "asset", "location", "email, seat"}, closed: true,
		fields: invert(map[string]string{
			"users": "user, email", "devices": "asset", "notes": "notes", derived: "id, seat, department, location",
		}),
	},
	{
		Content: Checkouts, Kind: "supply", closed: true,
		required: []string{"checked out to, user, asset", "notes", "checkout date, date", "checkout date, created by, qty"},
		fields: invert(map[string]string{
			"users": "checked out to, user", "devices": "asset", "notes": "notes, checkout date, date, qty", derived: "id, created by",
		}),
	},
	{
		Kind: "licence",
		required: []string{
			"name, item name, license", "seats, total, lizenzen",
			"licensed to name, licensed to email, reassignable, maintained, remaining seats, product key",
		},
		fields: invert(map[string]string{
			"title": "name, item name, license", "seats": "seats, total, lizenzen", productKey: "product key, serial",
			"users": "full name, first name, last name, email, username", "devices": "asset tag", "publisher": "manufacturer",
			"valid_from": "purchase date", "valid_until": "expiration date", "price": "purchase cost", "order_number": "order number",
			"supplier": "supplier", "notes": "notes",
			details: `category, purchase order, licensed to name, licensed to email, maintained, reassignable, termination date, min qty,
				remaining, remaining seats, fully depreciated`,
		}),
	},
	{
		Content: Assets, Kind: "asset",
		required: []string{
			"asset tag", "model, model name, category", "checkout type, checked out, checked out to, item name, asset name, model notes",
			"checkout type, model number, default location, current value, username",
		},
		fields: invert(map[string]string{
			"user": "checked out to, full name, first name, last name, email, username", "lent_until": "expected checkin date",
			"created_at": "created at", "changed_at": "updated at",
			details: `model number, model notes, eol, eol date, byod, checkout date, last checkin date, last audit, next audit date,
				fully depreciated, url`,
			derived: `age, current value, diff, eol rate, checkouts, checkins, requests, address, city, country, zip, employee number,
				manager, department, title, phone, user address, user city, user state, user country, user zip`,
		}),
	},
	{
		Kind: "person", required: []string{"username", "name, first name, full name", "activated, gravatar, managed users, consumables"},
		excluded: "asset tag, serial",
		fields: invert(map[string]string{
			"title": "name, full name, first name, last name", "login": "username", "email": "email", "phone": "phone",
			"job_title": "title, job title", "employee_number": "employee number", "company": "company", "department": "department",
			"work_location": "location, ort", "language": "language",
			"superior": "manager, manager first name, manager last name, manager username",
			// "Activated" only allows signing in to Snipe-IT. It is off for most employees, who must not become leavers.
			details: `activated, active, website, notes, remote, vip, start date, end date, gravatar, groups, permissions, ldap enabled,
				auto assign licenses`,
			// The address is left out too. It is often the person's home, and every agent can read the details.
			derived: `assets, licenses, lizenzen, accessories, consumables, managed users, managed locations, last login, 2fa active,
				2fa device enrolled, address, city, state, country, zip`,
		}),
	},
	{
		Kind: "location", excluded: "asset tag, serial, username, first name, email",
		required: []string{
			"name, location name", "manager username, parent, assigned assets", "city, ort, currency, manager username, location name",
			"address, city, manager username, location name",
		},
		fields: invert(map[string]string{
			"title": "name, location name", "parent_location": "parent", "manager": "manager, manager username",
			"address": "address, address2, city, ort, state, zip, country", details: "currency, phone, fax, ldap search ou, notes",
			derived: "current location, default location, assigned assets, accessories, assigned accessories, people, user",
		}),
	},
	{
		Kind: "asset_model", required: []string{"name, model name", "fieldset, eol, eol rate", "category, model number"},
		excluded: "asset tag, serial, model, location, status",
		fields: invert(map[string]string{
			"title": "name, model name", "class": "category", "manufacturer": "manufacturer", "model_number": "model number",
			"life_months": "eol, eol rate", "notes": "notes, model notes", details: "fieldset, min qty", derived: "assets, remaining",
		}),
	},
	{
		Kind: "supply", excluded: "asset tag, seats, status",
		required: []string{
			"name, item name", "category", "qty, total, remaining", "qty, remaining, min qty, checked out",
			"company, model number, item number, remaining, checked out, purchase cost",
		},
		fields: invert(map[string]string{
			"title": "name, item name", "item_category": "category", "quantity": "qty, total, remaining", "minimum": "min qty",
			"location": "location", "manufacturer": "manufacturer", "model_number": "model number", "item_number": "item number",
			"supplier": "supplier", "order_number": "order number", "purchased_at": "purchase date", "price": "purchase cost",
			"notes": "notes", details: "serial, checked out",
		}),
	},
}
