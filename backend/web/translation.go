package web

import (
	"reflect"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// translateResponse renders every i18n.Text of a JSON response in the language of the Accept-Language header. Handlers therefore need not
// know the reader. Without the header, as from a script, the response is English.
func translateResponse(ctx huma.Context, _ string, body any) (any, error) {
	return translated(body, i18n.For(ctx.Header("Accept-Language"))), nil
}

// translated returns body with its texts in a language. It copies what it changes, because handlers may return cached values.
func translated(body any, locale i18n.Locale) any {
	if body == nil || locale.IsZero() {
		return body
	}
	return translateValue(reflect.ValueOf(body), locale).Interface()
}

var textType, failureType = reflect.TypeFor[i18n.Text](), reflect.TypeFor[site.Failure]()

// translateValue returns value with the i18n.Text and Failure messages inside it translated, except those held in an interface or an
// unexported field. It copies the parts that it changes.
func translateValue(value reflect.Value, locale i18n.Locale) reflect.Value {
	t := value.Type()
	if !containsText(t) || value.IsZero() {
		return value
	}
	if t == textType {
		return reflect.ValueOf(i18n.Verbatim(locale.Text(value.Interface().(i18n.Text))))
	}
	if t == failureType {
		failure := value.Interface().(site.Failure)
		failure.Translate(locale)
		return reflect.ValueOf(failure)
	}
	copied := reflect.New(t).Elem()
	switch t.Kind() {
	case reflect.Pointer:
		copied.Set(reflect.New(t.Elem()))
		copied.Elem().Set(translateValue(value.Elem(), locale))
	case reflect.Slice:
		copied.Set(reflect.MakeSlice(t, value.Len(), value.Len()))
		for i := range value.Len() {
			copied.Index(i).Set(translateValue(value.Index(i), locale))
		}
	case reflect.Map:
		copied.Set(reflect.MakeMapWithSize(t, value.Len()))
		for key, element := range value.Seq2() {
			copied.SetMapIndex(key, translateValue(element, locale))
		}
	case reflect.Struct:
		copied.Set(value)
		translateFields(copied, locale)
	}
	return copied
}

// translateFields translates the fields of an addressable struct that JSON encodes, including those of embedded unexported structs.
func translateFields(value reflect.Value, locale i18n.Locale) {
	for description, field := range value.Fields() {
		if field.CanSet() {
			field.Set(translateValue(field, locale))
		} else if description.Anonymous && field.Kind() == reflect.Struct {
			translateFields(field, locale)
		}
	}
}

// typesWithText caches containsText.
var typesWithText sync.Map

// containsText reports whether values of a type can hold an i18n.Text or a Failure, and caches the answer for the type. It does not look
// inside interfaces.
func containsText(t reflect.Type) bool {
	known, found := typesWithText.Load(t)
	if !found {
		known = reachesText(t, map[reflect.Type]bool{})
		typesWithText.Store(t, known)
	}
	return known.(bool)
}

// reachesText reports whether a value of type t can contain a translatable text or failure. It adds the visited types to seen, so that
// recursive types end the search.
func reachesText(t reflect.Type, seen map[reflect.Type]bool) bool {
	if translatable := t == textType || t == failureType; translatable || seen[t] {
		return translatable
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return reachesText(t.Elem(), seen)
	case reflect.Struct:
		for field := range t.Fields() {
			if (field.IsExported() || field.Anonymous) && reachesText(field.Type, seen) {
				return true
			}
		}
	}
	return false
}
