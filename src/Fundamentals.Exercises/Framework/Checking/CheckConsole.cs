using System.Text;

namespace Fundamentals.Exercises.Checking;

/// <summary>
/// Keeps what an answer prints while it is tried apart from what else is printed: a check tries a hundred cases, and what
/// they print above its verdict would hide it.
/// </summary>
internal static class CheckConsole
{
    /// <summary>Of what one case prints, so many characters are kept.</summary>
    public const int Most = 2000;

    private static readonly AsyncLocal<StringBuilder?> Printed = new();
    private static readonly Lock Installing = new();
    private static bool Installed;

    /// <summary>Keeps what this thread, and what it starts, prints.</summary>
    /// <param name="printed">Where to keep it.</param>
    /// <returns>Disposing of it ends that.</returns>
    public static IDisposable Keep(StringBuilder printed)
    {
        Install();
        var kept = new Kept(Printed.Value);
        Printed.Value = printed;
        return kept;
    }

    /// <summary>Reads what was printed, or null if nothing was. It may be read while it is still written.</summary>
    public static string? Read(StringBuilder printed)
    {
        lock (printed)
        {
            if (printed.Length == 0)
                return null;
            return printed.Length < Most ? printed.ToString().TrimEnd('\r', '\n') : $"{printed}…";
        }
    }

    private static void Install()
    {
        lock (Installing)
        {
            if (Installed)
                return;
            Console.SetOut(new Writer(Console.Out));
            Installed = true;
        }
    }

    private sealed class Kept(StringBuilder? outer) : IDisposable
    {
        public void Dispose() => Printed.Value = outer;
    }

    /// <summary>Captures what a check prints, and passes everything else on unchanged.</summary>
    internal sealed class Writer(TextWriter outside) : TextWriter
    {
        public override Encoding Encoding => outside.Encoding;

        public override void Write(char value) => Write([value]);

        public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

        public override void Write(string? value) => Write(value.AsSpan());

        public override void Write(ReadOnlySpan<char> buffer)
        {
            if (Printed.Value is not { } printed)
            {
                outside.Write(buffer);
                return;
            }

            lock (printed)
                printed.Append(buffer[..Math.Min(buffer.Length, Most - printed.Length)]);
        }

        public override void WriteLine() => WriteLine("");

        // The original writer chooses its own line ending: a notebook's console uses \n, also on Windows.
        public override void WriteLine(string? value)
        {
            if (Printed.Value is null)
                outside.WriteLine(value);
            else
                Write(value + "\n");
        }

        public override void Flush() => outside.Flush();
    }
}
