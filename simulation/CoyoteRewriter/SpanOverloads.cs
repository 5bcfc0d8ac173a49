using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>
/// The compiler binds <c>Task.WhenAll(a, b)</c> to an overload for spans, which Coyote does not know. This calls the one for arrays.
/// </summary>
internal static class SpanOverloads
{
    internal static void ReplaceIn(ModuleDefinition module)
    {
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module))
        {
            CodeEdits.InsertBefore(method.Body, [.. method.Body.Instructions.Where(IsCallWithSpan).Select(Replace)]);
        }
    }

    private static bool IsCallWithSpan(Instruction instruction) => instruction.OpCode == OpCodes.Call
        && instruction.Operand is MethodReference { Name: "WhenAll" or "WhenAny" or "WaitAll" } called
        && called.DeclaringType.FullName == "System.Threading.Tasks.Task"
        && called.Parameters is [{ ParameterType.Name: "ReadOnlySpan`1" }];

    private static (Instruction Place, Instruction[] Added) Replace(Instruction call)
    {
        var called = (MethodReference)call.Operand;
        MethodReference open = called.GetElementMethod();
        var span = (GenericInstanceType)open.Parameters[0].ParameterType;
        TypeReference element = span.GenericArguments[0];
        var forArrays = new MethodReference(open.Name, open.ReturnType, open.DeclaringType);
        forArrays.Parameters.Add(new ParameterDefinition(new ArrayType(element)));
        call.Operand = forArrays;
        if (called is GenericInstanceMethod { GenericArguments: [TypeReference result] })
        {
            forArrays.GenericParameters.Add(new GenericParameter(forArrays));
            call.Operand = new GenericInstanceMethod(forArrays) { GenericArguments = { result } };
            element = new GenericInstanceType(element.GetElementType()) { GenericArguments = { result } };
        }

        // T[] CodeHooks.ToArray<T>(ReadOnlySpan<T>)
        MethodReference hook = CoyoteModule.HookOf(open.Module, "CodeHooks", "ToArray", open.Module.TypeSystem.Void);
        var item = new GenericParameter(hook);
        hook.GenericParameters.Add(item);
        hook.ReturnType = new ArrayType(item);
        hook.Parameters.Add(new ParameterDefinition(new GenericInstanceType(span.ElementType) { GenericArguments = { item } }));
        return (call, [Instruction.Create(OpCodes.Call, new GenericInstanceMethod(hook) { GenericArguments = { element } })]);
    }
}
