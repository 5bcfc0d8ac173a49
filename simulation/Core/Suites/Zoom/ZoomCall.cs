namespace SimGraph.Simulation.Suites.Zoom;

/// <summary>One call of a component in the simulated run, stored as one line of the file.</summary>
internal sealed record ZoomCall
{
    /// <summary>The call that opens a new instance of the component.</summary>
    public const string Open = "open";

    /// <summary>An argument of some calls: the component's position after it accepted the call.</summary>
    public const string Position = "position";

    /// <summary>The sequence number among the component's calls.</summary>
    public required int Number { get; init; }

    public required long Step { get; init; }

    /// <summary>The instance of the component that received the call.</summary>
    public required int Life { get; init; }

    /// <summary>The calling task.</summary>
    public required string Caller { get; init; }

    public required string Call { get; init; }

    public required ZoomOutcome Outcome { get; init; }

    /// <summary>
    /// The number of the first call that began after this one had completed. Null if this call was still pending at the last call, or
    /// completed synchronously.
    /// </summary>
    public int? Ended { get; init; }

    public required IReadOnlyDictionary<string, long[]> Arguments { get; init; }

    /// <summary>Returns the value of a single-valued argument.</summary>
    /// <exception cref="FormatException">The argument does not have exactly one value.</exception>
    public long ValueOf(string name) => ValuesOf(name) is [long value] ? value : throw Bad(name, "one number");

    /// <summary>Returns the values of an argument; empty if it is absent.</summary>
    public IReadOnlyList<long> ValuesOf(string name) => Arguments.TryGetValue(name, out long[]? values) ? values : [];

    public FormatException Bad(string name, string expected) => new($"call {Number} ({Call}): '{name}' should be {expected}");
}
