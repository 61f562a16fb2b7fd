namespace Fundamentals.Charts.Diagrams;

// Chooses the part of a long run that is drawn.
internal sealed partial record Scene
{
    private const int MaxRoutine = 90;

    /// <summary>
    /// Keeps so many messages, notes, faults, periods and bars on a line. They're the first ones, unless that would leave
    /// out the first harm, the end of a failed run or else the first fault.
    /// </summary>
    public Scene Shortened(int limit)
    {
        var start = Window(From, limit);
        return start.To == To ? start : Focus(limit, start);
    }

    private Scene Focus(int limit, Scene start)
    {
        var broken = Trace.Whole.Invariants?.Violation?.At;
        var harm = Hops.Where(hop => hop.IsHarm).Select(hop => (TimeSpan?)hop.Ended)
            .Concat(Remarks.Where(remark => remark.Why is { IsHarm: true }).Select(remark => (TimeSpan?)remark.At)).Min()
            ?? (broken >= From && broken < To ? broken : null)
            ?? (Options.IsFailure || Failure is not null ? To : null);
        if ((harm ?? Faults.FirstOrDefault(fault => fault.Begin >= From)?.Begin) is not { } focus)
            return start;

        // What leads up to harm matters most, and so does what follows a fault.
        var lead = harm is null ? limit / 4 : limit * 3 / 4;
        var earliest = Series().SelectMany(times => times.Where(time => time < focus).Reverse().Skip(lead).Take(1))
            .Select(time => time + TimeSpan.FromTicks(1)).Append(From).Max();
        if (earliest == From || (harm is not null && start.To >= focus))
            return start;
        return Window(Series().SelectMany(times => times).Where(time => time >= earliest).Append(focus).Min(), limit);
    }

    private IEnumerable<TimeSpan>[] Series() =>
    [
        Hops.Where(hop => !hop.IsRoutine).Select(hop => hop.Sent),
        Remarks.Select(remark => remark.At),
        Faults.Select(fault => fault.From),
        Periods.Select(period => period.From),
        .. Lines.Select(line => Bars(line).Select(held => held.From)),
        .. Lines.Select(line => Variables(line).Select(held => held.From)),
    ];

    private Remark Numbered(Remark remark)
    {
        var note = Trace.Whole.Events[(int)remark.EventId - 1];
        return remark with { Why = new(note, Decisions.Sentence(note)), IsBare = true };
    }

    private Scene Window(TimeSpan from, int limit)
    {
        var isLate = from > From;
        var to = Series().SelectMany(times => times.Where(time => !isLate || time >= from).Skip(limit).Take(1))
            .Append(To).Min();
        to = to < from ? from : to;
        var sent = Hops.FindAll(hop => hop.Sent <= to && (!isLate || hop.Sent >= from));
        var routine = sent.FindAll(hop => hop.IsRoutine);
        var hops = sent.Where(hop => !hop.IsRoutine).Take(limit)
            .Concat(routine.Where((_, i) => i % ((routine.Count / MaxRoutine) + 1) == 0))
            .OrderBy(hop => hop.Flight.Sent.Id).ToList();
        var remarks = Remarks.Where(remark => remark.At >= from && remark.At <= to).Take(limit).ToList();
        var decisions = remarks.Where(remark => remark.Rank is not null).OrderBy(remark => remark.Rank)
            .Take(Decisions.MaxTold).ToList();
        return this with
        {
            From = from,
            To = to,
            Hops = hops,
            Remarks = remarks.ConvertAll(remark => decisions.Contains(remark) ? Numbered(remark) : remark),
            Faults = [.. Faults.Where(fault => fault.To >= from && fault.From <= to).TakeLast(limit)],
            Periods = [.. Periods.Where(period => period.To >= from && period.From <= to).Take(limit)],
            OmittedMessages = OmittedMessages + Hops.Count - hops.Count,
            IsCutShort = to < To,
            StartsLate = isLate,
        };
    }
}
