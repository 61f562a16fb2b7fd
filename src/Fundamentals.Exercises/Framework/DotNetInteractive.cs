using System.Reflection;

namespace Fundamentals.Exercises;

/// <summary>Adapts .NET Interactive, the kernel of Polyglot Notebooks, which the course doesn't depend on.</summary>
internal static class DotNetInteractive
{
    // It warns about every "string?" and about a stub's unused members, and has no option for that. A directive helps
    // but shifts the other diagnostics by a line, so a cell only gets one if it has no others. Roslyn is reached
    // through dynamic, because a reference to it would bring warnings of its own.
    private const string Middleware = """
        {
            string[] stray =
                ["CS0168", "CS0169", "CS0219", "CS0414", "CS0649", "CS1998", "CS8321", "CS8632", "CS9113"];
            var kernel = Microsoft.DotNet.Interactive.Kernel.Current;
            // With a local function, its "return" would give this code a result, which the next cell would show.
            Func<string, bool> hasOnlyStrayWarnings = code =>
            {
                IEnumerable<dynamic> found =
                    ((dynamic)kernel).ScriptState.Script.ContinueWith(code).GetCompilation().GetDiagnostics();
                var ids = found.Where(each => $"{each.Severity}" is "Warning" or "Error").Select(each => $"{each.Id}");
                return ids.Any() && ids.All(id => stray.Contains(id));
            };

            kernel.AddMiddleware((command, context, next) =>
            {
                if (command is Microsoft.DotNet.Interactive.Commands.RequestDiagnostics request)
                    return hasOnlyStrayWarnings(request.Code) ? Task.CompletedTask : next(command, context);
                if (command is not Microsoft.DotNet.Interactive.Commands.SubmitCode cell
                    || !hasOnlyStrayWarnings(cell.Code))
                    return next(command, context);
                cell = new($"#pragma warning disable {string.Join(", ", stray)}\n{cell.Code}");
                cell.SetParent(command);
                return next(cell, context);
            });
        }
        """;

    /// <summary>Gets whether <see cref="HideStrayWarnings"/> has found that kernel running the notebook.</summary>
    public static bool IsAdapted { get; private set; }

    /// <summary>Hides the warnings that the course's own kernel doesn't give. Does nothing in other kernels.</summary>
    public static void HideStrayWarnings()
    {
        var type = AppDomain.CurrentDomain.GetAssemblies()
            .FirstOrDefault(assembly => assembly.GetName().Name is "Microsoft.DotNet.Interactive.CSharp")
            ?.GetType("Microsoft.DotNet.Interactive.CSharp.CSharpKernel");
        var kernel = type?.GetProperty("Current", BindingFlags.Public | BindingFlags.Static | BindingFlags.FlattenHierarchy)
            ?.GetValue(null);
        if (IsAdapted || kernel is null || type!.GetMethod("DeferCommand") is not { } defer)
            return;
        IsAdapted = true;
        var submitCode = defer.DeclaringType!.Assembly.GetType("Microsoft.DotNet.Interactive.Commands.SubmitCode")!;
        defer.Invoke(kernel, [Activator.CreateInstance(submitCode, Middleware, null)]);
    }
}
