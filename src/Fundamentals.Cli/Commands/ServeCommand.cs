using System.CommandLine;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>serve</c>.</summary>
internal static class ServeCommand
{
    private const int DefaultPort = 5050;

    public static Command Create()
    {
        var notebooks = NotebookArgument.Create("Notebooks to serve");
        var output = RunCommand.Output();
        var live = RunCommand.Live("The folder of a published browser engine. Default: the course's engine, which a checkout builds on first use.");
        var port = new Option<int>("--port")
        {
            Description = $"The port to listen on. Default: {DefaultPort}. Your browser saves your work separately for each port.",
            HelpName = "PORT",
            DefaultValueFactory = _ => DefaultPort,
        };
        port.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() is < 1 or > ushort.MaxValue)
                result.AddError($"--port must be from 1 to {ushort.MaxValue}.");
        });
        var command = new DescribedCommand("serve", "Serves the book on localhost, with cells that run in the browser.")
        {
            Details = "Pages show the saved outputs until you run a cell. Press Ctrl-C to stop the server.",
            Examples = ["serve", "serve notebooks/00-start-here.ipynb --port 8080"],
        };
        command.Add(notebooks);
        command.Add(output);
        command.Add(live);
        command.Add(port);
        command.SetAction(async (arguments, cancellationToken) =>
        {
            await using var server = await BookServer.ListenAsync(arguments.GetValue(port));
            var named = arguments.GetValue(notebooks) ?? [];
            return await ServeAsync(server, named, arguments.GetValue(output), arguments.GetValue(live), cancellationToken);
        });
        return command;
    }

    private static async Task<int> ServeAsync(
        BookServer server, string[] notebooks, string? output, string? engine, CancellationToken cancellationToken)
    {
        var folder = Environment.CurrentDirectory;
        // A workspace has neither an engine nor the saved outputs that the book shows.
        var course = Repository.DefaultFor(folder) switch { { IsWorkspace: true } => Repository.Own, var found => found };
        var serving = Task.CompletedTask;
        var exitCode = ExitCodes.Success;
        if (course is not null && course == Repository.Packaged && notebooks.Length == 0 && output is null && engine is null)
        {
            await Console.Out.WriteLineAsync($"Open: {Serve(Path.Combine(course.Root, BookPlanner.DefaultFolderName))}");
        }
        else
        {
            if (engine is null && course is not null)
                engine = await new BrowserEngine(course).PrepareAsync(Console.Out, cancellationToken);
            var book = new BookRun(folder, RunReports.For(Console.Out), Console.Out, Console.Error)
            {
                Executes = false,
                Course = course,
                Engine = engine,
                Open = Serve,
            };
            exitCode = await book.RunAsync(notebooks, output, cancellationToken);
        }

        if (!serving.IsCompleted)
            await Console.Out.WriteLineAsync("Press Ctrl-C to stop the server.");
        await serving;
        return exitCode;

        string Serve(string book)
        {
            serving = server.ServeAsync(book, cancellationToken);
            return server.Address;
        }
    }
}
