using System.CommandLine;
using System.Text;
using System.Text.RegularExpressions;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>new-lesson</c>. In VS Code, new-lesson.ts does the same.</summary>
internal static partial class NewLessonCommand
{
    private const string Extension = ".ipynb";

    // The exercise's tick is saved under its title, so each lesson starts with its own name there.
    private const string Placeholder = "my-lesson";

    [GeneratedRegex(@"\A[\p{L}\p{N}][\p{L}\p{N} ._-]*\z", RegexOptions.NonBacktracking)]
    private static partial Regex PlainName { get; }

    public static Command Create()
    {
        var file = new Argument<string>("FILE") { Description = "The notebook to create, within a workspace." };
        var command = new DescribedCommand("new-lesson", "Starts a lesson of your own from a template.")
        {
            Details = "The template has a story, a round, a prediction with a chart, and a repair exercise. "
                + "docs/lessons.md explains how to put your own outage into it.",
            Examples = ["new-lesson my-course/double-payout.ipynb"],
        };
        command.Add(file);
        command.SetAction(arguments =>
        {
            var folder = Environment.CurrentDirectory;
            var name = DisplayPath.Of(Write(arguments.GetRequiredValue(file), folder), folder);
            Console.WriteLine($"Created {name}. Open it in your editor, and run all its cells.");
            Console.WriteLine($"To check it: {CommandLine.Prefix} verify {CommandLine.Quote(name)}");
            return ExitCodes.Success;
        });
        return command;
    }

    private static string Write(string typed, string folder)
    {
        var withExtension = typed.EndsWith(Extension, StringComparison.Ordinal) ? typed : typed + Extension;
        var path = OutputPath.Check("FILE", withExtension, folder);
        var parent = Path.GetDirectoryName(path)!;
        var name = Path.GetFileNameWithoutExtension(path);
        if (!PlainName.IsMatch(name))
            throw new UserException($"'{name}' can't name a lesson. Use letters, digits and hyphens.");
        if (Path.Exists(path))
            throw new UserException($"{withExtension} already exists. Choose another name.");
        if (Repository.Find(parent) is not { IsWorkspace: true })
        {
            throw new UserException($"{withExtension} isn't in a workspace, so it couldn't load the course. "
                + $"Create one with 'init', and name a file in it, such as {InitCommand.DefaultFolderName}/{name}.");
        }

        var template = Encoding.UTF8.GetString(WorkspaceContents.ReadResource("extension/new-lesson.ipynb"));
        Directory.CreateDirectory(parent);
        using var lesson = new FileStream(path, FileMode.CreateNew);
        lesson.Write(Encoding.UTF8.GetBytes(template.Replace(Placeholder, name, StringComparison.Ordinal)));
        return path;
    }
}
