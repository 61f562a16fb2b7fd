using System.CommandLine;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Verifying;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>verify</c>.</summary>
internal static class VerifyCommand
{
    public static Command Create()
    {
        var notebooks = NotebookArgument.Create("Notebooks to verify");
        var keep = new Option<string?>("--keep")
        {
            Description = "Also save the executed notebooks to this folder, keeping their relative paths. Never overwrites a file.",
            HelpName = "DIR",
        };
        var command = new DescribedCommand("verify", "Reruns notebooks and compares every output with the saved one.")
        {
            Details = $"""
                Text and chart data must match exactly, and each image must come from its chart. In cells tagged "{OutputComparison.MeasuresTag}"
                (measurements of this machine), the numbers may differ. In cells tagged "{OutputComparison.VariesTag}" (results from
                real systems), only the output types must match. The notebooks are not modified.
                In a workspace, every cell must run, and only the text of the outputs that you have saved is compared.
                In a lesson, each round must be winnable, and each exercise must fail until its solution is in.
                Exit codes: 0 all outputs match, 1 an output differs or a cell fails, 2 bad input.
                """,
            Examples = ["verify", "verify notebooks/10-partitioning.ipynb"],
        };
        command.Add(notebooks);
        command.Add(keep);
        command.SetAction((arguments, cancellationToken) =>
            new VerifyRun(Environment.CurrentDirectory, RunReports.For(Console.Out), Console.Out, Console.Error) { KeepIn = arguments.GetValue(keep) }
                .RunAsync(arguments.GetValue(notebooks) ?? [], cancellationToken));
        return command;
    }
}
