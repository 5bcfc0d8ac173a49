// The package has replacements for calls of .NET that Coyote does not control: the public methods of its classes *Replacements. Each has
// the name, the result and the parameters of the original, after the instance if there is one. A getter is GetName, and a constructor New.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Redirects calls in the copies of a user's assemblies to their replacements.</summary>
/// <param name="package">SimGraph.Coyote.dll.</param>
internal sealed class ReplacedCalls(ModuleDefinition package)
{
    private readonly Dictionary<string, MethodDefinition> _bySignature = package.Types
        .Where(static type => type.Name.EndsWith("Replacements", StringComparison.Ordinal))
        .SelectMany(static type => type.Methods).Where(static method => method.IsPublic)
        .ToDictionary(static method => SignatureOf(method.Name, method.ReturnType, ParametersOf(method)), StringComparer.Ordinal);

    /// <summary>Coyote's rewriter needs a ValueTask of code that it does not rewrite in a variable. This passes it through one.</summary>
    internal static void StoreValueTasks(ModuleDefinition module, RefusedForm unstored)
    {
        foreach (MethodBody body in CodeEdits.MethodsOf(module).Select(static method => method.Body))
        {
            Instruction[] calls =
                [.. body.Instructions.Where(one => one.Operand is MethodReference called && unstored.Matches(one, called))];
            foreach (Instruction call in calls)
            {
                var called = (MethodReference)call.Operand;
                var task = new VariableDefinition(CodeEdits.Close(called.ReturnType, called));
                body.SimplifyMacros();
                body.Variables.Add(task);
                body.GetILProcessor().InsertAfter(call, Instruction.Create(OpCodes.Ldloc, task));
                body.GetILProcessor().InsertAfter(call, Instruction.Create(OpCodes.Stloc, task));
                body.OptimizeMacros();
            }
        }
    }

    internal bool Has(Instruction call) => ReplacementOf(call) is not null;

    internal void ReplaceIn(ModuleDefinition module)
    {
        foreach (Instruction call in CodeEdits.MethodsOf(module).SelectMany(static method => method.Body.Instructions))
        {
            if (ReplacementOf(call) is not { } replacement)
            {
                continue;
            }

            MethodReference imported = module.ImportReference(replacement);
            if (replacement.HasGenericParameters)
            {
                var declaring = (GenericInstanceType)((MethodReference)call.Operand).DeclaringType;
                imported = new GenericInstanceMethod(imported) { GenericArguments = { declaring.GenericArguments.Single() } };
            }

            // A static method needs no prefix and no copy of the instance. A delegate passes its target as the first argument.
            if (call.Previous?.OpCode == OpCodes.Constrained || call.OpCode == OpCodes.Ldvirtftn)
            {
                (call.Previous!.OpCode, call.Previous.Operand) = (OpCodes.Nop, null);
            }

            (call.OpCode, call.Operand) = (IsDelegate(call) ? OpCodes.Ldftn : OpCodes.Call, imported);
        }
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

    private MethodDefinition? ReplacementOf(Instruction call)
    {
        if (call.Operand is not MethodReference called || call.OpCode == OpCodes.Ldtoken
            || (IsDelegate(call) && called.DeclaringType.IsValueType)
            || (call.OpCode == OpCodes.Ldvirtftn && call.Previous.OpCode != OpCodes.Dup)
            || !called.DeclaringType.GetElementType().FullName.StartsWith("System.", StringComparison.Ordinal))
        {
            return null;
        }

        if (call.OpCode == OpCodes.Newobj)
        {
            return _bySignature.GetValueOrDefault(SignatureOf("New", called.DeclaringType, ParametersOf(called)));
        }

        TypeReference[] instance =
            call.Previous is { OpCode.Code: Code.Constrained, Operand: TypeReference type } ? [new ByReferenceType(type)]
            : !called.HasThis ? []
            : [called.DeclaringType.IsValueType ? new ByReferenceType(called.DeclaringType) : called.DeclaringType];
        string name = called.Name.Replace("get_", "Get", StringComparison.Ordinal);
        MethodDefinition? found =
            _bySignature.GetValueOrDefault(SignatureOf(name, called.ReturnType, [.. instance, .. ParametersOf(called)]));

        // The replacement of base.Method() would call the override again.
        return found is not null && call.OpCode.Code is Code.Call or Code.Ldftn && called.Resolve() is { IsVirtual: true, IsFinal: false }
            ? null
            : found;
    }
}
