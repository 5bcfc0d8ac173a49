namespace SimGraph.Server;

/// <summary>
/// Tells on standard error what an operation waits for: when that changes, and no more often than the operator can read.
/// </summary>
internal sealed class WaitingReport(TimeProvider clock, TextWriter? error = null) : IProgress<string>
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private long _toldAt;
    private string? _told;
    private string? _last;
    private bool _hasMetHandshake;

    /// <summary>The message for an operation whose time limit has expired.</summary>
    public string ExplainTimeout(TimeSpan limit, bool usesTls)
    {
        // A node that expects TLS says nothing that a client without it could understand.
        string hint = !usesTls && _hasMetHandshake
            ? "; if the cluster uses TLS, give --tls-certificate, --tls-key and --tls-authority"
            : string.Empty;
        return $"not done within {limit.TotalSeconds:0.###} s: {_last ?? "no member answered"}{hint}";
    }

    public void Report(string value)
    {
        _last = value;
        _hasMetHandshake |= value.Contains("handshake", StringComparison.Ordinal);
        if (value != _told && (_told is null || clock.GetElapsedTime(_toldAt) >= Pause))
        {
            _told = value;
            _toldAt = clock.GetTimestamp();
            (error ?? Console.Error).WriteLine($"waiting: {value}");
        }
    }
}
