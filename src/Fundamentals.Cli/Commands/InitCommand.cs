using System.CommandLine;
using Fundamentals.Cli.Editor;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>init</c>.</summary>
internal static class InitCommand
{
    public const string DefaultFolderName = "my-course";

    private static Repository Course => Repository.Own
        ?? throw new UserException("The course's files are missing. Reinstall the tool, or run this from a checkout.");

    public static Command Create()
    {
        var directory = CreateDirectoryArgument();
        var polyglot = new Option<bool>("--polyglot")
        {
            Description = "Prepare the notebooks for the Polyglot Notebooks extension. Pass it for upgrades too.",
        };
        var renew = new Option<string[]>(Renewal.Option)
        {
            Description = "Get the course's version of a notebook or setup.csx, and keep yours beside it as NAME-mine.",
            HelpName = "FILE",
        };
        var command = new DescribedCommand("init", "Writes your own copy of the course, for VS Code or Jupyter.")
        {
            Details = """
                The notebooks show only the pictures that answer no prediction, and each explanation is folded away.
                Run it again after an upgrade: it adds new files and refreshes untouched ones, but never overwrites your work.
                """,
            Examples = ["init", "init ~/distributed-systems", "init --polyglot", "init --renew 02-cap.ipynb"],
        };
        command.Add(directory);
        command.Add(polyglot);
        command.Add(renew);
        command.SetAction(async (arguments, cancellationToken) =>
        {
            var forPolyglot = arguments.GetValue(polyglot);
            var workspace = FindTarget(arguments.GetValue(directory));
            var report = await WriteAsync(workspace, forPolyglot, arguments.GetValue(renew) ?? [], cancellationToken);
            var shownPath = DisplayPath.Of(workspace, Environment.CurrentDirectory);
            if (forPolyglot)
                ExplainPolyglot(shownPath);
            else if (report.IsNew)
                ExplainNextSteps(shownPath);
            return ExitCodes.Success;
        });
        return command;
    }

    /// <summary>Creates the optional argument that names the workspace.</summary>
    public static Argument<string?> CreateDirectoryArgument()
    {
        var directory = new Argument<string?>("DIR")
        {
            Description = $"The folder to write to. Default: the current workspace, or else '{DefaultFolderName}'.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        directory.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => token.Value.StartsWith('-')))
                result.AddError($"Unrecognized option '{token.Value}'.");
        });
        return directory;
    }

    /// <summary>Gets the full path of the workspace to write.</summary>
    /// <param name="typed">The folder that the user named, if any.</param>
    /// <exception cref="UserException">The folder can't hold a workspace.</exception>
    public static string FindTarget(string? typed)
    {
        var folder = Environment.CurrentDirectory;
        typed ??= DefaultTarget(Repository.Find(folder));
        var target = Path.TrimEndingDirectorySeparator(OutputPath.Check("DIR", typed, folder));
        if (File.Exists(target))
            throw new UserException($"{typed} is a file; init needs a folder.");
        if (new Repository(target).IsCheckout || WorkspaceContents.Overlaps(Course, target))
            throw new UserException(
                $"{typed} holds the course's own files. Choose a separate folder, such as {DefaultFolderName}.");
        return new Workspace(target).Exists ? target : ExportIn(target) ?? target;
    }

    /// <summary>Creates or upgrades a workspace, and reports what changed.</summary>
    public static async Task<WorkspaceReport> WriteAsync(
        string target, bool forPolyglot, IReadOnlyList<string> toRenew, CancellationToken cancellationToken)
    {
        var (folder, course) = (Environment.CurrentDirectory, Course);
        var surrounding = Repository.Find(folder);
        if (course.IsCheckout)
            await CourseBuild.RunAsync(course, cancellationToken);

        string[] progressFolders =
            surrounding is { IsWorkspace: false } ? [surrounding.Notebooks, course.Notebooks] : [course.Notebooks];
        var files = WorkspaceContents.Of(course);
        var extension = ExtensionPackage.Of(course, files);
        if (forPolyglot)
            files = [.. files.Select(PolyglotNotebook.From)];
        var workspace = new Workspace(target)
        {
            ToRenew = toRenew,
            InitCommand = $"{CommandLine.PrefixIn(target)} init{(forPolyglot ? " --polyglot" : "")}",
        };
        var report = workspace.Update([.. files, .. extension], progressFolders, cancellationToken);
        Console.WriteLine(report.Describe(DisplayPath.Of(target, folder)));
        if (ExportIn(target) is { } export)
        {
            var shownPath = DisplayPath.Of(export, folder);
            Console.WriteLine($"  {shownPath} is another workspace. To open that one, name it in this command.");
        }

        foreach (var warning in report.Warnings)
            await Console.Error.WriteLineAsync(TerminalText.Line($"warning: {warning}"), CancellationToken.None);
        return report;
    }

    // An export contains the default folder, and Windows unpacks it into another that is named after the archive.
    private static string? ExportIn(string folder)
    {
        var inner = Path.Combine(folder, DefaultFolderName);
        return new Workspace(inner).Exists ? inner : null;
    }

    private static string DefaultTarget(Repository? surrounding) => surrounding switch
    {
        { IsWorkspace: true } => surrounding.Root,
        { IsCheckout: true } => Path.Combine(surrounding.Root, DefaultFolderName),
        _ => DefaultFolderName,
    };

    private static void ExplainPolyglot(string shownPath)
    {
        Console.WriteLine("\nStart VS Code with the environment variable DOTNET_ROLL_FORWARD=LatestMajor.");
        Console.WriteLine($"Open the folder {shownPath}, and choose the kernel .NET Interactive.");
    }

    private static void ExplainNextSteps(string target) => Console.WriteLine($"""

        To open it in VS Code: {CommandLine.Prefix} code {CommandLine.Quote(target)}
        For JupyterLab, install the kernel first: {CommandLine.Prefix} install
        Start with {WorkspaceContents.Tour} if you have one evening, or with 00-start-here.ipynb for the full course.
        """);
}
