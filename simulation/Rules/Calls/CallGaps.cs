using SimGraph.Rules.Coverage;

namespace SimGraph.Rules.Calls;

/// <summary>The reasons why some traffic gets no faults in trials, or fewer.</summary>
internal static class CallGaps
{
    private const string UseSystem = "Describe that server in a Compose file, and run `simgraph host`, which can lose any message.";

    public static CoverageGap SharedConnection { get; } = new(
        GapKind.NotTried,
        "Requests do not overlap inside a transaction, because they share one connection to a SQLite database in memory.",
        "Keep the database in a file, and let each request open its own connection.");

    public static CoverageGap InMemory { get; } = new(
        GapKind.NotTried,
        "EF Core's InMemory provider has no transactions and no constraints, so the faults that depend on them are not tried.",
        "Run the tests on the real database, or on SQLite.");

    public static CoverageGap Fake(string method) => new(
        GapKind.NotCompared,
        $"{method} is a fake of the test, so its calls get no faults, and a lost or repeated one is not seen.",
        "If it stands for another server, keep the real client, and replace that server or its HTTP handler.");

    public static CoverageGap TooMany(int calls) => new(
        GapKind.NotCompared,
        $"Only the first {calls} calls of a run are observed.",
        "Give the test less data, or let the host poll less often.");

    public static CoverageGap TooLarge(string server) => new(
        GapKind.NotTried, $"A call to {server} is too large to be followed to its answer.", "Give the test less data.");

    public static CoverageGap NotRefused(string server) => new(
        GapKind.NotTried,
        $"A call to {server} gets no transient error, because it is too large or has several transactions.",
        "Give the test less data, or smaller batches.");

    public static CoverageGap Undecoded(string server) => new(
        GapKind.NotTried, $"Calls to {server} get no faults, because their protocol is not decoded.", UseSystem);

    public static CoverageGap Http2(string server) => new(
        GapKind.NotTried, $"Calls to {server} get no faults, because they use HTTP/2.", UseSystem);

    public static CoverageGap Compressed(string server) => new(
        GapKind.NotTried, $"Calls to {server} get no faults, because they are compressed.", "Turn compression off in the tests.");

    public static CoverageGap Encrypted(string server) => new(
        GapKind.NotTried, $"Calls to {server} get no faults, because they use TLS.", "Turn TLS off in the tests.");

    public static CoverageGap EncryptedAnswers(string server) => new(
        GapKind.NotTried, $"Calls to {server} get no transient errors, because they use TLS.", "Turn TLS off in the tests.");

    public static CoverageGap UnknownOwner(string server, string? library) => new(
        GapKind.NotTried,
        $"Some calls to {server} cannot be traced to their request, because a loop of {library} sends them.",
        "If its connection string has Multiplexing=true, remove that in the tests. Otherwise check the route with `simgraph host`.");
}
