using System.CommandLine;
using System.CommandLine.Parsing;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>serve</c>.</summary>
internal static class ServeCommand
{
    private const int DefaultPort = 5050;

    public static Command Create()
    {
        var port = new Option<int>("--port")
        {
            Description = $"The port to listen on. Default: {DefaultPort}. Your browser saves your work separately for each port.",
            HelpName = "PORT",
            DefaultValueFactory = _ => DefaultPort,
        };
        port.Validators.Add(result => RequirePort(result, result.GetValueOrDefault<int>()));
        var command = new DescribedCommand("serve", "Serves the book on localhost, with cells that run in the browser.")
        {
            Details = "Pages show the saved outputs until you run a cell. Press Ctrl-C to stop the server.",
            Examples = ["serve", "serve notebooks/00-start-here.ipynb --port 8080"],
        };
        var readBook = AddBookOptions(command);
        command.Add(port);
        command.SetAction(async (arguments, cancellationToken) =>
        {
            await using var server = await BookServer.ListenAsync(arguments.GetValue(port));
            return await ServeAsync(server, readBook(arguments), cancellationToken);
        });
        return command;
    }

    /// <summary>Rejects a value of <c>--port</c> that no port has.</summary>
    public static void RequirePort(OptionResult result, int? port)
    {
        if (port is < 1 or > ushort.MaxValue)
            result.AddError($"--port must be from 1 to {ushort.MaxValue}.");
    }

    /// <summary>Creates the hidden verb that <see cref="BuildProcess"/> runs.</summary>
    public static Command CreateBuild()
    {
        var command = new DescribedCommand(BuildProcess.Verb, "Builds the book for 'serve'.")
        {
            Hidden = true,
            Examples = [BuildProcess.Verb],
        };
        var readBook = AddBookOptions(command);
        command.SetAction(async (arguments, cancellationToken) =>
        {
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(
                cancellationToken, ChildProcess.WatchParent());
            return await readBook(arguments).BuildAsync(Console.Out, Console.Error, stop.Token);
        });
        return command;
    }

    private static async Task<int> ServeAsync(BookServer server, ServedBook book, CancellationToken cancellationToken)
    {
        var draft = new Draft(book.Folder);
        var building = book.IsUpToDate()
            ? Task.FromResult(ExitCodes.Success)
            : BuildProcess.RunAsync(book, draft, cancellationToken);
        await Task.WhenAny(building, draft.FrontPage);
        var isDraft = draft.FrontPage.IsCompleted;
        if (!isDraft && await building != ExitCodes.Success)
            return await building;

        var serving = server.ServeAsync(book.Folder, cancellationToken, isDraft ? draft : null);
        Console.WriteLine($"Open: {server.Address}");
        if (isDraft)
            Console.WriteLine("You can start reading now, while the rest is being built.");
        Console.WriteLine("Press Ctrl-C to stop the server.");
        var exitCode = await building;
        if (exitCode == ExitCodes.Stopped)
            return exitCode;
        if (isDraft)
            Console.WriteLine(Outcome(exitCode, server.Address));
        await serving;
        return exitCode;
    }

    private static string Outcome(int exitCode, string address) => exitCode == ExitCodes.Success
        ? $"C# is ready, so you can run cells at {address}"
        : $"The build failed, so cells can't run. You can keep reading at {address}{Environment.NewLine}"
            + "To try again, fix the error above, press Ctrl-C and run 'serve' again.";

    private static Func<ParseResult, ServedBook> AddBookOptions(Command command)
    {
        var notebooks = NotebookArgument.Create("Notebooks to serve");
        var output = RunCommand.Output();
        var live = RunCommand.Live(
            "The folder of a published browser engine. Default: the course's engine, which a checkout builds on first use.");
        command.Add(notebooks);
        command.Add(output);
        command.Add(live);
        return arguments => new ServedBook(
            Environment.CurrentDirectory,
            arguments.GetValue(notebooks) ?? [],
            arguments.GetValue(output),
            arguments.GetValue(live));
    }
}
