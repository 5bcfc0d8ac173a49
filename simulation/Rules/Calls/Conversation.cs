using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

/// <summary>The protocol of one connection: where its calls end, what they mean, and how its server refuses one.</summary>
internal abstract class Conversation
{
    private const int PartsMax = 4;
    private const string SerializationFailure = "40001";

    public abstract CallProtocol Protocol { get; }

    /// <summary>Whether it receives the plaintext of requests, but the ciphertext of answers.</summary>
    public bool IsEncrypted { get; set; }

    /// <summary>Set when the rest of the connection cannot be decoded. It receives the name of the server.</summary>
    public Func<string, CoverageGap>? Obstacle { get; protected set; }

    /// <summary>The password that the client has sent, if the simulator needs it for its own session. Not for output.</summary>
    public string? Password { get; protected set; }

    /// <summary>Whether <see cref="MakeFail"/> keeps all that precedes the failing statement, which may not have begun yet.</summary>
    public virtual bool CanFailAfterFirstWrite => false;

    /// <summary>Whether a transaction of SQL is open, according to the latest answer.</summary>
    public virtual bool IsInTransaction => false;

    /// <summary>The bytes of a <see cref="CallPart.Commit"/>.</summary>
    public virtual ReadOnlySpan<byte> ImplicitCommit => [];

    /// <summary>Whether the first bytes of a client belong to this protocol.</summary>
    public abstract bool Recognizes(ReadOnlySpan<byte> first);

    /// <summary>Whether TLS follows the first bytes, and the calls can be observed without their answers.</summary>
    public virtual bool AsksForTls(ReadOnlySpan<byte> first) => false;

    /// <summary>Returns null unless the request opens a session with a database.</summary>
    public virtual (string User, string Database)? SessionIn(ReadOnlySpan<byte> request) => null;

    /// <summary>Whether the client has sent all that the server needs in order to answer.</summary>
    public abstract bool IsComplete(ReadOnlySpan<byte> request);

    public virtual bool ExpectsAnswer(ReadOnlySpan<byte> request) => true;

    /// <summary>Returns where the answer to a request ends, or null if more of it follows.</summary>
    public abstract int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer);

    /// <summary>Returns null for what a driver sends by itself. The request may be incomplete, and the answer empty.</summary>
    public abstract ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer);

    /// <summary>Receives every request after its answer, whatever its owner.</summary>
    public virtual void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
    }

    /// <summary>Returns what the server receives in place of the first bytes of a refused call; null if it receives no part.</summary>
    public virtual byte[]? MakeFail(ReadOnlySpan<byte> request) => null;

    /// <summary>Returns the transient error that the client receives in place of the server's answer.</summary>
    public abstract byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer);

    /// <summary>
    /// Whether a request must fail because an earlier call was refused, which the server does not know. For example, the commit after an
    /// injected deadlock must fail, as after a real one. Such a request also passes through <see cref="MakeFail"/> and
    /// <see cref="Refuse"/>.
    /// </summary>
    public virtual bool DependsOnRefusal(ReadOnlySpan<byte> request) => false;

    /// <summary>Returns a way to learn whether a call with <see cref="ObservedCall.HidesWrites"/> writes; null if there is none.</summary>
    public virtual IWriteProbe? ProbeWrites(ReadOnlySpan<byte> request) => null;

    protected virtual string TextOf(ProtocolMessage request) => request.Text;

    /// <summary>Makes one call of the requests at some positions, with their answers.</summary>
    protected ObservedCall Combine(IEnumerable<string> names, IReadOnlyList<ProtocolMessage> messages, int[] positions)
    {
        ProtocolMessage[] answers = [.. messages.Where(one => one.IsAnswer && (one.IsError || positions.Contains(one.Request)))];
        ProtocolMessage? error = Array.Find(answers, static answer => answer.IsError);
        IEnumerable<ProtocolMessage> results = answers.Where((answer, i) => !answer.IsRoutine || i == answers.Length - 1);
        return new ObservedCall(Join(names.Distinct()), Join(positions.Select(position => TextOf(messages[position]))))
        {
            Protocol = Protocol,
            Statements = [.. names.Select(static name => new SqlStatement(name))],
            NullParameters = positions.Sum(position => messages[position].NullParameters),
            Answer = answers is [] ? null : error?.Text ?? Join(results.Select(static answer => answer.Text)),
            IsError = error is not null,
            HasNoRows = results.Select(static answer => answer.HasNoRows).Distinct().ToArray() is [true],
            AnswersNo = results.LastOrDefault() is { AnswersNo: true },
            IsSerializationFailure = error?.SqlState == SerializationFailure,
        };
    }

    private static string Join(IEnumerable<string> parts) =>
        string.Join("; ", parts.Take(PartsMax + 1).Select(static (part, i) => i < PartsMax ? part : "..."));
}
