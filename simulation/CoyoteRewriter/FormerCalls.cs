// A trace without a seed has the steps of Coyote's own models of tasks, locks and collections, and of simulation/Coyote/Hooks/Former. So
// that it still replays, each call that has such a counterpart becomes:
//
//     CodeHooks.IsFormer() ? Counterpart(arguments) : Original(arguments)

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Adds the calls that only the replay of a trace without a seed makes.</summary>
/// <param name="package">SimGraph.Coyote.dll.</param>
/// <param name="models">Microsoft.Coyote.Test.dll.</param>
internal sealed class FormerCalls(ModuleDefinition package, ModuleDefinition models)
{
    private const string DotNet = "System.";
    private const string Models = "Microsoft.Coyote.Rewriting.Types.";

    // A replacement has the name, the result and the parameters of the original, after the instance. A getter is GetName.
    private readonly Dictionary<string, MethodDefinition> _replacements = package.Types
        .Where(static type => type.Name.EndsWith("Replacements", StringComparison.Ordinal))
        .SelectMany(static type => type.Methods).Where(static method => method.IsPublic)
        .ToDictionary(static method => SignatureOf(method.Name, method.ReturnType, ParametersOf(method)), StringComparer.Ordinal);

    /// <param name="module">A copy.</param>
    /// <param name="isOfUser">False for SimGraph's own assemblies, which use only Coyote's models.</param>
    internal void AddTo(ModuleDefinition module, bool isOfUser)
    {
        TypeReference flag = module.TypeSystem.Boolean;
        Instruction[] KeepContext() =>
            [Instruction.Create(OpCodes.Call, CoyoteModule.HookOf(module, "CodeHooks", "KeepsContext", flag, flag))];
        foreach (MethodBody body in CodeEdits.MethodsOf(module).Select(static method => method.Body))
        {
            (Instruction Call, MethodDefinition? Counterpart)[] calls =
                [.. body.Instructions.Select(call => (call, (isOfUser ? ReplacementOf(call) : null) ?? ModelOf(call)))];
            foreach ((Instruction call, MethodDefinition? counterpart) in calls.Where(static one => one.Counterpart is not null))
            {
                Branch(body, call, Import(module, counterpart!, (MethodReference)call.Operand));
            }

            CodeEdits.InsertBefore(body, [.. body.Instructions.Where(ConfiguresAwait).Select(call => (call, KeepContext()))]);
        }
    }

    private static bool ConfiguresAwait(Instruction call) => call.OpCode.FlowControl == FlowControl.Call
        && call.Operand is MethodReference { Name: "ConfigureAwait", HasThis: true, Parameters: [{ ParameterType.Name: "Boolean" }] } called
        && called.DeclaringType.Namespace == "System.Threading.Tasks";

    private static void Branch(MethodBody body, Instruction call, MethodReference counterpart)
    {
        ModuleDefinition module = body.Method.Module;
        Instruction original = Instruction.Create(OpCodes.Nop), end = Instruction.Create(OpCodes.Nop);

        // A static method needs no copy of the instance. A delegate passes its target as the first argument.
        Instruction[] branch =
        [
            Instruction.Create(OpCodes.Call, CoyoteModule.HookOf(module, "CodeHooks", "IsFormer", module.TypeSystem.Boolean)),
            Instruction.Create(OpCodes.Brfalse, original),
            Instruction.Create(call.OpCode == OpCodes.Ldvirtftn ? OpCodes.Pop : OpCodes.Nop),
            Instruction.Create(IsDelegate(call) ? OpCodes.Ldftn : OpCodes.Call, counterpart),
            Instruction.Create(OpCodes.Br, end), original,
        ];
        CodeEdits.InsertAfter(body, [(call, [end])]);
        CodeEdits.InsertBefore(body, [(call, branch)]);
    }

