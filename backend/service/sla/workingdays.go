package sla

import "time"

// workingDays computes the deadline of a target in working days. It is that many working days after the first open instant from the
// start, at the same time of day (clipped to that day's windows) or at closing. Pauses postpone it by the open time that they cover. The
// time used and the days skipped are added to c.explanation.
func (c *dueCalculator) workingDays(target Target) (Deadline, error) {
	start, err := c.calendar.NextOpen(c.explanation.Start)
	if err != nil {
		return Deadline{}, err
	}
	day, err := c.calendar.workingDayAfter(c.calendar.workingDayOf(start), target.Amount, c.explanation.addSkipped)
	if err != nil {
		return Deadline{}, err
	}
	due := c.calendar.closingTime(day)
	if target.Unit == WorkingDays {
		due = c.calendar.sameTimeOn(start, day)
	}
	c.explanation.addUsed(Span{start, due})
	return c.postponeByPauses(start, due)
}

// postponeByPauses moves a due time by the open time of the pauses before it, including pauses that the move itself brings before it.
func (c *dueCalculator) postponeByPauses(start, due time.Time) (Deadline, error) {
	if c.hasOngoingPauseBefore(due) {
		c.explanation.close(c.calendar, due, c.pauses)
		return Deadline{Paused: true, Explanation: c.explanation}, nil
	}
	lost := c.calendar.OpenBetween(start, due) - Elapsed(c.calendar, start, due, c.pauses)
	if lost == 0 {
		return c.finish(due), nil
	}
	return c.advance(due, lost)
}

// workingDayOf returns the start date of the window that contains an open instant.
func (c *Calendar) workingDayOf(open time.Time) Date {
	date := DateOf(open.In(c.Zone()))
	if c == nil {
		return date
	}
	before := date.Add(-1)
	windows, _ := c.windowsOn(before)
	for _, w := range windows {
		if c.cachedAt(before, w.Close).After(open) {
			return before
		}
	}
	return date
}

// workingDayAfter returns the n-th date after day on which business hours start. It calls skipped for each holiday or other special day
// on the way, and fails if there is no such date within horizonYears.
func (c *Calendar) workingDayAfter(day Date, n int, skipped func(Skipped)) (Date, error) {
	if c == nil {
		return day.Add(n), nil
	}
	for range horizonYears * 366 {
		day = day.Add(1)
		windows, special := c.windowsOn(day)
		if special != "" {
			skipped(Skipped{day, special, len(windows) > 0})
		}
		if len(windows) > 0 {
			n--
		}
		if n == 0 {
			return day, nil
		}
	}
	return Date{}, neverDueError()
}

// closingTime returns when the last window of a working day closes.
func (c *Calendar) closingTime(day Date) time.Time {
	if c == nil {
		return day.at(secondsPerDay, time.UTC)
	}
	windows, _ := c.windowsOn(day)
	return c.cachedAt(day, windows[len(windows)-1].Close)
}

// sameTimeOn returns the time of day of start on a working day. A time before the first window moves to its opening; a time after or
// between windows moves to the preceding closing.
func (c *Calendar) sameTimeOn(start time.Time, day Date) time.Time {
	local := start.In(c.Zone())
	hour, minute, second := local.Clock()
	seconds := hour*60*60 + minute*60 + second
	if c == nil {
		return day.at(seconds, time.UTC)
	}
	if c.workingDayOf(start) != DateOf(local) {
		seconds += secondsPerDay
	}
	windows, _ := c.windowsOn(day)
	clipped := max(seconds, windows[0].Open)
	for i, w := range windows {
		if clipped > w.Close && (i == len(windows)-1 || clipped < windows[i+1].Open) {
			clipped = w.Close
		}
	}
	return c.At(day, clipped)
}
