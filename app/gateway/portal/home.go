package portal

import "holdfast/backend/core/i18n"

// homePage shows what awaits the visitor's approval or acknowledgement, and their newest unclosed tickets, up to pageSize. Members also get
// the search, the current outages and the catalogue's categories.
func (v *visit) homePage() (err error) {
	var page struct {
		Outages          []string
		Approvals        []approvalRow
		Policies, Unread []policyView
		Categories       []category
		Lines            []listRow
	}
	if page.Outages, err = v.currentOutages(); err != nil {
		return err
	}
	if v.IsMember() {
		page.Categories = v.categories()
	}
	if page.Approvals, err = v.approvalRows(); err != nil {
		return err
	}
	page.Policies = v.policies()
	for _, policy := range page.Policies {
		if policy.Acknowledged == 0 {
			page.Unread = append(page.Unread, policy)
		}
	}
	if page.Lines, err = v.currentTickets(); err != nil {
		return err
	}
	return v.render("home", v.Localize(i18n.T("portal.homeTitle", "How can we help?")), page)
}
