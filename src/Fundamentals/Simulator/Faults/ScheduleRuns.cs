namespace Fundamentals.Faults;

/// <summary>Runs a schedule in a simulation.</summary>
public static class ScheduleRuns
{
    extension(FaultSchedule schedule)
    {
        /// <summary>Schedules the faults in a simulation. Add the nodes first.</summary>
        /// <param name="simulation">The simulation, which must not have run past any fault's start time.</param>
        /// <exception cref="ArgumentException">
        /// A fault isn't valid for this simulation, or its start time has passed.
        /// </exception>
        public void Install(Simulation simulation)
        {
            ArgumentNullException.ThrowIfNull(simulation);
            foreach (var (fault, at, _) in schedule.Faults)
            {
                simulation.Effects.Require(fault);
                if (at < simulation.Now)
                {
                    throw new ArgumentException(
                        $"{fault} is scheduled at {at}, and it is {simulation.Now} already.", nameof(simulation));
                }
            }

            if (schedule.IgnoredRules.Count > 0)
                simulation.Rules.Ignore(schedule.IgnoredRules);
            if (schedule.RunLength is { } runLength)
                simulation.Recovery = new Recovery(simulation, runLength);
            if (schedule.WipesMemory || simulation.IsUnwatched)
                simulation.Effects.WipeIn(schedule);
            simulation.Effects.PostponeCalm(schedule.End);
            PreventFirstSteps(schedule, simulation);
            foreach (var scheduled in schedule.Faults)
            {
                if (scheduled.At == simulation.Now && MustPrecedeStarts(scheduled.Fault, simulation))
                    Begin(scheduled, schedule, simulation);
                else
                    simulation.At(scheduled.At, () => Begin(scheduled, schedule, simulation));
            }
        }

        /// <summary>
        /// Checks that a run had every one of these faults. After a change to the design, a fault's message may no longer
        /// be sent, and then a run that passes shows nothing.
        /// </summary>
        /// <param name="simulation">The finished simulation in which the schedule was installed.</param>
        /// <exception cref="SimulationException">A fault never met its message, or the run ended before it.</exception>
        public void AssertStruck(Simulation simulation)
        {
            ArgumentNullException.ThrowIfNull(simulation);
            if (schedule.DescribeMisses(simulation) is { } misses)
                throw new SimulationException(misses);
        }

        /// <summary>Says which faults never struck in a run and what to do about it, or returns null if all did.</summary>
        internal string? DescribeMisses(Simulation simulation)
        {
            var faults = schedule.Faults.Select(each => each.Fault);
            var missed = faults.Where(fault => !simulation.Effects.HasStruck(fault)).ToList();
            if (missed.Count == 0)
                return null;
            var subject = missed.Count == 1 ? "a fault" : "some faults";
            return $"This run doesn't show that the bug is fixed, because {subject} "
                + $"never struck: {string.Join("; ", missed)}. Search the changed design again with FaultSearch.Run.";
        }
    }

    private static void Begin(ScheduledFault scheduled, FaultSchedule schedule, Simulation simulation)
    {
        // A verdict says that such a fault never ends, whatever the scenario does about faults of its own.
        if (scheduled.NeverEnds && schedule.RunLength is not null)
        {
            simulation.Effects.BeginPermanent(scheduled.Fault);
            return;
        }

        var begun = simulation.Faults.Begin(scheduled.Fault);
        if (scheduled.For is { } length)
            simulation.At(Forever.Add(scheduled.At, length), begun.Dispose);
    }

    // A node that stops for good at time zero has never done any work. Its fault begins after the nodes have started.
    private static void PreventFirstSteps(FaultSchedule schedule, Simulation simulation)
    {
        foreach (var scheduled in schedule.Faults)
        {
            var stopsNode = scheduled is { NeverEnds: true, Fault.Kind: FaultKind.Crash or FaultKind.Pause };
            if (stopsNode && scheduled.At == TimeSpan.Zero && IsFirstEvent(simulation))
                simulation.FindNode(scheduled.Fault.Nodes[0])!.StopsAtStart = true;
        }
    }

    private static bool IsFirstEvent(Simulation simulation) =>
        simulation.EventCount == 1 && simulation.Guard.Loop.IsRunning;

    // A node may send a message or read its clock as it starts, so these faults mustn't queue behind that.
    private static bool MustPrecedeStarts(Fault fault, Simulation simulation) =>
        !fault.IsPeriod || fault.Kind is FaultKind.Error || (fault.Kind is FaultKind.Skew && IsFirstEvent(simulation));
}
