package vocabulary

import "testing"

func TestPlaceholdersAreToldFromRealValues(t *testing.T) {
	for field, values := range map[string]struct{ placeholders, real []string }{
		"asset_tag": {
			[]string{"No Asset Information", "NO_ASSET_TAG", "Asset-1234567890", "Default string", "Chassis Asset Tag", " 0000 "},
			[]string{"1", "1234", "12345", "000001", "111111", "Asset-17", "資産1"},
		},
		"serial": {
			[]string{
				"SYS-1234567890", "(null string)", "1111111", "Serial Number xxxxxx", "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF", "123456",
			},
			[]string{"640HP72", "001", "SN111A", "4c4c4544-0034-3010-8048-b6c04f503732"},
		},
		"model":        {[]string{"All Series", "*", "System Product Name", "Unknow"}, []string{"X1", "M1", "2530-48G"}},
		"manufacturer": {[]string{"System manufacturer", "To Be Filled By O.E.M."}, []string{"HP"}},
		"location":     {[]string{"Unknown"}, []string{"Default", "12345"}},
	} {
		for _, value := range values.placeholders {
			if !IsPlaceholder(field, value) {
				t.Errorf("%q is taken for a real %s", value, field)
			}
		}
		for _, value := range values.real {
			if IsPlaceholder(field, value) {
				t.Errorf("the %s %q is taken for a placeholder", field, value)
			}
		}
	}
}
