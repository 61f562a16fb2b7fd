using System.ComponentModel;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// The probes that the notebook host compiles into cells, as setup.csx requests. They decide at run time whether the
/// caller is simulated, so the same helper warns inside a simulation and stays silent outside. Not for direct use.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class SimulationProbes
{
    /// <summary>The members to probe. Each line has the kind of probe, a type and some of its members.</summary>
    public const string Members = ProbedMembers.All;

    /// <summary>More members, in groups that a notebook pays for only once it mentions one of their words.</summary>
    public const string OptionalMembers = ProbedMembers.Optional;

    /// <summary>The parameters whose arguments decide whether one of those members is a hazard.</summary>
    public const string Parameters = """
        timeout millisecondsTimeout milliseconds cancellationToken Seed obj keySizeInBits curve padding paddingMode
        saltSize continuationOptions s input format formats value path meth methodInfo con
        """;

    /// <summary>The class that libraries call instead of this one.</summary>
    public const string LibraryProbes = "Fundamentals.Integrations.LibraryProbes";

    /// <summary>The interface whose constructors count as simulated code, even before a run.</summary>
    public const string WatchedInterface = nameof(IStateMachine);

    /// <summary>How the labels start whose probes have work to do outside a simulation too.</summary>
    public const string TrackedLabels = """
        new Random, base.new Random, new CancellationTokenSource, CancellationTokenSource.CancelAfter, Delegate.,
        MethodInfo., Marshal., Expression., LambdaExpression., Assembly, ILGenerator., RSA, new RSA, DSA, EC,
        AsymmetricAlgorithm.
        """;

    /// <summary>What the probes look for, to complete "can't be checked for …".</summary>
    public const string Purpose = "the wall clock or unseeded randomness in a simulation";

    /// <summary>
    /// The libraries that get no probes because <see cref="Members"/> covers them, as it does the runtime's own: those
    /// that come with the course, which a browser can't rewrite, and .NET's rate limiters.
    /// </summary>
    public const string KnownAssemblies = """
        Fundamentals Fundamentals.Charts Fundamentals.Exercises Fundamentals.Integrations
        DynamicObj FSharp.Core Fable.Core Giraffe.ViewEngine Newtonsoft.Json Plotly.NET Plotly.NET.CSharp
        MessagePack MessagePack.Annotations Microsoft.Bcl.AsyncInterfaces Microsoft.NET.StringTools
        Microsoft.AspNetCore.Html.Abstractions Microsoft.DotNet.Interactive.Formatting
        Microsoft.Data.Sqlite SQLitePCLRaw.batteries_v2 SQLitePCLRaw.core SQLitePCLRaw.provider.e_sqlite3
        Microsoft.Extensions.Caching.Abstractions Microsoft.Extensions.Caching.Hybrid
        Microsoft.Extensions.Caching.Memory Microsoft.Extensions.Configuration
        Microsoft.Extensions.Configuration.Abstractions Microsoft.Extensions.Configuration.Binder
        Microsoft.Extensions.Configuration.EnvironmentVariables Microsoft.Extensions.DependencyInjection
        Microsoft.Extensions.DependencyInjection.Abstractions Microsoft.Extensions.Diagnostics.Abstractions
        Microsoft.Extensions.Logging Microsoft.Extensions.Logging.Abstractions
        Microsoft.Extensions.Logging.Configuration Microsoft.Extensions.Options
        Microsoft.Extensions.Options.ConfigurationExtensions Microsoft.Extensions.Primitives
        OpenTelemetry OpenTelemetry.Api OpenTelemetry.Api.ProviderBuilderExtensions Polly.Core System.IO.Hashing
        System.Threading.RateLimiting
        """;

    /// <summary>Warns if simulated code is using the wall clock or unseeded randomness.</summary>
    /// <param name="value">The member's result or receiver, which is returned.</param>
    /// <param name="member">The member, such as <c>DateTime.Now</c> or <c>new Timer</c>.</param>
    /// <param name="location">The cell and line.</param>
    /// <param name="constructing">The type whose constructor or initializer uses the member, if any.</param>
    public static T Used<T>(T value, string member, string location, Type? constructing) =>
        new ProbeSite(location, constructing).Check(value, member);

    /// <inheritdoc cref="Used{T}(T, string, string, Type)"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static T UsedInChain<T>(this T value, string member, string location, Type? constructing) =>
        Used(value, member, location, constructing);

    /// <summary>Starts watching an expression that <see cref="Derived"/> or an argument's probe ends.</summary>
    public static int Mark() => Seeds.Mark();

    /// <summary>Remembers an integer computed from the wall clock or unseeded randomness, as a possible seed.</summary>
    public static T Derived<T>(int mark, T value)
    {
        Seeds.Derive(mark, value);
        return value;
    }

    /// <summary>Notes that the construction of a state machine has begun.</summary>
    /// <returns>False, so that the field that it initializes doesn't make a struct differ from its default.</returns>
    public static bool Constructing()
    {
        NodeConstruction.Begin();
        return false;
    }

    /// <summary>
    /// Notes an argument for the probe on the call's result, or checks a key that is hashed.
    /// </summary>
    public static T Argument<T>(int mark, T value, string member, string location, Type? constructing)
    {
        new ProbeSite(location, constructing).CheckArgument(value, member, Seeds.Derive(mark, value));
        return value;
    }

    /// <inheritdoc cref="Argument{T}(int, T, string, string, Type)"/>
    public static ReadOnlySpan<char> Argument(
        int mark, ReadOnlySpan<char> value, string member, string location, Type? constructing)
    {
        Argument<string>(mark, value.ToString(), member, location, constructing);
        return value;
    }

    /// <summary>Returns a value after a probe that doesn't need it has been evaluated.</summary>
    public static T Then<T>(T value, object? probed)
        where T : allows ref struct => value;

    /// <summary>Wraps a method group so that each call is checked, wherever the delegate was created.</summary>
    /// <param name="method">The method group.</param>
    /// <param name="wrap">Creates a delegate that calls the method and its probes.</param>
    /// <returns>The same wrapper for equal delegates, so that <c>-=</c> and collections can find it again.</returns>
    public static T Deferred<T>(T method, Func<T, T> wrap)
        where T : Delegate
    {
        ArgumentNullException.ThrowIfNull(method);
        ArgumentNullException.ThrowIfNull(wrap);
        return (T)MethodGroups.InCells.FirstWrapper(method, () => wrap(method));
    }

    /// <summary>Makes an exception in a task that simulated code discards fail the run.</summary>
    /// <param name="task">The right side of <c>_ = …</c>, which is returned for the cell to discard.</param>
    /// <param name="location">The cell and line.</param>
    public static Task? Discarded(Task? task, string location)
    {
        if (task is not null)
            Simulation.Current?.BackgroundTasks.WatchDiscarded(task, location);
        return task;
    }

    /// <inheritdoc cref="Discarded(Task, string)"/>
    public static Task? Discarded(ValueTask task, string location) =>
        Simulation.Current is null ? Task.CompletedTask : Discarded(task.AsTask(), location);

    /// <inheritdoc cref="Discarded(Task, string)"/>
    public static Task? Discarded<T>(ValueTask<T> task, string location) =>
        Simulation.Current is null ? Task.CompletedTask : Discarded(task.AsTask(), location);
}
