using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Planning;

/// <summary>Tells the initial rows of an application from its migrations, which insert rows into their own history too.</summary>
internal static class Seeding
{
    /// <summary>Returns the first insertion of a start that follows the creation of the schema; null if there is none.</summary>
    public static ObservedCall? FirstWriteOf(IReadOnlyList<ObservedCall> start)
    {
        // All calls of a migration come from one statement of the application, or belong to the transaction of such a call.
        HashSet<string> migrating = [.. start.Where(TableNames.ConcernsSchema).Select(PlaceOf)];
        int lastMigration = start.ToList().FindLastIndex(call => migrating.Contains(PlaceOf(call)));
        return start.Skip(lastMigration + 1).SkipWhile(static call => call.IsInTransaction).FirstOrDefault(Inserts);
    }

    public static bool IsOfMigration(ObservedCall call, IEnumerable<ObservedCall> start) =>
        start.Where(other => other.Stack.SequenceEqual(call.Stack)).Any(TableNames.ConcernsSchema);

    private static string PlaceOf(ObservedCall call) => string.Join(' ', call.Stack.Select(static frame => frame.Place));

    private static bool Inserts(ObservedCall call) => call is { Stack: not [], Protocol.Role: ServerRole.Database }
        && call.Protocol != CallProtocol.InMemory
        && TableNames.WrittenBy(call).Any(table => !TableNames.IsModified(table, call));
}
