namespace Fundamentals.Simulator;

/// <summary>Runs schedules whose steps are drawn from a seed.</summary>
internal sealed class RandomSearch(Replayer replayer, ulong seed)
{
    // Each schedule draws its own fault rate. With a single rate, the faults would tend to fall on the same steps.
    private static readonly double[] FaultRates = [1 / 2.0, 1 / 4.0, 1 / 8.0, 1 / 16.0, 1 / 32.0];

    private readonly RandomStream _random = new(seed, "exploration");
    private readonly ScheduleTally _tally = new(replayer);
    private readonly List<ExplorationStep> _enabled = [];
    private readonly List<ExplorationStep> _taken = [];
    private long _states;

    public ExplorationResult Run(int schedules)
    {
        for (var i = 0; i < schedules; i++)
        {
            var check = RunOne(_random.Pick(FaultRates));
            if (check.EndsSchedule && _tally.Add(check, 1, _taken.Count))
                _tally.Confirm(check, _taken);
            if (!check.EndsSchedule)
                _tally.CutOff++;
            if (check.Violation is not null && replayer.Options.StopAtFirstFailure)
                break;
        }

        return _tally.ToResult(ExplorationLimit.Sampling, _states);
    }

    private StateCheck RunOne(double faultRate)
    {
        _taken.Clear();
        var execution = replayer.Start();
        while (true)
        {
            _states++;
            var check = execution.Check();
            if (check.Violation is not null || _taken.Count == replayer.Options.MaxSteps)
                return check;
            EnabledSteps.List(execution, _enabled);
            if (_enabled.Exists(static step => step.IsFault) && _random.Chance(faultRate))
                _enabled.RemoveAll(static step => !step.IsFault);
            else
                _enabled.RemoveAll(static step => step.IsFault);
            if (_enabled.Count == 0)
                return check;
            _taken.Add(_random.Pick(_enabled));
            execution.Take(_taken[^1]);
        }
    }
}
