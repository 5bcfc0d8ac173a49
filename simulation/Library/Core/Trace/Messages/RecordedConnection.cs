namespace SimGraph.Simulation.Trace.Messages;

/// <summary>What the two ends of one connection have sent.</summary>
/// <param name="first">Its first event, which is usually the request to connect.</param>
internal sealed class RecordedConnection(TraceRecord first)
{
    private readonly List<TraceRecord> _unsent = [];
    private string? _server;

    public long Number => first.First;

    public string Client => first.Machine;

    /// <summary>The machine of the other end. If that has no event, it is the host to which the client connected.</summary>
    public string Server => _server ?? (first.Text is { } address ? address[..Math.Max(0, address.LastIndexOf(':'))] : string.Empty);

    public (SentBytes Client, SentBytes Server) Wire { get; } = (new(), new());

    public (SentBytes Client, SentBytes Server) Plaintext { get; } = (new(), new());

    public void Add(TraceRecord record)
    {
        if (record.Machine != Client || record.IsFromServer)
        {
            _server = record.Machine;
        }

        if (record.Payload is not { Length: > 0 } payload)
        {
            return;
        }

        bool isFromServer = record.IsFromServer || record.Machine != Client;
        if (record.Kind == TraceKind.Send)
        {
            (isFromServer ? Wire.Server : Wire.Client).Add(record.Number, payload);
            AddUnsent(isFromServer && record.Machine == Client);
        }
        else if (isFromServer)
        {
            Plaintext.Server.Add(record.Number, payload);
        }
        else
        {
            // If both ends are on one machine, only the next send shows which of them has encrypted.
            _unsent.Add(record);
        }
    }

    /// <summary>Notes that bytes have arrived on the machine that sent them.</summary>
    public void AddLocalDelivery() => _server = Client;

    /// <summary>Adds the plaintext that no send has followed.</summary>
    public void Complete() => AddUnsent(isFromServer: false);

    private void AddUnsent(bool isFromServer)
    {
        _unsent.ForEach(record => (isFromServer ? Plaintext.Server : Plaintext.Client).Add(record.Number, record.Payload!));
        _unsent.Clear();
    }
}
