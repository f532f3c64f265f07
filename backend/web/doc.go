// Package web turns functions into operations of the HTTP API. It holds the router, the route classes, error responses, downloads and
// the OpenAPI description. The generic routes and the areas' httpapi packages register their handlers with it.
package web
