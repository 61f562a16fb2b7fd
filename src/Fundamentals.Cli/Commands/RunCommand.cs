using System.CommandLine;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>run</c>.</summary>
internal static class RunCommand
{
    public static Command Create()
    {
        var notebooks = NotebookArgument.Create("Notebooks to run");
        var output = Output();
        var noExecute = new Option<bool>("--no-execute")
        {
            Description = "Build the pages from the saved outputs, without running any cells.",
        };
        var live = Live("Make cells runnable, using the browser engine published to this folder. Requires a web server; see 'serve'.");
        var siteUrl = SiteUrl();
        var command = new DescribedCommand("run", "Runs notebooks and writes them as web pages with interactive charts.")
        {
            Details = "Each notebook runs from top to bottom in its own session and is not modified. If a cell fails, the notebook stops, its page shows the output so far, and the exit code is 1.",
            Examples = ["run", "run notebooks/10-partitioning.ipynb --output /tmp/pages", "run --no-execute"],
        };
        command.Add(notebooks);
        command.Add(output);
        command.Add(noExecute);
        command.Add(live);
        command.Add(siteUrl);
        command.SetAction((arguments, cancellationToken) =>
        {
            // Taken before the first cell runs, since a cell may print, and its session changes the current folder.
            var (folder, stdout, stderr) = (Environment.CurrentDirectory, Console.Out, Console.Error);
            var run = new BookRun(folder, RunReports.For(stdout), stdout, stderr)
            {
                Executes = !arguments.GetValue(noExecute),
                Engine = arguments.GetValue(live),
                SiteUrl = arguments.GetValue(siteUrl),
            };
            return run.RunAsync(arguments.GetValue(notebooks) ?? [], arguments.GetValue(output), cancellationToken);
        });
        return command;
    }

    /// <summary>Makes the option that names the folder of the pages.</summary>
    public static Option<string?> Output() => new("--output", "-o")
    {
        Description = "The folder to write the pages to. Default: 'book' in the checkout, workspace or current folder. Overwrites only files that 'run' wrote.",
        HelpName = "DIR",
    };

    /// <summary>Makes the option that lets readers run cells.</summary>
    public static Option<string?> Live(string description) => new("--live")
    {
        Description = description,
        HelpName = "DIR",
    };

    private static Option<Uri?> SiteUrl() => new("--site-url")
    {
        Description = "The address at which you will host the pages. Previews of links need it to show a picture.",
        HelpName = "URL",
        CustomParser = result =>
        {
            var typed = result.Tokens[0].Value;
            if (Uri.TryCreate(typed, UriKind.Absolute, out var url)
                && url is { Scheme: "https" or "http", Query: "", Fragment: "", UserInfo: "" })
                return url;
            result.AddError($"--site-url {typed}: must be a folder's web address, such as https://example.com/book.");
            return null;
        },
    };
}
