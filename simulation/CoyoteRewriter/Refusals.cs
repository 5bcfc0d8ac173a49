using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Makes a schedule fail when it reaches a refused form. Code that no Coyote test runs can so use whatever it likes.</summary>
internal sealed class Refusals(AssemblyReview review, ReplacedCalls replaced)
{
    private const int PlacesShown = 4;

    private readonly List<Finding> _all = [];

    /// <summary>One line for each form that was found, with its first places and its replacement.</summary>
    internal IEnumerable<string> Describe() => _all.GroupBy(static finding => finding.Form).Select(static same =>
    {
        string[] places = [.. same.Select(static finding => $"{finding.File.Split('/', '\\')[^1]}:{finding.Line}").Distinct()];
        string more = places.Length > PlacesShown ? $" and {places.Length - PlacesShown} more" : string.Empty;
        return $"{same.Key.Name} at {string.Join(", ", places.Take(PlacesShown))}{more}: {same.Key.Instead}";
    });

    internal void AddTo(ModuleDefinition module)
    {
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module))
        {
            (Instruction Place, Finding Finding)[] found =
                [.. review.Review(method).Where(one => IsRefused(one.Place, one.Finding.Form)).DistinctBy(static one => one.Place)];
            _all.AddRange(found.Select(static one => one.Finding));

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

    private bool IsRefused(Instruction call, RefusedForm form) =>
        !replaced.Has(call) && (form.Harm == Harm.Crash || !RefusedForms.WorksInCopies(call, (MethodReference)call.Operand));

    // The first instruction may begin a try block, or be the target of a branch.
    private static void MoveEntryOutOfHandlers(MethodBody body) => body.Instructions.Insert(0, Instruction.Create(OpCodes.Nop));

    private static Instruction[] Refuse(ModuleDefinition module, Finding finding) =>
        [Instruction.Create(OpCodes.Ldstr, finding.ToRefusal()), CodeEdits.CallHook(module, "Refuse", module.TypeSystem.String)];
}
