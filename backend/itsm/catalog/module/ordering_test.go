package module_test

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

func TestStarterServicesCanBeOrderedOnANewSite(t *testing.T) {
	for _, language := range []string{"en", "de"} {
		t.Run(language, func(t *testing.T) {
			options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Starter: true, Language: language}
			p := apptest.New(t, apptest.WithSite(options))
			var offered []string
			for _, service := range apptest.Get[struct{ Rows []site.Row }](t, p, "/services").Rows {
				forms := apptest.Get[catalogapi.RequestForms](t, p, "/forms?service="+service.ID).Forms
				if len(forms) == 0 || service.Conflicts > 0 {
					t.Errorf("%s has %d forms and %d conflicts", service.Title, len(forms), service.Conflicts)
				}
				offered = append(offered, formKeys(t, p, service.ID)...)
			}
			if slices.Sort(offered); !slices.Equal(offered, []string{"laptop", "new-account", "phone", "printer"}) {
				t.Errorf("the services offer %v", offered)
			}
		})
	}
}

func TestAFormKeepsWhatWasTypedBesidesItsAnswers(t *testing.T) {
	p := apptest.New(t)
	service := createLiveService(t, p, "Computers", p.Create(t, "team", apptest.Fields{"title": "Workshop"}))
	request := apptest.Post[ticketservice.TicketView](t, p, "/forms/laptop/request", apptest.Fields{
		"service": service, "answers": apptest.Fields{"reason": "new", "model": "standard"},
		"details": "For the trade fair.\n\n- **Model:** Golden laptop",
		"fields":  apptest.Fields{"title": "Laptop for Eva", "tags": []string{"fair"}, "form": "phone", "description": "Nothing"},
	})
	state := p.Record(t, request.ID)
	if request.Title != "Laptop for Eva" || state.Text("form") != "laptop" || !slices.Equal(state.Texts("tags"), []string{"fair"}) {
		t.Errorf("the request is %q from the form %q with the tags %v", request.Title, state.Text("form"), state.Texts("tags"))
	}
	apptest.AssertContainsVerbatim(
		t, state.Text("description"), "> For the trade fair.\n>\n> - **Model:** Golden laptop\n\n- **Reason", "Standard laptop",
	)
	submission := p.Desk().FormOf(state)
	if groups := submission.Approvers(state.Text("description")).Groups; request.Cost == nil || len(groups) != 0 {
		t.Errorf("with details, the cost is %v and the approvers are %v", request.Cost, groups)
	}
	if submission.IsDescribedBy("Not quoted\n\n" + submission.Text) {
		t.Error("text outside the quote passes for the form's answers")
	}
}

func TestTheFounderOfANewSiteFulfilsOrdinaryRequestsWithoutAnApprover(t *testing.T) {
	for _, language := range []string{"en", "de"} {
		t.Run(language, func(t *testing.T) {
			options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Starter: true, Language: language}
			p := apptest.New(t, apptest.WithSite(options))
			services := map[string]string{}
			for _, service := range apptest.Get[struct{ Rows []site.Row }](t, p, "/services").Rows {
				for _, form := range apptest.Get[catalogapi.RequestForms](t, p, "/forms?service="+service.ID).Forms {
					services[form.Key] = service.ID
				}
			}
			order := func(form string, answers apptest.Fields) string {
				body := apptest.Fields{"service": services[form], "answers": answers}
				return apptest.Post[ticketservice.TicketView](t, p, "/forms/"+form+"/request", body).ID
			}
			for form, answers := range map[string]apptest.Fields{
				"something-else": {"what": "A cable"}, "laptop": {"reason": "new", "model": "standard"}, "phone": {"what": "both"},
				"printer": {"place": "Hall", "people": "3", "model": "team"},
			} {
				id := order(form, answers)
				p.WaitForStatus(t, id, "approved")
				p.Transition(t, id, "in_fulfilment")
			}

			costly := order("laptop", apptest.Fields{"reason": "new", "model": "light"})
			p.WaitForText(t, "/tickets/"+costly, `"noApprover":true`)
			p.RequireStatus(t, costly, "awaiting_approval")
		})
	}
}
