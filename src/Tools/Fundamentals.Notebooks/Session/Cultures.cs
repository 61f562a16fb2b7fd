using System.Globalization;
using System.Runtime.InteropServices;

namespace Fundamentals.Notebooks.Session;

/// <summary>The cultures of the machine, as cells find them.</summary>
public static class Cultures
{
    /// <summary>
    /// Makes the invariant culture that of all code which names none, so that a notebook shows the same on every machine;
    /// the others can be had by name. For programs that hold sessions, to be called first of all.
    /// </summary>
    public static void Prepare()
    {
        // .NET takes the cultures from a library that a small Linux may lack, and would end the process at the first text.
        if (OperatingSystem.IsLinux() && !IsLibraryThere())
            AppContext.SetSwitch("System.Globalization.Invariant", true);
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.DefaultThreadCurrentUICulture = CultureInfo.InvariantCulture;
    }

    private static bool IsLibraryThere()
    {
        try
        {
            return Load() != 0;
        }
        catch (Exception e) when (e is DllNotFoundException or EntryPointNotFoundException)
        {
            // A runtime that is built otherwise knows better.
            return true;
        }
    }

    // What .NET itself asks, before it gives up.
    [DllImport("libSystem.Globalization.Native", EntryPoint = "GlobalizationNative_LoadICU")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Load();
}
