package web

import (
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/site"
)

// problemMedia is the media type of every error response.
const problemMedia = "application/problem+json"

// eventsOperation is the operation id of the event stream.
const eventsOperation = "events"

// completeOpenAPI completes the OpenAPI description with error responses, authentication, the event stream and exact schemas.
func completeOpenAPI(api *huma.OpenAPI) {
	schemas := api.Components.Schemas
	problem := schemas.Schema(reflect.TypeFor[site.Failure](), true, "Failure")
	change := schemas.Schema(reflect.TypeFor[site.ChangeEvent](), true, "ChangeEvent")
	failure := &huma.Response{
		Description: "An error, with a code and a message for users",
		Content:     map[string]*huma.MediaType{problemMedia: {Schema: problem}},
	}
	api.Components.SecuritySchemes = map[string]*huma.SecurityScheme{
		"token": {
			Type:        "http",
			Scheme:      "bearer",
			Description: "The token that holdfast serve --ready writes. A browser that was opened with it stores it as a cookie.",
		},
	}
	api.Security = []map[string][]string{{"token": {}}}
	api.Paths[Base+"/events"] = &huma.PathItem{Get: &huma.Operation{
		OperationID: eventsOperation, Method: http.MethodGet, Path: Base + "/events", Summary: "Subscribe to updates as server-sent events",
		Description: "The stream stays open. The data of each event is a ChangeEvent as JSON; a comment comes at least every 20 seconds.",
		Responses: map[string]*huma.Response{
			"200": {
				Description: "Events, until the client disconnects",
				Content: map[string]*huma.MediaType{
					"text/event-stream": {
						Schema: &huma.Schema{
							Type:       huma.TypeString,
							Extensions: map[string]any{"contentMediaType": "application/json", "contentSchema": change},
						},
					},
				},
			},
		},
	}}
	for _, operation := range operationsOf(api) {
		operation.Responses["default"] = failure
	}
	delete(schemas.Map(), "ErrorModel")
	delete(schemas.Map(), "ErrorDetail")
	refineSchemas(api)
}

// schemaPrefix precedes the name of a schema in a reference to it.
const schemaPrefix = "#/components/schemas/"

// refineSchemas corrects the schemas that huma derives from Go types. Clients are generated from them, so they must be exact:
//
//   - A list is never null. Tag a slice or map that may be nil in a response with nullable:"true".
//   - A pointer to a struct may be null, unless it is omitted when empty.
//   - fieldValue:"true" marks an any, or a map of them, that holds the value of a record's field.
//   - valueEnum:"a,b" lists the values of a map.
//
// huma validates requests against the same schemas, so use the last two tags in responses only.
func refineSchemas(api *huma.OpenAPI) {
	schemas := api.Components.Schemas
	inRequests := map[*huma.Schema]bool{}
	for _, operation := range operationsOf(api) {
		for _, parameter := range operation.Parameters {
			forbidNullLists(parameter.Schema)
		}
		if operation.RequestBody != nil {
			for _, content := range operation.RequestBody.Content {
				collectSchemas(schemas, content.Schema, inRequests)
			}
		}
	}
	for name, schema := range schemas.Map() {
		source := schemas.TypeFromRef(schemaPrefix + name)
		if source == nil || source.Kind() != reflect.Struct {
			continue
		}
		for _, field := range reflect.VisibleFields(source) {
			key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			property := schema.Properties[key]
			if property == nil {
				continue
			}
			required := slices.Contains(schema.Required, key)
			// Scripts may send null for a required list, and validation must keep accepting that.
			if field.Tag.Get("nullable") != "true" && !(required && inRequests[schema]) {
				forbidNullLists(property)
			}
			schema.Properties[key] = refineProperty(field, property)
		}
	}
	schemas.Map()[fieldValueName] = fieldValueSchema()
}

// refineProperty returns the schema of a struct field, corrected for what huma's own tags cannot express. It may modify property in place.
func refineProperty(field reflect.StructField, property *huma.Schema) *huma.Schema {
	if property.Ref != "" && field.Type.Kind() == reflect.Pointer && !strings.Contains(field.Tag.Get("json"), ",omitempty") {
		return &huma.Schema{Description: property.Description, AnyOf: []*huma.Schema{{Ref: property.Ref}, {Type: "null"}}}
	}
	if field.Tag.Get("fieldValue") == "true" {
		value := &huma.Schema{Ref: schemaPrefix + fieldValueName}
		if field.Type.Kind() != reflect.Map {
			value.Description = property.Description
			return value
		}
		property.AdditionalProperties = value
	}
	if list := field.Tag.Get("valueEnum"); list != "" {
		values := &huma.Schema{Type: huma.TypeString}
		for value := range strings.SplitSeq(list, ",") {
			values.Enum = append(values.Enum, value)
		}
		property.AdditionalProperties = values
	}
	if property.Nullable && len(property.Enum) > 0 {
		property.Enum = append(property.Enum, nil)
	}
	return property
}

// forbidNullLists marks a list, and the lists nested in a list or map, as never null.
func forbidNullLists(schema *huma.Schema) {
	if schema == nil {
		return
	}
	if schema.Type == huma.TypeArray {
		schema.Nullable = false
		forbidNullLists(schema.Items)
	}
	if values, ok := schema.AdditionalProperties.(*huma.Schema); ok {
		forbidNullLists(values)
	}
}

// collectSchemas adds schema, and every schema that it contains or refers to, to found.
func collectSchemas(registry huma.Registry, schema *huma.Schema, found map[*huma.Schema]bool) {
	if schema == nil || found[schema] {
		return
	}
	found[schema] = true
	if schema.Ref != "" {
		collectSchemas(registry, registry.SchemaFromRef(schema.Ref), found)
	}
	collectSchemas(registry, schema.Items, found)
	for _, property := range schema.Properties {
		collectSchemas(registry, property, found)
	}
	if values, ok := schema.AdditionalProperties.(*huma.Schema); ok {
		collectSchemas(registry, values, found)
	}
}

const fieldValueName = "FieldValue"

// fieldValueSchema describes the JSON form of a record's field.
func fieldValueSchema() *huma.Schema {
	single := []*huma.Schema{
		{Type: huma.TypeString}, {Type: huma.TypeInteger}, {Type: huma.TypeBoolean}, {Type: "null"},
		{Type: huma.TypeObject, AdditionalProperties: true},
	}
	return &huma.Schema{
		Description: "The value of a field. A reference is an id, an instant is RFC 3339 text, a link or an entry is an object, " +
			"a set is a list, and an empty field is null.",
		AnyOf: append(slices.Clone(single), &huma.Schema{Type: huma.TypeArray, Items: &huma.Schema{AnyOf: single}}),
	}
}

// operationsOf lists every operation of the API.
func operationsOf(api *huma.OpenAPI) []*huma.Operation {
	var operations []*huma.Operation
	for _, item := range api.Paths {
		operations = append(operations, item.Get, item.Put, item.Post, item.Delete, item.Patch)
	}
	return slices.DeleteFunc(operations, func(operation *huma.Operation) bool { return operation == nil })
}
