using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Finds the expressions that compute a seed, as in <c>new Random(Environment.TickCount)</c>.</summary>
internal static class SeedExpressions
{
    /// <summary>Lists the instructions that take a seed from the top of the stack.</summary>
    public static IEnumerable<Instruction> ConsumersIn(MethodBody body)
    {
        var constructors = body.Instructions.Where(TakesSeed).ToList();
        var variables = constructors.Select(call => VariableOf(call.Previous, body)).OfType<object>().ToList();
        return variables.Count == 0 ? constructors : constructors.Concat(body.Instructions.Where(store =>
            Pushes(store) == 0 && variables.Contains(VariableOf(store, body)!)));
    }

    /// <summary>Lists the returns of a method such as <c>NewSeed</c>, whose whole body computes a seed.</summary>
    public static List<Instruction> ReturnsOf(MethodDefinition method) =>
        method.ReturnType.MetadataType == MetadataType.Int32
        && (method.DeclaringType.Name + method.Name).Contains("Seed", StringComparison.Ordinal)
        && method.Body.Instructions.All(instruction => instruction.OpCode != OpCodes.Tail)
            ? [.. method.Body.Instructions.Where(instruction => instruction.OpCode == OpCodes.Ret)]
            : [];

    /// <summary>Finds an instruction that runs exactly once before the expression that a consumer ends.</summary>
    public static Instruction StartOf(Instruction consumer, MethodBody body)
    {
        var start = consumer;
        for (var missing = 1; start.Previous is { } previous && (missing > 0 || StoresTemporary(previous, body));)
        {
            start = previous;
            missing += Pops(start) - Pushes(start);
        }

        // The arms of ?: and ?? end with a branch too. The branch that chooses between them is part of the expression.
        while (body.Instructions.FirstOrDefault(branch => branch.Offset < start.Offset && Targets(branch)
            .Any(target => target.Offset > start.Offset && target.Offset <= consumer.Offset)) is { } earlier)
            start = earlier;
        return start;
    }

    // A reference to another assembly's constructor has no parameter names.
    private static bool TakesSeed(Instruction call) =>
        call is { OpCode.Code: Code.Call or Code.Newobj, Operand: MethodReference { Name: ".ctor" } callee }
        && callee.Parameters is [.., { ParameterType.MetadataType: MetadataType.Int32 } last]
        && (callee.DeclaringType.FullName == "System.Random" || last.Name == "seed");

    private static object? VariableOf(Instruction access, MethodBody body) => access.OpCode.Code switch
    {
        >= Code.Ldloc_0 and <= Code.Ldloc_3 => body.Variables[access.OpCode.Code - Code.Ldloc_0],
        >= Code.Stloc_0 and <= Code.Stloc_3 => body.Variables[access.OpCode.Code - Code.Stloc_0],
        Code.Ldloc or Code.Ldloc_S or Code.Ldloca or Code.Ldloca_S or Code.Stloc or Code.Stloc_S => access.Operand,
        Code.Ldfld or Code.Ldsfld or Code.Stfld or Code.Stsfld => ((FieldReference)access.Operand).FullName,
        _ => null,
    };

    // To call a method of a struct, as in `DateTime.Now.Ticks`, the compiler stores it and then takes its address.
    private static bool StoresTemporary(Instruction store, MethodBody body) =>
        store.Next.OpCode.Code is Code.Ldloca or Code.Ldloca_S
        && Pushes(store) == 0 && VariableOf(store, body) == store.Next.Operand;

    // The names of the fixed behaviors list their operands, as in Popref_popi.
    private static int Pops(Instruction instruction) => instruction.OpCode.StackBehaviourPop switch
    {
        StackBehaviour.Pop0 => 0,
        StackBehaviour.Varpop => instruction.Operand is IMethodSignature callee
            ? callee.Parameters.Count + (callee.HasThis && instruction.OpCode != OpCodes.Newobj ? 1 : 0)
            : 0,
        var operands => operands.ToString().Split('_').Length,
    };

    private static int Pushes(Instruction instruction) => instruction.OpCode.StackBehaviourPush switch
    {
        StackBehaviour.Push0 => 0,
        StackBehaviour.Push1_push1 => 2,
        StackBehaviour.Varpush
            when instruction.Operand is IMethodSignature { ReturnType.MetadataType: MetadataType.Void } => 0,
        _ => 1,
    };

    private static Instruction[] Targets(Instruction branch) =>
        branch.Operand as Instruction[] ?? (branch.Operand is Instruction target ? [target] : []);
}
