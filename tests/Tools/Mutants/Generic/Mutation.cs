using System.Globalization;
using SimGraph.Soak.Database;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>One operator applied at one site.</summary>
/// <param name="Area">The part of the system.</param>
/// <param name="Type">The full name of the declaring type, which may be compiler-generated.</param>
/// <param name="Method">The signature of the containing method.</param>
/// <param name="Source">The type and method as named in the source.</param>
/// <param name="Line">Line of the source.</param>
/// <param name="Operator">The kind of mutation.</param>
/// <param name="Ordinal">The number of earlier sites for this operator in the method.</param>
/// <param name="Number">The number of earlier sites for this operator in all methods with the same source name, such as overloads.</param>
internal sealed record Mutation(
    MutationArea Area, string Type, string Method, string Source, int Line, MutationOperator Operator, int Ordinal, int Number)
{
    /// <summary>Stable as long as the methods with this source name do not change.</summary>
    public string Id => string.Create(CultureInfo.InvariantCulture, $"{Source}-{Operator}-{Number}");

    public bool ChangesLock => Operator is MutationOperator.LockRemoved or MutationOperator.LockSplit;

    public PlantedDefect ToDefect() => new()
    {
        Patch = Id,
        Title = string.Create(CultureInfo.InvariantCulture, $"{Describe(Operator)} in {Source}, line {Line}"),
        Scenarios = ChangesLock ? [] : Area.Scenarios,
        Test = ChangesLock ? "Coyote and the race detector" : null,
    };

    private static string Describe(MutationOperator mutationOperator) => mutationOperator switch
    {
        MutationOperator.NegatedGuard => "a condition is negated",
        MutationOperator.Boundary => "a comparison's boundary is changed",
        MutationOperator.OffByOne => "a constant is incremented",
        MutationOperator.DroppedAwait => "a call is not awaited",
        MutationOperator.SkippedFlush => "a flush is skipped",
        MutationOperator.SwallowedException => "exceptions are swallowed",
        MutationOperator.SkippedCancellation => "a call gets no cancellation token",
        MutationOperator.LockRemoved => "a lock is removed",
        MutationOperator.LockSplit => "a lock is split in two",
        _ => throw new ArgumentOutOfRangeException(nameof(mutationOperator)),
    };
}
