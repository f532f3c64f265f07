package plan

import (
	"strings"
	"testing"
)

var runbookStyles = []string{
	"# Power\n\nFirst read.\n\n## 1. Call\n\n```\n## 9. no heading\n```\n\n### Whom\n\n## 2. Switch\n\nRed lever\n\n## If it fails\n\nWait.",
	"\ufeff---\r\ntitle: x\r\n---\r\n# Power\r\nFirst read.\r\n## Step 1: Call\r\n## Schritt 2\u00a0Switch\r\nRed lever\r\n",
	"Power\n=====\n\nFirst read.\n\nCall\n----\n\nSwitch\n------\nRed lever",
	"# Power\n\nFirst read.\n\n# Call\n\n# Switch\n\nRed lever",
	"First read.\n\n1. **Call**\n2. Switch\n   Red lever\n",
}

func TestAllRunbookStylesYieldTheSamePlan(t *testing.T) {
	for _, text := range runbookStyles {
		whole, steps := ParseRunbook("Power", text)
		if whole.Title != "Power" || !strings.HasPrefix(whole.Text, "First read.") ||
			len(steps) != 2 || steps[0].Title != "Call" || steps[1].Title != "Switch" || strings.TrimSpace(steps[1].Text) != "Red lever" {
			t.Errorf("%q gives %q with %q", text, whole, steps)
		}
	}
}

func TestAWarningStaysWithTheStepBelowIt(t *testing.T) {
	whole, steps := ParseRunbook("", "# Attack\n## Contain\n1. Unplug\n## Recover\nOnly after the police agree!\n\n1. Restore `AD`\n")
	if whole.Text != "" || len(steps) != 2 || steps[1].Title != "Restore AD" || !strings.Contains(steps[1].Text, "police") {
		t.Errorf("%q with %q", whole, steps)
	}
}

func FuzzParseRunbook(f *testing.F) {
	for _, text := range runbookStyles {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		whole, steps := ParseRunbook("Power", text+"\n\nlast words")
		all := whole.Text
		for _, step := range steps {
			if step.Title == "" {
				t.Errorf("a step has no title: %q", steps)
			}
			all += step.Text
		}
		if len(steps) == 0 || !strings.Contains(all, "last words") {
			t.Errorf("text is lost: %q, %q", whole, steps)
		}
	})
}

func TestConvertedStepsHavePlainTitlesAndKeepTheirLinksAndPictures(t *testing.T) {
	_, steps := ParseRunbook("Power", "## 1\\. Stop db\\_1\n\n## 2\\. Open [the panel](/panel) ![Lever](/lever.png)\n")
	if len(steps) != 2 || steps[0].Title != "Stop db_1" || steps[1].Title != "Open the panel" ||
		!strings.Contains(steps[1].Text, "[the panel](/panel) ![Lever](/lever.png)") {
		t.Errorf("%q", steps)
	}
}

func TestStepsCoverTheRunbook(t *testing.T) {
	for text, want := range map[string]string{
		"## Team\n1. Lead\n2. CISO\n## Phases\n### Detect§### Recover§":   "Team, Detect, Recover",
		"# Install§# Copy\n1. a\n2. b\n# Start§":                          "Install, Copy, Start",
		"### Stop§### Start§":                                             "Stop, Start",
		"**Stop**§**Copy**§**Start**§":                                    "Stop, Copy, Start",
		"# 1. Stop\n# 1.1 Web§# 1.2 Mail§# 2. Start":                      "Stop, Start",
		"## Purpose§## Restart\n1. Stop\n2. Start\n## References§":        "Stop, Start",
		"## Systems§## Owners§## Procedure\n1. Stop\n2. Start":            "Stop, Start",
		"## Uses§## To restart it:\n1. Stop\n2. Start\n## Tips§":          "Stop, Start",
		"## Uses§To restart it:\n\n1. Stop\n2. Start\n## Tips§## Costs§":  "Stop, Start",
		"**Uses:**§**To restart it:**\n\n1. Stop\n2. Start\n\n**Tips:**§": "Stop, Start",
		"1. Stop\n\n**Why**§**Result**§**Risk**§2. Start":                 "Stop, Start",
	} {
		_, steps := ParseRunbook("", "# T\n"+strings.ReplaceAll(text, "§", "\n\nThis says what to do here.\n\n"))
		var titles []string
		for _, step := range steps {
			titles = append(titles, step.Title)
		}
		if got := strings.Join(titles, ", "); got != want {
			t.Errorf("%q gives %s, want %s", text, got, want)
		}
	}
}

func TestStepsNameTheirSectionWhereTheNumberingRestarts(t *testing.T) {
	for text, want := range map[string]string{
		"## On:\n1. a\n2. b\n## Off:\n1. c":                     "On › a; On › b; Off › c",
		"## On\n### Step 1: a\n## Off\n### Step 1: b":           "On › a; Off › b",
		"## On\n### Steps\n1. a\n## Off\n### Steps\n1. b":       "On, Steps › a; Off, Steps › b",
		"## Steps\n1. a\n## Steps\n1. b":                        "Steps › a; Steps (2) › b",
		"1. a\n2. b\n## Off\n1. c":                              "T › a; T › b; Off › c",
		"## Prepare\n1. a\n2. b\n## Switch\n3. c":               "a; b; c",
		"## Steps\n1. a\n\nText\n\n1. b":                        "a; b",
		"## Prepare\n### 1. a\n1. x\n## Switch\n### 2. b\n1. y": "a; b",
	} {
		_, steps := ParseRunbook("", "# T\n"+text+"\n")
		var titles []string
		for _, step := range steps {
			titles = append(titles, step.StepTitle())
		}
		if got := strings.Join(titles, "; "); got != want {
			t.Errorf("%q gives %s, want %s", text, got, want)
		}
	}
}
