using System.Text;

namespace Fundamentals.Cli.Running;

/// <summary>Lets a Windows console show the arrows in reports and the letters in paths that its code page lacks.</summary>
internal static class ConsoleEncoding
{
    /// <summary>Switches the output to UTF-8 until the process exits. Other systems already follow the locale.</summary>
    public static void UseUtf8OnWindows()
    {
        if (!OperatingSystem.IsWindows() || Console.OutputEncoding.CodePage == Encoding.UTF8.CodePage)
            return;
        var original = Console.OutputEncoding;
        TrySet(new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
        // The code page belongs to the console, which the user's shell goes on using.
        AppDomain.CurrentDomain.ProcessExit += (_, _) => TrySet(original);
    }

    private static void TrySet(Encoding encoding)
    {
        try
        {
            Console.OutputEncoding = encoding;
        }
        catch (IOException)
        {
            // The process has no console.
        }
    }
}
