using System.CommandLine;
using System.CommandLine.Invocation;
using Fundamentals.Book;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Commands;

/// <summary>How the program is called.</summary>
internal static class CommandLine
{
    // After Ctrl-C: to end other processes, and to remove what was half done.
    private static readonly TimeSpan TimeToEnd = TimeSpan.FromSeconds(20);

    /// <summary>Gets what to type before a verb in the current folder.</summary>
    public static string Prefix => PrefixIn(Environment.CurrentDirectory);

    /// <summary>Gets what to type before a verb in a folder.</summary>
    public static string PrefixIn(string folder)
    {
        if (Repository.Own is not { IsCheckout: true } clone)
            return "fundamentals";
        var project = DisplayPath.Of(Path.Combine(clone.Root, "src", "Fundamentals.Cli"), folder);
        return $"dotnet run --project {Quote(project)} -c Release --";
    }

    /// <summary>Writes a path as an argument that bash, PowerShell and cmd.exe all read the same way.</summary>
    public static string Quote(string path)
    {
        path = path.Replace(Path.DirectorySeparatorChar, '/');
        return path.All(letter => char.IsLetterOrDigit(letter) || "/._-:".Contains(letter)) ? path : $"\"{path}\"";
    }

    /// <summary>Makes all that can be asked for.</summary>
    public static RootCommand Create() => new("""
        Distributed Systems Fundamentals: runs the course's notebooks and verifies their outputs, sets up a workspace and a C# kernel for Jupyter and VS Code, and checks recorded histories.

        Exit codes: 0 success, 1 a cell failed, an output differs or a history violates its model, 2 bad input, 3 undecided, 130 stopped with Ctrl-C.
        """)
    {
        CodeCommand.Create(),
        ServeCommand.Create(),
        ServeCommand.CreateBuild(),
        RunCommand.Create(),
        VerifyCommand.Create(),
        NewLessonCommand.Create(),
        PublishLessonCommand.Create(),
        ExecuteCommand.Create(),
        CheckCommand.Create(),
        ReportCommand.Create(),
        InitCommand.Create(),
        InstallCommand.Create(),
        UninstallCommand.Create(),
    };

    /// <summary>Does what was asked for. What is wrong with it is said in one line each on standard error.</summary>
    /// <param name="root">What can be asked for.</param>
    /// <param name="args">What was typed.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> InvokeAsync(RootCommand root, string[] args)
    {
        HelpWithExamples.AddTo(root);
        var arguments = root.Parse(args);
        if (arguments.Action is ParseErrorAction)
            return await RefuseAsync(arguments);
        try
        {
            return await arguments.InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = TimeToEnd });
        }
        catch (UserException e)
        {
            await Console.Error.WriteLineAsync(TerminalText.Lines(e.Message));
            return ExitCodes.BadInput;
        }
        catch (ForeignFileException e)
        {
            await Console.Error.WriteLineAsync(TerminalText.Line(e.Message));
            return ExitCodes.BadInput;
        }
        catch (OperationCanceledException)
        {
            await Console.Error.WriteLineAsync("Stopped.");
            return ExitCodes.Stopped;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync(TerminalText.Lines(e.Message));
            return ExitCodes.BadInput;
        }
    }

    // Of a verb that is not one the library also says that there is none, which is no news.
    private static async Task<int> RefuseAsync(ParseResult arguments)
    {
        var problems = arguments.UnmatchedTokens.Count > 0
            ? arguments.UnmatchedTokens.Select(token => $"'{token}' is not a recognized command or argument.")
            : arguments.Errors.Select(problem => problem.Message.ReplaceLineEndings(" "));
        await Console.Error.WriteLineAsync(TerminalText.Line($"{string.Join(' ', problems.Distinct(StringComparer.Ordinal))} For help: {string.Join(' ', Verbs(arguments).Append("--help"))}"));
        return ExitCodes.BadInput;
    }

    private static IEnumerable<string> Verbs(ParseResult arguments) =>
        arguments.CommandResult.Command is RootCommand ? [] : [arguments.CommandResult.Command.Name];
}
