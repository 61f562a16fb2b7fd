namespace Incidents.Week;

/// <summary>Plays a plan against a new shop.</summary>
internal sealed class Day
{
    // Without an outage, most polls find nothing to do.
    private const double CalmLeapGrowth = 2;

    // Short enough for a failing call to end well before its message becomes visible again.
    private static readonly TimeSpan LeapDuringWarehouseCall = TimeSpan.FromSeconds(15);

    // The last orders are still on their way through the workers, where trouble can reach them.
    private static readonly Wait ClosingWait = new(TimeSpan.FromMinutes(2));

    private readonly World _world;
    private readonly Plan _plan;
    private readonly DateTimeOffset _lastMoment;
    private readonly StrikeLog _log = new();
    private readonly Storefront _front;
    private readonly Pauses _pauses;
    private readonly LaggingReplica? _replica;
    private readonly Broker _broker;
    private readonly Troublemaker _troublemaker;
    private readonly OrderDesk _desk;
    private readonly PriceWatch _prices;

    private Day(World world, Plan plan)
    {
        _world = world;
        _plan = plan;
        _lastMoment = world.Now + Bounds.LongestTrouble;
        _front = new(world, plan.Servers);
        _pauses = new(world, _lastMoment);
        _replica = plan.ReplicaLags ? new(world) : null;
        _broker = new(world);
        _troublemaker = new(world, _pauses, _replica, _log);
        _desk = new(world, _front);
        _prices = new(world, _front, _pauses);
    }

    private IEnumerable<DateTimeOffset> Endings => _troublemaker.Endings.Concat(_pauses.Endings);

    /// <summary>Call it from the thread that <see cref="Scenario.RunAll"/> provides.</summary>
    public static DayResult Play(Plan plan)
    {
        using var world = new World(trapAt: 0, hasSeparateReplica: plan.ReplicaLags);
        var midnight = new DateTimeOffset(world.Now.UtcDateTime.Date.AddDays(1), TimeSpan.Zero);
        world.Scheduler.Clock.MoveTo(midnight + plan.Opens);

        var day = new Day(world, plan);
        var finding = day.FindHarm();
        var story = new ShortStory([.. world.Story.Lines], [.. world.Story.Clues], midnight);
        day.Close();
        var doubt = finding is null ? world.Doubt : world.Database.Obstacle;
        return new(plan, finding, story, doubt, WithFixedStrikes: plan with { Moves = [.. day._log.Moves] });
    }

    private Finding? FindHarm()
    {
        try
        {
            Open();
            foreach (var move in _plan.Moves)
                Play(move);
            Play(ClosingWait);
            EndTrouble();
            new ClosingAudit(_world, _front, _desk, _prices).Run(_plan.HasLateCustomers, _troublemaker.WasLong);
            return null;
        }
        catch (Finding finding)
        {
            return finding;
        }
        catch (Xunit.Sdk.FailException failure)
        {
            // The harness's own failures have the whole story after their first line.
            return new(Topic.Other, failure.Message.Split(Environment.NewLine)[0]);
        }
    }

    private void Open()
    {
        if (_plan.Stock != Facts.InitialStock)
            _world.SetStock(_plan.Stock);
        if (_plan.ReplicaLags)
            _world.Story.Note("The replica LAGS behind the primary.");
        _world.Story.WatchedColumn = null;
        _world.Steps.IncludesAfterWrite = true;
        _world.Steps.Meddle = async step =>
        {
            await _troublemaker.MeddleAsync(step);
            _replica?.Observe(step);
            _broker.Observe(step);
        };
    }

    private void Play(Move move)
    {
        RestartCrashedServers();
        _log.Begin(move);
        switch (move)
        {
            case PlaceOrder order:
                _desk.Place(order);
                break;
            case Resend resend:
                _desk.Resend(resend);
                break;
            case ViewOrders view:
                _desk.View(view);
                break;
            case ViewPrice view:
                _prices.View(view);
                break;
            case ChangePrice change:
                _prices.Change(change);
                break;
            case Redeliver repeat:
                _broker.Redeliver(repeat.Choice);
                break;
            case Wait wait:
                PassTime(until: After(wait.Duration));
                break;
            case Trouble trouble:
                _troublemaker.Begin(trouble, ends: After(trouble.Duration));
                break;
        }

        CatchUp();
    }

    private void EndTrouble()
    {
        while (Endings.Any())
            PassTime(until: Endings.Max());
        _troublemaker.EndAll();
        RestartCrashedServers();
        CatchUp();
    }

    private DateTimeOffset After(TimeSpan duration) =>
        _world.Now + duration < _lastMoment ? _world.Now + duration : _lastMoment;

    // Firing every poll of several days would take minutes, so the clock leaps, and further while nothing happens.
    private void PassTime(DateTimeOffset until)
    {
        var lastEvent = _world.Now;
        do
        {
            var nextEvent = Endings.Append(until).Min();
            var growth = _troublemaker.Endings.Any() ? _plan.LeapGrowth : CalmLeapGrowth;
            var grown = Math.Ceiling(Math.Max(1, (_world.Now - lastEvent).TotalSeconds * growth));
            TimeSpan[] limits = [TimeSpan.FromSeconds(grown), FindLongestSafeLeap(), nextEvent - _world.Now];
            _world.Scheduler.Leap(limits.Min());
            if (_world.Now >= nextEvent)
                lastEvent = _world.Now;
            CatchUp();
        }
        while (_world.Now < until);
    }

    // A leap stretches every timeout and backoff that is running, which mustn't send a charge hours late.
    private TimeSpan FindLongestSafeLeap()
    {
        if (_world.Now - _troublemaker.LastWarehouseFailure < 2 * LeapDuringWarehouseCall)
            return LeapDuringWarehouseCall;
        return _world.Network.OpenPayments.Count > 0 ? Bounds.LongestPause : Bounds.LongestLeap;
    }

    private void CatchUp()
    {
        _troublemaker.EndOutagesThatAreOver();
        _pauses.ReleaseDue();
        if (_plan.RestartsAtOnce)
            RestartCrashedServers();
        _front.CheckNewResponses();
        _prices.FindWinner();
    }

    // A crashed server's paused transaction has to roll back before its replacement can start.
    private void RestartCrashedServers()
    {
        do
            _pauses.ReleaseDue();
        while (_front.RestartOne());
    }

    private void Close()
    {
        foreach (var server in _front.Servers)
            server.Crash();
        _pauses.ReleaseDue();
    }
}

/// <param name="Finding">The harm that the audit found, if it found any.</param>
/// <param name="Doubt">Why the result might be different on PostgreSQL, if there's a reason to think so.</param>
/// <param name="WithFixedStrikes">A plan for the same events that leaves nothing to chance.</param>
internal sealed record DayResult(Plan Plan, Finding? Finding, ShortStory Story, string? Doubt, Plan WithFixedStrikes);
