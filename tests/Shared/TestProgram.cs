using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace Fundamentals.Tests.Shared;

/// <summary>The entry point of every test project. It is xUnit's usual one, with the option <c>--tier</c>.</summary>
internal static class TestProgram
{
    private static async Task<int> Main(string[] args)
    {
        if (TestSelection.Parse(args) is not { } selection)
        {
            await Console.Error.WriteLineAsync("--tier takes quick, ci or full.");
            return 5;
        }

        var dayName = Environment.GetEnvironmentVariable(Sweep.DayVariable);
        if (Sweep.ChooseDay(dayName, DateTime.UtcNow.DayOfWeek) is not { } day)
        {
            await Console.Error.WriteLineAsync($"{Sweep.DayVariable} is '{dayName}'. Name a day, such as Tuesday.");
            return 5;
        }

        Sweep.Today = (int)day;
        Sweep.IsWhole = selection.IsFull;
        Sweep.Rotates = selection.Rotates && !Sweep.IsAll;

        // dotnet test and editors pass one of these. Without them, the program was started directly.
        return args.Contains("--server") || args.Contains("--internal-msbuild-node")
            ? await TestPlatformTestFramework.RunAsync(selection.Arguments, TestExtensions.AddSelfRegisteredExtensions)
            : await ConsoleRunner.Run(args);
    }
}
