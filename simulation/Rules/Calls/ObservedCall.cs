using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;

namespace SimGraph.Rules.Calls;

/// <summary>One round trip of an application to a database or another server.</summary>
/// <param name="Name">The text without its values, which is the same in each execution.</param>
/// <param name="Text">One line with the values, except for secrets.</param>
internal sealed record ObservedCall(string Name, string Text)
{
    /// <summary>Identifies the request or the background work that has made the call.</summary>
    public int Owner { get; init; }

    public CallProtocol Protocol { get; init; } = CallProtocol.Sqlite;

    /// <summary>The parts of a batch without their values. Unlike in the name, none is omitted or cut off. Not for output.</summary>
    public IReadOnlyList<SqlStatement> Statements { get; init; } = [new(Name)];

    /// <summary>The keys or collections that it uses; none if any is unknown, and for SQL.</summary>
    public IReadOnlyList<DataAccess> Accesses { get; init; } = [];

    /// <summary>How many parameters of its statements are null. A NULL in their text is part of <see cref="Statements"/>.</summary>
    public int NullParameters { get; init; }

    /// <summary>The name of the server's machine, <c>localhost</c> for a server in the test process, or <c>sqlite</c>.</summary>
    public string Server { get; init; } = string.Empty;

    /// <summary>What the server has answered, even if that was lost. Null without an answer.</summary>
    public string? Answer { get; init; }

    /// <summary>Whether <see cref="Answer"/> lacks the values of its rows, because its observer cannot see them.</summary>
    internal bool HasUnknownValues { get; init; }

    /// <summary>Whether the answer is an error.</summary>
    public bool IsError { get; init; }

    /// <summary>Whether its statements have neither returned nor changed a row, as a poll that finds no work.</summary>
    public bool HasNoRows { get; init; }

    /// <summary>Whether its last result is a single value that is false, zero or null, as when a lock is refused.</summary>
    public bool AnswersNo { get; init; }

    /// <summary>Whether the database has aborted the transaction because it conflicts with another (SQLSTATE 40001).</summary>
    public bool IsSerializationFailure { get; init; }

    /// <summary>The user's frames, innermost first. They include the methods that await the call.</summary>
    public IReadOnlyList<SourceFrame> Stack { get; init; } = [];

    /// <summary>The innermost frame that has a source line; null without symbols.</summary>
    public SourceFrame? Source => Stack.FirstOrDefault(static frame => frame.File is not null);

    /// <summary>The innermost frame in another file, which tells the callers of a shared method apart.</summary>
    public SourceFrame? OuterSource => Stack.FirstOrDefault(frame => frame.File is not null && frame.File != Source!.File);

    /// <summary>The frame of <see cref="Stack"/> that the web framework has called, possibly a middleware; null outside a route.</summary>
    public SourceFrame? Handler { get; init; }

    /// <summary>Whether a middleware class makes the call in its own file. ASP.NET Core prescribes the name of its method.</summary>
    internal bool IsOfMiddleware => Handler?.Method.Split('.') is [.., "Invoke" or "InvokeAsync"] && Source?.File == Handler.File;

    /// <summary>The user's outermost method, such as the loop of a background service.</summary>
    public string? Worker { get; init; }

    public CallAuthor Author { get; init; }

    /// <summary>Whether a relational provider of EF Core makes it.</summary>
    public bool IsOfEfCore { get; init; }

    /// <summary>Whether Kestrel serves its request, and no <c>TestServer</c>.</summary>
    public bool IsOnKestrel { get; init; }

    public DatabaseLifetime Lifetime { get; init; }

    /// <summary>The package that has called the user's outermost method, such as a message bus. Only the first execution has it.</summary>
    public string? Dispatcher { get; init; }

    /// <summary>Whether the second of two hosts has sent it.</summary>
    public bool IsOfReplica { get; init; }

