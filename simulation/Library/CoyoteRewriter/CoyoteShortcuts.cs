// At each step, Coyote does work that no check uses. This pass removes it from the copy of its runtime in the output of a test project.
// Like ThreadHooks, it changes no choice of Coyote.

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Redirects calls of Coyote to simulation/Library/Coyote/Hooks/StepShortcuts.cs.</summary>
internal static class CoyoteShortcuts
{
    internal static void AddTo(CoyoteModule module)
    {
        Redirect(module, "Runtime.OperationGroup", ".ctor", "Guid", "NewGuid", "NextId");
        Redirect(module, "Runtime.OperationScheduler", "GetNextOperation", "Enumerable", "Where", "Filter");
        Redirect(module, "Runtime.OperationGroup", "IsCompleted", "Enumerable", "All", "RemoveUntilOpen");
    }

    // The shortcut has the signature of the static method that it replaces.
    private static void Redirect(CoyoteModule module, string type, string method, string calledType, string called, string shortcut) =>
        module.Edit(type, method, body =>
        {
            Instruction call = body.Instructions.Single(one => CoyoteModule.IsCallOf(one, calledType, called));
            MethodReference original = ((MethodReference)call.Operand).GetElementMethod();
            MethodReference replacement = module.Hook(
                "StepShortcuts", shortcut, original.ReturnType, [.. original.Parameters.Select(static one => one.ParameterType)]);
            if (call.Operand is GenericInstanceMethod generic)
            {
                replacement.GenericParameters.Add(new GenericParameter(replacement));
                replacement = new GenericInstanceMethod(replacement) { GenericArguments = { generic.GenericArguments.Single() } };
            }

            call.Operand = replacement;
        });
}
