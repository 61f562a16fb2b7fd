using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace Fundamentals.Integrations;

/// <summary>
/// Adds a probe to a delegate that a library or reflection created, so that it is checked wherever it is called.
/// </summary>
internal static class DelegateProbes
{
    private static readonly ConditionalWeakTable<Type, DynamicMethod> Stubs = [];

    public static Delegate AddTo(Delegate original, string member, ProbeSite site)
    {
        var native = member.StartsWith("Marshal.", StringComparison.Ordinal) ? MemberHazards.Native(member) : null;
        var (method, target, type) = (original.Method, original.Target, original.GetType());
        var listed = native ?? MemberHazards.Of(method);

        // Other delegates stay as they are, because a probe changes what they are equal to.
        var dependsOnReceiver = MemberHazards.DependsOnReceiver(method)
            && (target is null || Hazards.OfObject(target) is not null);
        return listed is null && !dependsOnReceiver ? original
            : site.IsLibrary ? MethodGroups.InLibraries.FirstWrapper(original, Wrap)
            : Wrap();

        Delegate Wrap() =>
            Delegate.Combine(Stubs.GetValue(type, CreateStub).CreateDelegate(type, new Action<object?>(Check)), original);

        void Check(object? firstArgument)
        {
            if (site.IsObserved)
                site.Report(listed ?? Hazards.OfObject(target ?? firstArgument));
        }
    }

    // A multicast delegate returns the result of its last part, so the stub's default result is dropped.
    private static DynamicMethod CreateStub(Type delegateType)
    {
        var check = typeof(Action<object?>);
        var invoke = delegateType.GetMethod("Invoke")!;
        Type[] parameters = [check, .. invoke.GetParameters().Select(parameter => parameter.ParameterType)];
        var stub = new DynamicMethod("Probe", invoke.ReturnType, parameters, restrictedSkipVisibility: true);
        var il = stub.GetILGenerator();
        var hasObject = parameters is [_, { IsValueType: false, HasElementType: false, IsFunctionPointer: false }, ..];
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(hasObject ? OpCodes.Ldarg_1 : OpCodes.Ldnull);
        il.Emit(OpCodes.Callvirt, check.GetMethod("Invoke")!);
        if (invoke.ReturnType != typeof(void))
            il.Emit(OpCodes.Ldloc, il.DeclareLocal(invoke.ReturnType));
        il.Emit(OpCodes.Ret);
        return stub;
    }
}
