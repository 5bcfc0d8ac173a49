namespace SimGraph.Hosting.Requests.Judging;

/// <summary>A guess that some changes do not matter.</summary>
/// <param name="Subject">A table, or the name of a call or an exception.</param>
/// <param name="Cell">A column or a member; null for the whole subject.</param>
/// <param name="Meaning">What is guessed. It continues "This is sound if".</param>
internal sealed record Hint(string Subject, string? Cell, string Meaning)
{
    public bool IsTable { get; init; }

    /// <summary>Whether only a name suggests it.</summary>
    public bool IsName { get; init; } = true;
}
