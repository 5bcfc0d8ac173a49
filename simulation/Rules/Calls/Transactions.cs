namespace SimGraph.Rules.Calls;

/// <summary>Tells when the changes of calls become visible to others.</summary>
internal static class Transactions
{
    public static bool IsBoundary(SqlStatement sql) => sql.Facts.OpensTransaction.HasValue;

    public static bool IsOpenAfter(bool wasOpen, SqlStatement sql) => sql.Facts.OpensTransaction ?? wasOpen;

    /// <summary>Whether others can see the change of a call as soon as it has been executed.</summary>
    public static bool Commits(ObservedCall call)
    {
        if (!call.Writes)
        {
            return false;
        }

        return !call.IsInTransaction || call.Statements.Any(static sql => sql.Facts.Commits);
    }

    /// <summary>Whether a call writes. In SQLite, <c>BEGIN</c> counts too, because it locks the whole database.</summary>
    public static bool Changes(ObservedCall call)
    {
        if (call.Writes)
        {
            return true;
        }

        return call.Protocol == CallProtocol.Sqlite && call.Statements.Any(IsBoundary);
    }

    /// <summary>SQLite is a library inside the test process, so its transaction would not end with a host.</summary>
    public static bool IsOpenInSqlite(ObservedCall call) => call.IsInTransaction && call.Protocol == CallProtocol.Sqlite;

    /// <summary>Whether others can already see a change that the caller has made before this call.</summary>
    public static bool HasCommittedBefore(ObservedCall call, IEnumerable<ObservedCall> all)
    {
        ObservedCall[] earlier = [.. all.TakeWhile(one => !ReferenceEquals(one, call)).Where(one => IsOfSameWork(one, call))];
        return earlier.SkipWhile(static one => !ChangesData(one)).Any(static one => Commits(one) && !LeavesTransactionOpen(one));

        static bool IsOfSameWork(ObservedCall one, ObservedCall other) =>
            one.Owner == other.Owner && (one.Handler is not null || one.Worker is null || one.Worker == other.Worker);

        // A query that calls a function, such as max(), is marked as a possible write, but does not count as one here.
        static bool ChangesData(ObservedCall one) =>
            one is { Writes: true, HasNoRows: false } && (!one.Protocol.IsSql || one.Statements.Any(static sql => sql.Facts.Changes));

        static bool LeavesTransactionOpen(ObservedCall one) => one.Statements.Aggregate(false, IsOpenAfter);
    }

    /// <summary>
    /// Whether a call is the first write after a commit of the same owner. A host that ends between two commits always leaves the same
    /// rows, so this one moment stands for all of them.
    /// </summary>
    public static bool FollowsCommit(ObservedCall call, IEnumerable<ObservedCall> all)
    {
        ObservedCall[] writes = [.. all.Where(one => one.Owner == call.Owner).Where(Changes)];
        int index = Array.FindIndex(writes, one => ReferenceEquals(one, call));
        if (index <= 0 || !Commits(writes[index - 1]))
        {
            return false;
        }

        if (writes.Skip(index).FirstOrDefault(static one => one.Protocol.IsSql) is not { IsInTransaction: true } next)
        {
            return true;
        }

        // Npgsql sends BEGIN together with the first statement, which then only looks like a commit.
        bool hasBegun = writes[index - 1].Statements.Aggregate(false, IsOpenAfter);
        return !hasBegun && !IsOpenInSqlite(next);
    }
}
