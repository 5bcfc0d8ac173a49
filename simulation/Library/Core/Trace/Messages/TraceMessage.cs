namespace SimGraph.Simulation.Trace.Messages;

/// <summary>A request, an answer or another message of a protocol, as it travelled through a run.</summary>
/// <param name="Sent">The number of the event that sent its last byte.</param>
/// <param name="From">The machine that sent it.</param>
/// <param name="To">The machine to which it was sent.</param>
/// <param name="Connection">The number of its connection.</param>
/// <param name="Text">One short line without secrets, such as <c>POST /add/17</c> or <c>200</c>.</param>
internal sealed record TraceMessage(long Sent, string From, string To, long Connection, string Text)
{
    /// <summary>The name of the protocol, such as <c>HTTP</c>.</summary>
    public string Protocol { get; init; } = string.Empty;

    /// <summary>See <see cref="IProtocol.ExpectsAnswers"/>.</summary>
    public bool ExpectsAnswer { get; init; }

    /// <summary>See <see cref="IProtocol.IsSql"/>.</summary>
    public bool IsSql { get; init; }

    /// <summary>The number of the event that delivered its last byte; 0 if it never arrived.</summary>
    public long Delivered { get; init; }

    /// <summary>Whether it answers a request.</summary>
    public bool IsAnswer { get; init; }

    /// <summary>For an answer, the position of its request in <c>RecordedRun.Messages</c>; otherwise, or if that is unknown, -1.</summary>
    public int Request { get; init; } = -1;

    /// <summary>If answers use another connection than their requests: texts of which an answer shares one with its request.</summary>
    public IReadOnlyList<string> Correlations { get; init; } = [];

    /// <summary>Whether it reports a failure, as status 500 does.</summary>
    public bool IsError { get; init; }

    /// <summary>Whether it only keeps a connection or a cluster alive, as handshakes, heartbeats and pings do.</summary>
    public bool IsRoutine { get; init; }

    /// <summary>More lines without secrets, such as headers and the beginning of the body.</summary>
    public string Detail { get; init; } = string.Empty;
}
