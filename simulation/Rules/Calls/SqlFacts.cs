namespace SimGraph.Rules.Calls;

/// <summary>What the text of a statement says about its effects.</summary>
/// <param name="Verb">Its first word, in upper case.</param>
/// <param name="Outline">Its text up to its first filter or parenthesis, such as <c>UPDATE users SET name = ?</c>.</param>
/// <param name="Names">Its tables, conditions and functions, in their order.</param>
internal sealed record SqlFacts(string Verb, string Outline, SqlName[] Names)
{
    public bool Changes { get; init; }

    public bool Commits { get; init; }

    /// <summary>True if it begins a transaction, false if it ends one, and otherwise null.</summary>
    public bool? OpensTransaction { get; init; }

    /// <summary>The level that it sets, in upper case, such as <c>REPEATABLE READ</c>.</summary>
    public string? Isolation { get; init; }

    /// <summary>Whether it is a query that calls a function. Only the server knows whether that writes.</summary>
    public bool CallsFunction { get; init; }

    /// <summary>Whether it may lock several existing rows, also through foreign keys or a procedure, and so deadlock by itself.</summary>
    public bool LocksRows { get; init; }

    /// <summary>Whether it asks for, or releases, a lock that outlasts transactions; null if it does neither.</summary>
    public bool? TakesLock { get; init; }

    /// <summary>Whether it changes the schema, or reads the catalog.</summary>
    public bool ConcernsSchema { get; init; }

    public bool HasSelect { get; init; }

    public bool HasFrom { get; init; }

    /// <summary>Whether it has a clause such as <c>FOR UPDATE</c>, even one that does not wait.</summary>
    public bool HasFor { get; init; }

    public bool HasOffset { get; init; }

    public bool HasReturning { get; init; }

    public bool Deletes => Verb is "DELETE" or "TRUNCATE" or "DROP";

    /// <summary>See <see cref="ObservedCall.Writes"/>. <c>EXECUTE</c> runs a statement whose text is unknown.</summary>
    public bool MayWrite => Changes || Commits || CallsFunction || Verb == "EXECUTE";
}
