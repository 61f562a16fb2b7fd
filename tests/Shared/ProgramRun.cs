using System.Diagnostics;
using System.Text;
using System.Threading.Channels;

namespace Fundamentals.Tests.Shared;

/// <summary>A run of a program whose output is gathered, and which does not outlive its test.</summary>
internal sealed class ProgramRun : IDisposable
{
    private static readonly TimeSpan LongestRun = TimeSpan.FromMinutes(10);

    private readonly Process _process;
    private readonly Channel<string> _written = Channel.CreateUnbounded<string>();
    private readonly Task<string> _output;
    private readonly Task<string> _error;

    public ProgramRun(string program, IEnumerable<string> arguments, params (string Name, string Value)[] environment)
        : this(program, arguments, AppContext.BaseDirectory, environment)
    {
    }

    public ProgramRun(string program, IEnumerable<string> arguments, string folder, params (string Name, string Value)[] environment)
    {
        var start = new ProcessStartInfo(program, arguments) { WorkingDirectory = folder, UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        _process = Process.Start(start)!;
        _output = ReadOutputAsync();
        _error = _process.StandardError.ReadToEndAsync();
    }

    public int Id => _process.Id;

    /// <summary>Waits for the end, and gives the exit code and what was written to standard output and error.</summary>
    public async Task<(int ExitCode, string Output, string Error)> EndAsync(TimeSpan? within = null)
    {
        await _process.WaitForExitAsync(TestContext.Current.CancellationToken).WaitAsync(within ?? LongestRun);
        return (_process.ExitCode, ConsoleText.Normalize(await _output), ConsoleText.Normalize(await _error));
    }

    /// <summary>Waits until a text is on standard output; fails if the program ends without that.</summary>
    public async Task SaysAsync(string text)
    {
        var said = "";
        while (!said.Contains(text, StringComparison.Ordinal))
        {
            if (!await _written.Reader.WaitToReadAsync().AsTask().WaitAsync(LongestRun))
                Assert.Fail($"It has ended without saying '{text}': {said}{await _error}");
            said += await _written.Reader.ReadAsync();
        }
    }

    public void Dispose()
    {
        if (!_process.HasExited)
            _process.Kill(entireProcessTree: true);
        _process.Dispose();
    }

    private async Task<string> ReadOutputAsync()
    {
        var (output, all, part) = (_process.StandardOutput, new StringBuilder(), new char[4096]);
        while (await output.ReadAsync(part) is > 0 and var length)
        {
            all.Append(part, 0, length);
            _written.Writer.TryWrite(new string(part, 0, length));
        }

        _written.Writer.Complete();
        return all.ToString();
    }
}