    private static MethodReference Import(ModuleDefinition module, MethodDefinition counterpart, MethodReference called)
    {
        MethodReference imported = module.ImportReference(counterpart);
        TypeReference[] ofType = [.. (called.DeclaringType as GenericInstanceType)?.GenericArguments ?? []];
        if (counterpart.DeclaringType.HasGenericParameters)
        {
            imported.DeclaringType = imported.DeclaringType.MakeGenericInstanceType(ofType);
        }

        if (!counterpart.HasGenericParameters)
        {
            return imported;
        }

        var generic = new GenericInstanceMethod(imported);
        Array.ForEach(called is GenericInstanceMethod method ? [.. method.GenericArguments] : ofType, generic.GenericArguments.Add);
        return generic;
    }

    private static bool IsDelegate(Instruction use) => use.OpCode.Code is Code.Ldftn or Code.Ldvirtftn;

    private static IEnumerable<TypeReference> ParametersOf(MethodReference method) =>
        method.Parameters.Select(static parameter => parameter.ParameterType);

    private static string SignatureOf(string name, TypeReference result, IEnumerable<TypeReference> parameters) =>
        $"{NameOf(result)} {name}({string.Join(',', parameters.Select(NameOf))})";

    private static string NameOf(TypeReference type) => type switch
    {
        GenericParameter => "T",
        ByReferenceType reference => $"ref {NameOf(reference.ElementType)}",
        GenericInstanceType generic => generic.ElementType.FullName,
        _ => type.FullName,
    };

    // Coyote compares the names of the parameters too.
    private static bool Fits(MethodDefinition model, MethodDefinition original) =>
        model is { IsPublic: true, IsStatic: true } && model.Name == (original.IsConstructor ? "Create" : original.Name)
        && model.GenericParameters.Count == original.GenericParameters.Count
        && !model.ReturnType.FullName.StartsWith("Microsoft.Coyote", StringComparison.Ordinal)
        && model.Parameters.Count == original.Parameters.Count + (original.HasThis && !original.IsConstructor ? 1 : 0)
        && model.Parameters.TakeLast(original.Parameters.Count).Select(static one => (one.Name, one.ParameterType.FullName))
            .SequenceEqual(original.Parameters.Select(static one => (one.Name, one.ParameterType.FullName)));

    private MethodDefinition? ModelOf(Instruction call)
    {
        if (call is not { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called }
            || called.DeclaringType.Namespace is not ("System.Threading" or "System.Threading.Tasks" or "System.Collections.Concurrent")
            || (called.Name == ".ctor" && call.OpCode != OpCodes.Newobj) || call.Previous?.OpCode == OpCodes.Constrained)
        {
            return null;
        }

        // The generic atomic operations of Coyote take only classes.
        bool isAtomicOnValue = called is GenericInstanceMethod { DeclaringType.Name: "Interlocked" } generic
            && generic.GenericArguments.Any(RefusedForms.MayBeValueType);
        return !isAtomicOnValue && models.GetType(Models + called.DeclaringType.GetElementType().FullName[DotNet.Length..]) is { } type
            && called.Resolve() is { } original ? type.Methods.FirstOrDefault(model => Fits(model, original)) : null;
    }

    private MethodDefinition? ReplacementOf(Instruction call)
    {
        if (call.Operand is not MethodReference called || call.OpCode.Code is Code.Ldtoken or Code.Newobj
            || (IsDelegate(call) && called.DeclaringType.IsValueType)
            || !called.DeclaringType.GetElementType().FullName.StartsWith(DotNet, StringComparison.Ordinal))
        {
            return null;
        }

        TypeReference[] instance =
            call.Previous is { OpCode.Code: Code.Constrained, Operand: TypeReference type } ? [new ByReferenceType(type)]
            : !called.HasThis ? []
            : [called.DeclaringType.IsValueType ? new ByReferenceType(called.DeclaringType) : called.DeclaringType];
        string name = called.Name.Replace("get_", "Get", StringComparison.Ordinal);
        MethodDefinition? found =
            _replacements.GetValueOrDefault(SignatureOf(name, called.ReturnType, [.. instance, .. ParametersOf(called)]));

        // The replacement of base.Method() would call the override again.
        return found is not null && call.OpCode.Code is Code.Call or Code.Ldftn && called.Resolve() is { IsVirtual: true, IsFinal: false }
            ? null
            : found;
    }
}
