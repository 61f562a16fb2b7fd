using System.CommandLine;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>publish</c>.</summary>
internal static class PublishLessonCommand
{
    public static Command Create()
    {
        var lesson = new Argument<string>("LESSON") { Description = "The notebook to publish." };
        var output = RunCommand.Output();
        output.Description = "The folder to write the site to. Default: book/NAME in the lesson's workspace.";
        var live = RunCommand.Live("The folder of a published browser engine. Default: the course's engine.");
        var port = new Option<int?>("--port")
        {
            Description = "Also serve the site on localhost, at this port, until you press Ctrl-C.",
            HelpName = "PORT",
        };
        port.Validators.Add(result => ServeCommand.RequirePort(result, result.GetValueOrDefault<int?>()));
        var command = new DescribedCommand("publish", "Runs a lesson and writes it as a site with runnable cells.")
        {
            Details = "The site has the lesson's page, its slides and any episode. Any static web server can host it.",
            Examples = ["publish double-payout.ipynb --port 5051", "publish double-payout.ipynb --output site"],
        };
        command.Add(lesson);
        command.Add(output);
        command.Add(live);
        command.Add(port);
        command.SetAction((arguments, cancellationToken) =>
        {
            var folder = Environment.CurrentDirectory;
            var notebook = arguments.GetRequiredValue(lesson);
            var target = arguments.GetValue(output) ?? DefaultFolder(notebook, folder);
            var site = new ServedBook(folder, [notebook], target, arguments.GetValue(live)) { Executes = true };
            var page = $"{Uri.EscapeDataString(Path.GetFileNameWithoutExtension(notebook))}.html";
            return PublishAsync(site, page, arguments.GetValue(port), cancellationToken);
        });
        return command;
    }

    private static string DefaultFolder(string notebook, string folder)
    {
        var path = OutputPath.Check("LESSON", notebook, folder);
        var book = BookPlanner.OutputFolder(typed: null, Repository.Find(Path.GetDirectoryName(path)!), folder);
        return Path.Combine(book, Path.GetFileNameWithoutExtension(path));
    }

    private static async Task<int> PublishAsync(
        ServedBook site, string page, int? port, CancellationToken cancellationToken)
    {
        // Taken before the first cell runs, since a cell's session redirects the console.
        var stdout = Console.Out;
        var stderr = Console.Error;
        await using var server = port is null ? null : await BookServer.ListenAsync(port.Value);
        var exitCode = await site.BuildAsync(stdout, stderr, cancellationToken);
        if (exitCode != ExitCodes.Success)
            return exitCode;
        await stdout.WriteLineAsync($"Published to {site.Folder}", CancellationToken.None);
        if (server is null)
        {
            var advice = $"Host that folder and link to its {page}, or add --port 5051 to try it here.";
            await stdout.WriteLineAsync(advice, CancellationToken.None);
            return exitCode;
        }

        var serving = server.ServeAsync(site.Folder, cancellationToken);
        await stdout.WriteLineAsync($"Open: {server.Address}{page}", CancellationToken.None);
        await stdout.WriteLineAsync("Press Ctrl-C to stop the server.", CancellationToken.None);
        await serving;
        return exitCode;
    }
}
