namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Reassembles the connections of a run from its events, and decodes their messages.</summary>
internal sealed class MessageReader
{
    private static readonly TlsProtocol Tls = new();
    private static readonly IProtocol[] WellKnown = [new Http2Protocol(), new Http1Protocol(), Tls];

    private readonly SortedDictionary<long, RecordedConnection> _connections = [];
    private readonly Dictionary<long, TraceRecord> _sends = [];
    private readonly Dictionary<long, long> _deliveries = [];
    private readonly List<TraceMessage> _messages = [];
    private readonly IProtocol[] _protocols;

    private MessageReader(IEnumerable<IProtocol> protocols) => _protocols = [.. protocols, .. WellKnown];

    /// <summary>Returns the messages of all connections, in the order in which they were sent.</summary>
    /// <param name="events">The events of a run. A delivery has its send as its cause.</param>
    /// <param name="protocols">Protocols that are tried before the well-known ones.</param>
    public static IReadOnlyList<TraceMessage> Read(IEnumerable<TraceRecord> events, IEnumerable<IProtocol> protocols)
    {
        var reader = new MessageReader(protocols);
        foreach (TraceRecord record in events.Where(Needs))
        {
            reader.Add(record);
        }

        foreach (RecordedConnection connection in reader._connections.Values)
        {
            reader.Decode(connection);
        }

        return reader.Sorted();
    }

    /// <summary>Whether an event belongs to a connection. Datagrams have none, and their number is 0.</summary>
    public static bool Needs(TraceRecord record) => record.First != 0 && record.Kind
        is TraceKind.Connect or TraceKind.Send or TraceKind.Deliver or TraceKind.Encrypt or TraceKind.Close or TraceKind.Reset;

    /// <summary>Returns the size of each send after the last decoded message. Its text is not shown: it may hold a secret.</summary>
    private static IEnumerable<ProtocolMessage> Remainder(IReadOnlyList<ProtocolMessage> decoded, SentBytes sent, bool isFromClient)
    {
        int start = decoded.Where(message => message.IsFromClient == isFromClient).Select(message => message.End).DefaultIfEmpty().Max();
        foreach (int end in sent.Ends.Where(end => end > start))
        {
            yield return new ProtocolMessage(isFromClient, end, MessageText.Count(end - start, "byte"));
            start = end;
        }
    }

    private void Add(TraceRecord record)
    {
        if (!_connections.TryGetValue(record.First, out RecordedConnection? connection))
        {
            _connections[record.First] = connection = new RecordedConnection(record);
        }

        connection.Add(record);
        if (record.Kind == TraceKind.Send)
        {
            _sends[record.Number] = record;
        }
        else if (record.Kind == TraceKind.Deliver && _sends.Remove(record.Cause, out TraceRecord? send))
        {
            _deliveries[send.Number] = record.Number;
            if (send.Machine == record.Machine)
            {
                connection.AddLocalDelivery();
            }
        }
    }

    private void Decode(RecordedConnection connection)
    {
        connection.Complete();
        (SentBytes client, SentBytes server) = connection.Wire;
        (SentBytes plainClient, SentBytes plainServer) = connection.Plaintext;
        if (plainClient.Bytes.IsEmpty && plainServer.Bytes.IsEmpty)
        {
            Decode(connection, client, server);
            return;
        }

        int first = _messages.Count;
        Decode(connection, plainClient.CarriedBy(client), plainServer.CarriedBy(server));
        int firstRecord = _messages.Count;

        // An end that does not record its plaintext, such as a native server, still shows when it has sent something.
        IEnumerable<ProtocolMessage> records = Tls.Read(client.Bytes, server.Bytes) ?? [];
        Add(connection, Tls, client, server, records.Where(record => (record.IsFromClient ? plainClient : plainServer).Bytes.IsEmpty));
        if (plainServer.Bytes.IsEmpty)
        {
            PairWithRecords(first, firstRecord);
        }
    }

    /// <summary>Takes the server's next record as the answer to each request, which would otherwise appear to have none.</summary>
    private void PairWithRecords(int request, int firstRecord)
    {
        for (int position = firstRecord, end = _messages.Count; position < end; position++)
        {
            TraceMessage record = _messages[position];
            for (; !record.IsRoutine && request < firstRecord && _messages[request].Sent < record.Sent; request++)
            {
                if (_messages[request] is { ExpectsAnswer: true } asked)
                {
                    _messages.AddRange(_messages[position].IsAnswer ? [_messages[position]] : []);
                    _messages[position] = record with { IsAnswer = true, Request = request, IsRoutine = asked.IsRoutine };
                }
            }
        }
    }

    private void Decode(RecordedConnection connection, SentBytes client, SentBytes server)
    {
        foreach (IProtocol protocol in _protocols)
        {
            if (protocol.Read(client.Bytes, server.Bytes) is { } decoded)
            {
                ProtocolMessage[] all = [.. decoded, .. Remainder(decoded, client, true), .. Remainder(decoded, server, false)];
                Add(connection, protocol, client, server, all);
                return;
            }
        }

        Add(connection, protocol: null, client, server, UnknownProtocol.Read(client, server));
    }

    private void Add(
        RecordedConnection connection, IProtocol? protocol, SentBytes client, SentBytes server, IEnumerable<ProtocolMessage> decoded)
    {
        int first = _messages.Count;
        string serverName = connection.Server;
        foreach (ProtocolMessage message in decoded)
        {
            SentBytes bytes = message.IsFromClient ? client : server;
            long sent = bytes.Events[bytes.IndexAt(message.End)];
            (string from, string to) = message.IsFromClient ? (connection.Client, serverName) : (serverName, connection.Client);

            // The encrypted part of a server's handshake looks like data, but it is sent together with the readable part.
            bool isHandshake = protocol == Tls && !message.IsFromClient && _messages is [.., { IsRoutine: true } previous]
                && previous.Sent == sent;
            _messages.Add(new TraceMessage(sent, from, to, connection.Number, message.Text)
            {
                Protocol = protocol?.Name ?? "TCP",
                ExpectsAnswer = protocol is { ExpectsAnswers: true } && message is { IsFromClient: true, IsAnswer: false, IsOneWay: false },
                IsSql = protocol is { IsSql: true },
                Delivered = _deliveries.GetValueOrDefault(sent),
                IsAnswer = message.IsAnswer,
                Request = message.Request < 0 ? -1 : first + message.Request,
                Correlations = message.Correlations,
                IsError = message.IsError,
                IsRoutine = message.IsRoutine || isHandshake,
                Detail = message.Detail,
            });
        }
    }

    private TraceMessage[] Sorted()
    {
        int[] order = [.. Enumerable.Range(0, _messages.Count).OrderBy(index => _messages[index].Sent)];
        int[] positions = new int[order.Length];
        for (int position = 0; position < order.Length; position++)
        {
            positions[order[position]] = position;
        }

        return [.. order.Select(index => _messages[index]).Select(m => m.Request < 0 ? m : m with { Request = positions[m.Request] })];
    }
}
