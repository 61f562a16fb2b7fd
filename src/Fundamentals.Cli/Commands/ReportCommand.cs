using System.CommandLine;
using Fundamentals.Cli.Reporting;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>report</c>.</summary>
internal static class ReportCommand
{
    private static Repository Course => Repository.Own
        ?? throw new UserException("The course's files are missing. Reinstall the tool, or run this from a checkout.");

    public static Command Create()
    {
        var folder = new Argument<string>("FOLDER") { Description = "The folder that holds the exports." };
        var lessons = new Option<string[]>("--lesson")
        {
            Description = "A notebook of your own, whose work is then judged like a chapter's. Can be repeated.",
            HelpName = "FILE",
        };
        var all = new Option<bool>("--all")
        {
            Description = $"List everything that anyone missed, not just the top {TeamReport.MostMissed} of each kind.",
        };
        var command = new DescribedCommand("report", "Shows who in a team finished what, and what most people missed.")
        {
            Details = """
                It reads the files from "Export all work" in the book and "Course: Export My Work" in VS Code.
                Name each file after its person, such as Ann.json or Bob.zip. None of their code runs.
                Exit codes: 0 at least one export was read, 2 bad input.
                """,
            Examples = ["report exports", "report exports --lesson payout.ipynb --all"],
        };
        command.Add(folder);
        command.Add(lessons);
        command.Add(all);
        command.SetAction((arguments, cancellationToken) =>
        {
            var team = ReadTeam(arguments.GetRequiredValue(folder), cancellationToken);
            var chapters = Chapter.ReadAll(Course, arguments.GetValue(lessons) ?? [], Environment.CurrentDirectory);
            new TeamReport(team, chapters) { ListsAll = arguments.GetValue(all) }.WriteTo(Console.Out);
            return Task.FromResult(ExitCodes.Success);
        });
        return command;
    }

    private static Team ReadTeam(string folder, CancellationToken cancellationToken)
    {
        if (File.Exists(folder))
            throw new UserException($"{folder} is a file; report needs the folder that holds the exports.");
        if (!Directory.Exists(folder))
            throw new UserException($"The folder '{folder}' does not exist.");
        var team = Team.Read(folder, cancellationToken);
        var advice = $"{folder} has no export to read. Put each person's there, as NAME.json or NAME.zip.";
        return team.People.Count > 0 ? team : throw new UserException([.. team.Skipped, advice]);
    }
}
