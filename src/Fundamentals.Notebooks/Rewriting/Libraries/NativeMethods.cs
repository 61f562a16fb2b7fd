using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Gives a P/Invoke a body with a probe, so that it is seen whoever calls it.</summary>
internal static class NativeMethods
{
    /// <summary>Moves the import to a private copy, which the method then calls. Returns whether it could.</summary>
    public static bool Wrap(MethodDefinition method, ProbeReferences references)
    {
        if (method.PInvokeInfo is null || method.CallingConvention == MethodCallingConvention.VarArg)
            return false;
        var import = CopyOf(method);
        method.DeclaringType.Methods.Add(import);
        (method.PInvokeInfo, method.IsPInvokeImpl, method.IsPreserveSig) = (null, false, false);
        method.Body = new(method);

        var code = new ProbeCode(method, references);
        code.Report($"extern.{import.PInvokeInfo.EntryPoint}");
        code.Instructions.AddRange(method.Parameters.Select(parameter => Instruction.Create(OpCodes.Ldarg, parameter)));
        code.Instructions.AddRange([Instruction.Create(OpCodes.Call, import), Instruction.Create(OpCodes.Ret)]);
        code.Instructions.ForEach(method.Body.Instructions.Add);
        return true;
    }

    // Attributes such as UnmanagedCallConv and MarshalAs decide how the native function is called.
    private static MethodDefinition CopyOf(MethodDefinition method)
    {
        var import = new MethodDefinition($"<{method.Name}>Import", method.Attributes, method.ReturnType)
        {
            IsPrivate = true,
            ImplAttributes = method.ImplAttributes,
            PInvokeInfo = method.PInvokeInfo,
            MethodReturnType = { MarshalInfo = method.MethodReturnType.MarshalInfo },
        };
        import.MethodReturnType.Attributes = method.MethodReturnType.Attributes;
        foreach (var attribute in method.CustomAttributes)
            import.CustomAttributes.Add(attribute);
        foreach (var parameter in method.Parameters)
        {
            var attributes = parameter.Attributes & ~ParameterAttributes.HasDefault;
            import.Parameters.Add(new(parameter.Name, attributes, parameter.ParameterType)
            {
                MarshalInfo = parameter.MarshalInfo,
            });
        }

        return import;
    }
}
