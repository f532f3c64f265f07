package web

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// ServeAs returns a handler that passes every request to operations in the name of principal.
func ServeAs(operations http.Handler, principal site.Principal) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		operations.ServeHTTP(w, r.WithContext(site.WithPrincipal(r.Context(), principal)))
	})
}

// RouteClass says through which channels a route may be called. Each class includes the channels of those before it.
type RouteClass int

// The classes. A route that is given none is LocalOnly.
const (
	LocalOnly        RouteClass = iota // concerns the device's own computer: its files, keys, setup and settings
	ForBrowser                         // also for people who signed in at a gateway
	ForUnscopedToken                   // also for API tokens that cover every record type
	ForToken                           // also for API tokens that are limited to some record types
)

// PhoneOnly is the class of the routes below PhoneBase. Only phones may call them, and phones may call no others.
const PhoneOnly RouteClass = -1

// RouteClasses lists operation ids by class.
type RouteClasses map[RouteClass][]string

// routeClassNames are the values of the extension "x-access" in the OpenAPI description.
var routeClassNames = map[RouteClass]string{
	LocalOnly: "local", ForBrowser: "browser", ForUnscopedToken: "unscoped-token", ForToken: "token", PhoneOnly: "phone",
}

// CodeLocalOnly means that an operation concerns the device's own computer and cannot be called from a browser at its gateway.
const CodeLocalOnly fault.Code = "local_only"

// routeRule says who may call a route.
type routeRule struct {
	class        RouteClass
	export       string // the export permission that it needs, or ""
	changesDraft bool   // see Module.DraftEdits
}

// routeRules holds the classes and export permissions that the modules declare, by operation id.
type routeRules struct {
	classes    map[string]RouteClass
	exports    map[string]string
	draftEdits []string
}

// newRouteRules collects the rules of the modules.
func newRouteRules(modules []Module) routeRules {
	rules := routeRules{classes: map[string]RouteClass{}, exports: map[string]string{}}
	for _, module := range modules {
		rules.draftEdits = append(rules.draftEdits, module.DraftEdits...)
		maps.Copy(rules.exports, module.Exports)
		for class, ids := range module.Classes {
			for _, id := range ids {
				rules.classes[id] = class
			}
		}
	}
	return rules
}

// of returns the rule of an operation.
func (r routeRules) of(id string) routeRule {
	return routeRule{class: r.classes[id], export: r.exports[id], changesDraft: slices.Contains(r.draftEdits, id)}
}

// annotate notes each operation's class in the OpenAPI description.
func (r routeRules) annotate(description *huma.OpenAPI) {
	for _, operation := range operationsOf(description) {
		if class, isListed := r.classes[operation.OperationID]; isListed {
			operation.Extensions = map[string]any{"x-access": routeClassNames[class]}
		}
	}
}

// admit returns why a request may not call a route, or nil. It checks the route's class, an API token's scope, and the permissions to
// export and, for a remote request, to change the configuration draft.
func (s *Server) admit(r *http.Request, rule routeRule) error {
	const op = "api.admit"
	principal, _ := site.PrincipalFrom(r.Context())
	scope := principal.TokenScope()
	switch {
	case principal.Channel == site.Phone && rule.class != PhoneOnly:
		return phone.ErrNotOnPhone()
	case principal.Channel != site.Phone && rule.class == PhoneOnly:
		return fault.New(fault.NotFound, op, i18n.T("api.phoneOnly", "This operation is available only to a paired phone."))
	case principal.Channel == site.Local && rule.export == "":
		return nil
	case scope != nil && rule.class < ForUnscopedToken:
		return fault.New(fault.NotFound, op, i18n.T(
			"gateway.operationNotServed",
			"The gateway serves only the operations on records. Other operations are available on the device itself.",
		))
	case principal.Channel != site.Local && rule.class == LocalOnly:
		return fault.New(CodeLocalOnly, op, i18n.T(
			"api.localOnly", "This is not available in a browser. Use Holdfast on the computer itself.",
		))
	}
	v, err := s.Services(r.Context(), op)
	if err == nil && scope != nil {
		err = checkTokenRequest(scope, v, r, rule.class)
	}
	if err == nil && rule.changesDraft {
		err = site.CheckPermission(v, policy.ConfigPublish)
	}
	if err != nil {
		return err
	}
	return site.CheckPermission(v, rule.export)
}

// checkTokenRequest refuses a request that writes with a read-only token, or that names a record or a record type outside the scope.
func checkTokenRequest(s *site.Scope, v *site.Services, r *http.Request, class RouteClass) error {
	if !s.Write && r.Method != http.MethodGet && r.Method != http.MethodHead {
		return fault.New(fault.Forbidden, "api.admit", i18n.T(
			"gateway.readOnlyToken", "This API token is read-only. Change its permissions on the token's page.",
		))
	}
	if len(s.Kinds) == 0 {
		return nil
	}
	kinds := r.URL.Query()["kind"]
	if id, err := site.ParseID(r.PathValue("id")); err == nil {
		kinds = append(kinds, site.StoredKind(v, id))
	}
	if class < ForToken || slices.ContainsFunc(kinds, func(kind string) bool { return kind != "" && !s.Covers(kind) }) {
		return site.ErrOutOfScope()
	}
	return nil
}

// WriteFailure responds with an error in the request's language, for code that runs outside an operation.
func WriteFailure(w http.ResponseWriter, r *http.Request, err error) {
	failure := FailureFrom(err)
	w.Header().Set("Content-Type", problemMedia)
	w.WriteHeader(failure.Status)
	// An error means that the client has disconnected.
	_ = json.NewEncoder(w).Encode(translated(failure, i18n.For(r.Header.Get("Accept-Language"))))
}
