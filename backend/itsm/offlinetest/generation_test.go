package offlinetest

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/backend/core/testtier"
)

const (
	plainSequences, extendedSequences = 18, 24
	// Seeds take turns through the vocabulary, verbsPerTurn at a time, so that any plainSequences in a row use every verb.
	verbsPerTurn = 3
	// sequencesPerSite keeps the lists short in a long run.
	sequencesPerSite = 20
	// shrinkingPatience is how long a candidate for a shorter sequence may violate a property before it counts as failed.
	shrinkingPatience = 2 * time.Second
)

var (
	sequenceCount = flag.Uint64("sequences", 0, "the number of sequences that run through the API, beginning with -rapid.seed")
	chosenVerbs   = flag.String("verbs", "", "the only verbs that those sequences use, separated by commas")
)

// People act and read only through the HTTP API, so that the test can also judge another release.
func TestWorkDoneApartKeepsItsMeaningThroughTheAPI(t *testing.T) {
	checkSequences(t, firstSeed(t), cmp.Or(*sequenceCount, plainSequences))
}

//holdfast:exhaustive
func TestMoreWorkDoneApartKeepsItsMeaningThroughTheAPI(t *testing.T) {
	testtier.Slow(t)
	first := firstSeed(t)
	if first == defaultSeed {
		first += plainSequences
	}
	checkSequences(t, first, extendedSequences)
}

func firstSeed(t *testing.T) uint64 {
	seed, err := strconv.ParseUint(flag.Lookup("rapid.seed").Value.String(), 10, 64)
	if err != nil || seed == 0 {
		t.Fatal("-rapid.seed must be a positive number")
	}
	return seed
}

// setFlag sets a flag until the test ends. Rapid has no other way to configure one check, so the test must not be parallel.
func setFlag(t *testing.T, name string, value any) {
	before := flag.Lookup(name).Value.String()
	set := func(value any) {
		if err := flag.Set(name, fmt.Sprint(value)); err != nil {
			t.Fatal(err)
		}
	}
	set(value)
	t.Cleanup(func() { set(before) })
}

// checkSequences runs one sequence for each seed, and stops at the first that fails.
func checkSequences(t *testing.T, first, count uint64) {
	runner := &sequenceRunner{t: t, used: map[string]bool{}}
	defer runner.closeSite()
	setFlag(t, "rapid.checks", 1)
	for seed := first; seed < first+count; seed++ {
		if !t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			setFlag(t, "rapid.seed", seed)
			runner.check(t, verbsOf(seed))
		}) {
			return
		}
	}
	for _, v := range vocabulary {
		if runner.trials >= plainSequences && *chosenVerbs == "" && !runner.used[v.name] {
			t.Errorf("nobody %s in any sequence", v.name)
		}
	}
}

// verbsOf returns a seed's turn of the vocabulary and a few other verbs, because actions from the whole vocabulary would rarely meet.
func verbsOf(seed uint64) (verbs []verb) {
	allowed := slices.DeleteFunc(slices.Clone(vocabulary), func(v verb) bool {
		return *chosenVerbs != "" && !slices.Contains(strings.Split(*chosenVerbs, ","), v.name)
	})
	for i := range uint64(verbsPerTurn) {
		verbs = append(verbs, allowed[(seed*verbsPerTurn+i)%uint64(len(allowed))])
	}
	others := rapid.Permutation(allowed).Example(int(seed))
	return append(verbs, others[:min(len(others), 1+int(seed%4))]...)
}

func drawSequence(r *rapid.T, verbs []verb) (s sequence) {
	steps := rapid.SliceOfN(rapid.Custom(func(r *rapid.T) step {
		v := rapid.SampledFrom(verbs).Draw(r, "verb")
		return step{
			verb: v, by: rapid.SampledFrom(v.people).Draw(r, "person"), variant: rapid.IntRange(0, 1).Draw(r, "variant"),
			onOwn: rapid.Bool().Draw(r, "on their own ticket"),
		}
	}), 0, 8)
	// A single slice would mostly be short, and one with a minimum length could not shrink.
	for range 7 {
		s.steps = append(s.steps, steps.Draw(r, "steps")...)
	}
	s.choices = rapid.SliceOfN(rapid.IntRange(0, 59), 1, 9).Draw(r, "choices")
	s.order = rapid.Permutation([]int{ben, cem, dora}).Draw(r, "order")
	return s
}

// sequenceRunner runs sequences on one site after another.
type sequenceRunner struct {
	t        *testing.T
	site     *site
	lifetime *recorder // of the site
	trials   int
	used     map[string]bool // the verbs that somebody has done
}

// check runs one generated sequence. If it fails, rapid shrinks it.
func (u *sequenceRunner) check(t *testing.T, verbs []verb) {
	// Rapid repeats a failing sequence, and proposes many a candidate twice.
	results := map[string]*recorder{}
	rapid.Check(t, func(r *rapid.T) {
		s := drawSequence(r, verbs)
		key := fmt.Sprintf("%#v", s)
		if results[key] == nil {
			isShrinking := len(results) > 0
			if results[key] = u.run(s, isShrinking); !isShrinking && results[key].Failed() {
				t.Logf("before shrinking:\n%v", results[key])
			}
		}
		if r.Log(results[key]); results[key].Failed() {
			r.Fatal("the sequence fails")
		}
	})
}

func (u *sequenceRunner) run(s sequence, isShrinking bool) *recorder {
	if u.site == nil {
		u.lifetime = &recorder{TB: u.t}
		if u.lifetime.run(func() { u.site = newConfiguredSite(u.lifetime) }); u.lifetime.Failed() {
			return u.lifetime
		}
	}
	u.trials++
	result := &recorder{TB: u.t}
	x := &trial{site: u.site, sequence: s, t: result, name: fmt.Sprint(u.trials, "a"), isShrinking: isShrinking}
	result.run(x.run)
	result.close()
	for _, d := range x.deeds {
		u.used[d.verb] = true
	}
	if result.Failed() || u.trials%sequencesPerSite == 0 {
		u.closeSite()
	}
	return result
}

func (u *sequenceRunner) closeSite() {
	if u.lifetime == nil {
		return
	}
	if u.lifetime.close(); u.lifetime.Failed() {
		u.t.Error(u.lifetime)
	}
	u.site, u.lifetime = nil, nil
}
