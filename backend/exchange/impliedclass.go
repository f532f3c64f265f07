package exchange

import (
	"regexp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/asset"
)

const fieldSystem = "own_operating_system"

// classOfDevice matches an operating system followed by a model. The first match counts.
var classOfDevice = []struct {
	device *regexp.Regexp
	class  string
}{
	{regexp.MustCompile(`(?i) ipad|^ipad|galaxy tab|\bSM-[TXP]\d`), "tablet"},
	{regexp.MustCompile(`(?i)^(ios|android|iphone)|windows ?(phone|mobile)`), "phone"},
	{regexp.MustCompile(`(?i)^windows ?server`), "server"},
	{regexp.MustCompile(`(?i)^(windows|mac|linux|chrome)`), "computer"},
}

// classifiesBySystem reports whether the operating systems tell the classes that rows lack, as in the device lists of Intune and Entra.
func (t *Table) classifiesBySystem() bool {
	return t.kind.Name == asset.Asset && t.preset.ListsDevices && slices.Contains(t.targets, fieldSystem)
}

// addImpliedClass gives a new asset the class of its operating system, unless its row or its model has supplied one.
func (b *rowBuilder) addImpliedClass() (problem i18n.Text, err error) {
	t := b.table
	if b.update != nil || !t.classifiesBySystem() {
		return i18n.Text{}, nil
	}
	device := t.cellOf(b.cells, fieldSystem) + " " + t.cellOf(b.cells, asset.FieldModel)
	for _, known := range classOfDevice {
		if known.device.MatchString(device) {
			class, _ := t.choiceKey(asset.FieldClass, known.class)
			b.setDefault(asset.FieldClass, textOrNil(class), nil)
			break
		}
	}
	return i18n.Text{}, nil
}

func (t *Table) describeImpliedClass() []i18n.Text {
	if !t.classifiesBySystem() {
		return nil
	}
	return []i18n.Text{i18n.T("exchange.assumedClassOfSystem", "New assets without a class get it from their operating system.")}
}
