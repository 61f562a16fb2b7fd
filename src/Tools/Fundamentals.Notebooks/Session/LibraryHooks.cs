using System.Reflection;
using Fundamentals.Controls;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Microsoft.DotNet.Interactive.Formatting;

namespace Fundamentals.Notebooks.Session;

/// <summary>Services for libraries that don't reference the host.</summary>
internal static class LibraryHooks
{
    private const string StepObserverKey = "Notebook.ObserveSteps";
    private const string LineObserverKey = "Notebook.ObserveLines";
    private const string LineFinderKey = "Notebook.FindLine";
    private const string DisplayDiversionKey = "Notebook.PrintDisplays";
    private const string StatusKey = "Notebook.ShowStatus";
    private const string FinalWarningKey = "Notebook.WarnAtCellEnd";

    private static int IsInstalled;

    /// <summary>Installs the hooks, once per process.</summary>
    public static void Install()
    {
        if (Interlocked.Exchange(ref IsInstalled, 1) == 1)
            return;
        AppContext.SetData(StepObserverKey, new Func<Action, IDisposable>(onStep => new StepObserver(onStep)));
        AppContext.SetData(LineObserverKey, new Func<Action<CellLine, string?, object?>, IDisposable>(LineProbe.Observe));
        AppContext.SetData(LineFinderKey, new Func<MethodBase, int?, CellLine?>(CellSymbols.Quote));
        AppContext.SetData(DisplayDiversionKey, new Func<IDisposable>(() => new DisplayDiversion()));
        AppContext.SetData(StatusKey, new Action<string?>(text => OutputSink.Current?.Status?.Show(text)));
        AppContext.SetData(FinalWarningKey, new Func<Func<string?>, bool>(TryAddFinalWarning));
        ControlPanel.Host = Interactions.Show;
        Formatter.SubscribeToDisplayedValues(Show);
    }

    private static bool TryAddFinalWarning(Func<string?> warning)
    {
        OutputSink.Current?.FinalWarnings.Enqueue(warning);
        return OutputSink.Current is not null;
    }

    // The formatting library's Display() is how a library shows a value in .NET Interactive, too.
    private static void Show(DisplayedValue displayed)
    {
        if (OutputSink.Current is not { } sink || displayed.IsUpdated)
            return;
        var forms = displayed.FormattedValues.Select(form => KeyValuePair.Create(form.MimeType, form.Value));
        sink.Display(new DisplayOutput(MimeBundle.From(forms)));
    }
}
