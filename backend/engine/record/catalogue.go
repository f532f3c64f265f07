package record

import (
	"fmt"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Check validates the catalogue. It rejects missing, duplicate and reserved names, and invalid combinations of rule and type.
func (c Catalogue) Check() error {
	kinds, prefixes := map[string]bool{}, map[string]bool{}
	for i := range c {
		k := &c[i]
		switch {
		case k.Name == "" || !validName(k.Name):
			return errInvalidCatalogue("kind number %d has no name, or one that is too long", i+1)
		case kinds[k.Name]:
			return errInvalidCatalogue("the kind %q is there twice", k.Name)
		case Internal(k.Name):
			return errInvalidCatalogue("the kind %q is reserved", k.Name)
		case k.Prefix != "" && prefixes[k.Prefix]:
			return errInvalidCatalogue("the prefix %q is used twice", k.Prefix)
		}
		kinds[k.Name], prefixes[k.Prefix] = true, true
		if err := k.check(); err != nil {
			return err
		}
	}
	for i := range c {
		for _, f := range c[i].Fields {
			if f.Type == TypeRef && f.Target != "" && !kinds[f.Target] {
				return errInvalidCatalogue("%s.%s refers to the kind %q, which is not there", c[i].Name, f.Name, f.Target)
			}
		}
	}
	return nil
}

// Understands reports whether the catalogue has every kind of record that an edit creates. An edit from a newer release waits until
// this one is upgraded. Internal kinds count as known, although no edit may create them.
func (c Catalogue) Understands(e *Edit) bool {
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if _, known := c.Kind(m.Kind); m.Op == OpCreate && !known && !Internal(m.Kind) {
			return false
		}
	}
	return true
}

// errInvalidCatalogue returns the error for incorrectly defined record types, with a formatted detail.
func errInvalidCatalogue(format string, args ...any) error {
	return fault.New(
		fault.Invalid, "record.Check",
		i18n.T(
			"record.invalidCatalogue", "The record types are not defined correctly: {{.detail}}.", "detail", fmt.Sprintf(format, args...),
		),
	)
}

// check validates one kind: field names are unique and not reserved, each merge rule suits its type, and the number and title fields
// exist.
func (k *Kind) check() error {
	names := map[string]bool{}
	for _, f := range k.Fields {
		switch {
		case f.Name == "" || !validName(f.Name):
			return errInvalidCatalogue("%s has a field without a name, or with one that is too long", k.Name)
		case names[f.Name]:
			return errInvalidCatalogue("%s.%s is there twice", k.Name, f.Name)
		case f.Name == FieldArchived:
			return errInvalidCatalogue("%s.%s is a reserved name", k.Name, f.Name)
		case !isValidRuleForType(f.Rule, f.Type):
			return errInvalidCatalogue("%s.%s cannot be a %q of %q", k.Name, f.Name, f.Rule, f.Type)
		case f.Claimable && f.Rule != RuleRegister:
			return errInvalidCatalogue("%s.%s can be claimed only as a register", k.Name, f.Name)
		case f.Rule == RuleNumber && (f.Name != FieldNumber || k.Prefix == ""):
			return errInvalidCatalogue("%s.%s: numbers need a prefix and the name %q", k.Name, f.Name, FieldNumber)
		}
		names[f.Name] = true
	}
	if k.Prefix != "" && !names[FieldNumber] {
		return errInvalidCatalogue("%s has a prefix but no field %q", k.Name, FieldNumber)
	}
	if k.Title != "" && !names[k.Title] {
		return errInvalidCatalogue("%s is named by the field %q, which is not there", k.Name, k.Title)
	}
	return nil
}

// isValidRuleForType reports whether a field of type t may merge by the rule.
func isValidRuleForType(rule Rule, t Type) bool {
	switch t {
	case TypeText, TypeMarkdown, TypeChoice, TypeRef, TypeInstant, TypeInteger, TypeFlag, TypeMoney, TypeEntry, TypeLink:
	default:
		return false
	}
	switch rule {
	case RuleRegister:
		return t != TypeLink
	case RuleText:
		return t == TypeText || t == TypeMarkdown
	case RuleSet:
		return t != TypeMarkdown && t != TypeEntry // links are allowed: equal links have equal bytes
	case RuleList:
		return t == TypeEntry
	case RuleCounter:
		return t == TypeInteger || t == TypeMoney
	case RuleState:
		return t == TypeChoice
	case RuleNumber:
		return t == TypeText
	case RuleUnique:
		return t == TypeText || t == TypeInteger
	}
	return false
}

// KindByWord returns the kind with a given name, label or plural label, ignoring case.
func (c Catalogue) KindByWord(word string) (*Kind, bool) {
	for i := range c {
		if kind := &c[i]; kind.HasLabel(word) {
			return kind, true
		}
	}
	return c.Kind(strings.ToLower(word))
}
