namespace SimGraph.Server;

/// <summary>Reports on standard error what an operation is waiting for, on each change but throttled to a readable rate.</summary>
internal sealed class WaitingReport(TimeProvider clock, TextWriter? error = null) : IProgress<string>
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private long _reportedAt;
    private string? _reported;
    private string? _last;
    private bool _sawHandshake;

    /// <summary>The message for an operation whose time limit has expired.</summary>
    public string ExplainTimeout(TimeSpan timeout, bool usesTls)
    {
        // A node that expects TLS sends no error that a client without TLS could understand.
        string hint = !usesTls && _sawHandshake
            ? "; if the cluster uses TLS, give --tls-certificate, --tls-key and --tls-authority"
            : string.Empty;
        return $"not done within {timeout.TotalSeconds:0.###} s: {_last ?? "no member answered"}{hint}";
    }

    public void Report(string value)
    {
        _last = value;

        // A node that gives a reason, such as that it is starting, has understood the client.
        _sawHandshake |= value.Contains("handshake", StringComparison.Ordinal)
            && !value.Contains("refused the handshake", StringComparison.Ordinal);
        if (value != _reported && (_reported is null || clock.GetElapsedTime(_reportedAt) >= Pause))
        {
            _reported = value;
            _reportedAt = clock.GetTimestamp();
            (error ?? Console.Error).WriteLine($"waiting: {value}");
        }
    }
}
