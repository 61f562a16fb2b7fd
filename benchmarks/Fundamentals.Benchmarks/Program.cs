using System.Globalization;
using BenchmarkDotNet.Columns;
using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Reports;
using BenchmarkDotNet.Running;
using BenchmarkDotNet.Toolchains.InProcess.Emit;
using Fundamentals.Benchmarks.Checkers;
using Fundamentals.Benchmarks.Consensus;
using Fundamentals.Benchmarks.Live;
using Fundamentals.Benchmarks.Partitioning;
using Fundamentals.Benchmarks.Releases;
using Fundamentals.Benchmarks.Replication;
using Fundamentals.Benchmarks.Simulator;

switch (args)
{
    case ["rates"]:
        Rates.Print();
        return;
    case ["in-flight"]:
        InFlight.Print(receivers: 10);
        return;
    case ["in-flight", var receivers]:
        InFlight.Print(int.Parse(receivers, CultureInfo.InvariantCulture));
        return;
    case ["cluster-hour"]:
        ClusterHour.Print();
        return;
    case ["explore"]:
        ExplorationRates.Print();
        return;
    case ["raft-hour"]:
        RaftHour.Print();
        return;
    case ["search"]:
        SearchRates.Print();
        return;
    case ["fault-search", .. var chromium]:
        await FaultSearchCosts.PrintAsync(chromium.FirstOrDefault());
        return;
    case ["checkers"]:
        CheckCosts.Print();
        return;
    case ["checker-growth", .. var filters]:
        CheckGrowth.PrintLibrary(filters);
        return;
    case ["check-growth", var cli, .. var filters]:
        CheckGrowth.PrintCommand(cli, filters);
        return;
    case ["transactions", var cli, .. var filters]:
        TransactionGrowth.Print(cli, filters);
        return;
    case ["pbs"]:
        BoundedStaleness.Print();
        return;
    case ["ring"]:
        RingCosts.Print();
        return;
    case ["partitioners"]:
        PartitionerCosts.Print();
        return;
    case ["challenges", var chromium, .. var notebooks]:
        await ChallengeCosts.PrintAsync(chromium, notebooks);
        return;
    case ["repairs", var chromium, .. var notebooks]:
        await ChallengeCosts.PrintRepairsAsync(chromium, notebooks);
        return;
    case [ChallengeCosts.ChildCommand, var notebook, var index]:
        await ChallengeCosts.PrintOneAsync(notebook, int.Parse(index, CultureInfo.InvariantCulture));
        return;
    case ["live", var chromium, .. var notebooks]:
        await LiveCosts.PrintAsync(chromium, notebooks);
        return;
    case ["verdict", var chromium, var book, .. var attacks]:
        await AttackCosts.PrintAsync(chromium, book, attacks);
        return;
    case ["recorded", var chromium, var book, var otherBook]:
        await RecordedMoveCosts.PrintAsync(chromium, new(book), new(otherBook));
        return;
    case ["wrong-fix", var chromium, var book, var otherBook]:
        await WrongFixCosts.PrintAsync(chromium, new(book), new(otherBook));
        return;
    case ["map", var chromium, var book, var otherBook]:
        await MapCosts.PrintAsync(chromium, new(book), new(otherBook));
        return;
    case ["route-repairs", var release, .. var chromium]:
        await new CourseCosts(release, chromium.FirstOrDefault()).PrintRepairsAsync();
        return;
    case ["first-click", var release, var codeServer, var chromium]:
        await FirstClick.PrintAsync(release, codeServer, chromium);
        return;
    case ["editor", var chromium, var notebook]:
        await EditorCosts.PrintAsync(chromium, notebook);
        return;
    case ["playground", var chromium, var book, var minutes]:
        await PlaygroundCosts.PrintAsync(chromium, new Uri(book), int.Parse(minutes, CultureInfo.InvariantCulture));
        return;
}

// In this process: the projects BenchmarkDotNet generates would inherit the one output folder of Directory.Build.props.
var inThisProcess = Job.ShortRun.WithToolchain(InProcessEmitToolchain.Instance);
var config = DefaultConfig.Instance
    .AddJob(inThisProcess)
    .HideColumns(Column.Job, Column.StdDev, Column.AllocRatio, Column.IterationCount, Column.LaunchCount, Column.WarmupCount, Column.Toolchain, Column.RatioSD)
    .WithSummaryStyle(SummaryStyle.Default.WithMaxParameterColumnWidth(40));
BenchmarkSwitcher.FromAssembly(typeof(Program).Assembly).Run(args, config);