    /// <summary>Whether it reads and writes in an implicit transaction, whose <see cref="CallPart.Commit"/> can be held.</summary>
    public bool HasImplicitCommit { get; init; }

    public long Step { get; init; }

    public TimeSpan At { get; init; }

    /// <summary>For a held call: the step at which it was released.</summary>
    public long? ReleaseStep { get; init; }

    /// <summary>The <see cref="OAuthToken.Hash"/> of its bearer token, if it has one.</summary>
    public ulong? SentToken { get; init; }

    /// <summary>The token in its answer, if any.</summary>
    public OAuthToken? IssuedToken { get; init; }

    /// <summary>Whether it may change data, or commits.</summary>
    public bool Writes { get; init; }

    /// <summary>Whether it deletes entries of a cache.</summary>
    public bool Removes { get; init; }

    /// <summary>Whether an earlier call has begun its transaction.</summary>
    public bool IsInTransaction { get; init; }

    /// <summary>Whether a real database would guard it against overlaps, by a constraint or a transaction that the fake lacks.</summary>
    public bool LacksGuard { get; init; }

    /// <summary>The faults that are possible at this call with a real server.</summary>
    public IReadOnlyList<MachineFaultKind> Faults { get; init; } = [];

    /// <summary>
    /// Whether it is a query that calls a function, which may write. <see cref="Faults"/> includes its refusal only after an
    /// <see cref="IWriteProbe"/> has seen a write.
    /// </summary>
    public bool HidesWrites { get; init; }

    /// <summary>The fault that has been injected.</summary>
    public MachineFaultKind? Fault { get; init; }

    /// <summary>The name of an HTTP call or a message that its server has accepted, and that may change data.</summary>
    public string? Effect { get; init; }

    /// <summary>Whether the broker has returned this message, because no queue takes it. It then has no effect.</summary>
    internal bool IsReturned { get; init; }

    /// <summary>The whole path and query, or the exchange and routing key, of a call with an <see cref="Effect"/>.</summary>
    public string? Address { get; init; }

    /// <summary>The whole body of such a call, with its secrets. A hash stands for one that is binary or very large.</summary>
    public string? Body { get; init; }

    /// <summary>The whole body of the answer to such a call, if its status is 200.</summary>
    public string? Result { get; init; }

    /// <summary>Whether the server has answered that it has created something, or has started work: with status 201 or 202.</summary>
    public bool Creates { get; init; }

    /// <summary>Whether its protocol allows sending it again, as HTTP does for PUT.</summary>
    public bool IsIdempotent { get; init; }

    /// <summary>Calls with the same effect and key count once.</summary>
    public string? IdempotencyKey { get; init; }

    /// <summary>Whether it sends messages to an <see cref="HttpQueue"/>.</summary>
    public bool IsQueued { get; init; }

    /// <summary>Returns what the calls from one statement have in common: the lines of both sources.</summary>
    public (string? Inner, string? Outer) SourceLines() => (Source?.Place, OuterSource?.Place);

    /// <summary>Whether it carries a message that is delivered at least once, so that its consumer must expect copies.</summary>
    public bool IsMessage() => IsQueued || Protocol.Role == ServerRole.Broker;

    /// <summary>
    /// Returns what its copies have in common; null if each repetition counts. Without an identifier, only the same work can send a copy
    /// of a message: the same text from a second request is a second message.
    /// </summary>
    public string? KeyOfCopies() => IdempotencyKey ?? (IsMessage() ? $"{Owner} {Address} {Body}" : null);

    /// <summary>Whether it is a message that a broker has sent to the application.</summary>
    public bool IsDelivery() => Protocol.Role == ServerRole.Broker && !Writes;

    /// <summary>Whether a fault is possible, provided that its functions write.</summary>
    public bool MaySuffer(MachineFaultKind kind) =>
        Faults.Contains(kind) || (HidesWrites && CallFault.Of(kind) is { Action: CallAction.Refuse, Part: CallPart.Request });
}
