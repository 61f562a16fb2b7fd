using System.Linq.Expressions;
using System.Reflection;
using System.Runtime.Loader;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>The part of a probe that also runs outside a simulation, on objects that one may use later.</summary>
internal static class Tracking
{
    private const string CompiledCode = "a reference with #r, or code in a cell";

    /// <summary>Takes note of a member's result or receiver, and returns it or a copy that has probes.</summary>
    public static T Observe<T>(T value, string member, ProbeSite site)
    {
        if (typeof(T).IsValueType || value is null or string)
            return value;
        switch (value)
        {
            case Delegate created when member is "MethodInfo.CreateDelegate" or "Delegate.CreateDelegate"
                or "Marshal.GetDelegateForFunctionPointer":
                return (T)(object)DelegateProbes.AddTo(created, member, site.Later);
            case LambdaExpression tree when member is "Expression.Compile" or "LambdaExpression.Compile":
                return (T)(object)new ExpressionProbes(site.Later).Visit(tree);
            case CancellationTokenSource source when Hazards.SetsRealTimeout(member, source):
                RealTimers.Remember(source);
                break;
            case Random when member == "new Random":
                Seeds.Apply(value);
                break;
            case Assembly assembly when member.Contains(".Load", StringComparison.Ordinal):
                site.Announce(OfLoaded(assembly, member));
                break;
            case IDisposable when KeyHazards.IsAsymmetric(Hazards.TypeOf(member)):
                site.Report(KeyHazards.Generates(member, value) ? KeyHazards.FirstUse(member) : null);
                break;
        }

        return value;
    }

    public static bool IsEmit(string member) => member is "ILGenerator.Emit" or "ILGenerator.EmitCall";

    /// <summary>Warns about a static call that is being emitted into a dynamic method, which can't have probes.</summary>
    public static Hazard? OfEmitted(object? operand, ProbeSite site)
    {
        if (operand is MethodInfo { IsStatic: true } method && MemberHazards.Of(method) is { } hazard)
            site.Announce(Hazard.Unchecked($"the emitted call of {hazard.Api}", CompiledCode));
        return null;
    }

    // The host adds probes only to what it finds by name. A file or an array of bytes bypasses it.
    private static Hazard? OfLoaded(Assembly assembly, string member) =>
        member == "Assembly.Load" && AssemblyLoadContext.GetLoadContext(assembly)?.GetType().Name
            is not "IndividualAssemblyLoadContext"
            ? null
            : Hazard.Unchecked($"the assembly {assembly.GetName().Name} from {member}", CompiledCode);
}
