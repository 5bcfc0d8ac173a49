using SimGraph.Rules.Coverage;

namespace SimGraph.Rules.Substitution;

/// <summary>What a run has met while PostgreSQL stood in for SQL Server.</summary>
/// <param name="Program">The path of the assembly that has run.</param>
/// <param name="Replaced">The phrases for the line "Replaced:" of a report.</param>
internal sealed record SubstitutionReport(string Program, IReadOnlyList<string> Replaced)
{
    private const string Remedy = "Test that with a real SQL Server.";

    public IReadOnlyList<OmittedPart> Omitted { get; init; } = [];

    public IReadOnlyList<RefusedUse> Refused { get; init; } = [];

    /// <summary>Whether Npgsql has thrown an exception, where SQL Server's client would have thrown a <c>SqlException</c>.</summary>
    public bool HasFailedCall { get; init; }

    /// <summary>See <see cref="SessionOverlaps.ContendedTable"/>.</summary>
    public string? ContendedTable { get; init; }

    public IReadOnlyList<string> WrittenTables { get; init; } = [];

    public IEnumerable<CoverageGap> Gaps()
    {
        IEnumerable<string> omitted = Omitted.Select(static part => $"{part.Name}, which the stand-in for SQL Server lacks.");
        IEnumerable<string> refused = Refused.Select(static use => $"code that fails on the stand-in for SQL Server: {use.Error}.");
        return omitted.Concat(refused).Distinct().Select(static reason => new CoverageGap(GapKind.NotTried, reason, Remedy));
    }
}

/// <summary>A part of the schema that is missing in PostgreSQL.</summary>
/// <param name="Name">Such as "the trigger Audit".</param>
/// <param name="Tables">The tables whose writes it may have refused or completed.</param>
internal sealed record OmittedPart(string Name, IReadOnlyList<string> Tables);

/// <summary>An operation that has failed, and might not have failed with SQL Server.</summary>
/// <param name="Error">Such as a syntax error in T-SQL.</param>
/// <param name="Step">The step of its latest occurrence in a request, or else of its first one.</param>
internal sealed record RefusedUse(string Error, long Step);
