using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Makes a schedule fail when it reaches a refused form. Code that no Coyote test runs can so use whatever it likes.</summary>
internal static class Refusals
{
    internal static void AddTo(ModuleDefinition module, AssemblyReview review)
    {
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module))
        {
            (Instruction Place, Finding Finding)[] found = [.. review.Review(method).DistinctBy(static one => one.Place)];

            // The rewritten form of such a method may not even compile, so all of it becomes unreachable.
            if (Array.Find(found, static one => one.Finding.Form.Harm == Harm.Crash).Finding is { } crash)
            {
                MoveEntryOutOfHandlers(method.Body);
                Instruction[] end = [Instruction.Create(OpCodes.Ldnull), Instruction.Create(OpCodes.Throw)];
                CodeEdits.InsertBefore(method.Body, [(method.Body.Instructions[0], [.. Refuse(module, crash), .. end])]);
            }
            else
            {
                CodeEdits.InsertBefore(method.Body, [.. found.Select(one => (one.Place, Refuse(module, one.Finding)))]);
            }
        }
    }

    // The first instruction may begin a try block, or be the target of a branch.
    private static void MoveEntryOutOfHandlers(MethodBody body) => body.Instructions.Insert(0, Instruction.Create(OpCodes.Nop));

    private static Instruction[] Refuse(ModuleDefinition module, Finding finding) =>
        [Instruction.Create(OpCodes.Ldstr, finding.ToRefusal()), CodeEdits.CallHook(module, "Refuse", module.TypeSystem.String)];
}
