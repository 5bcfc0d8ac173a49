using SimGraph.Replication.Backup.Serving;
using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Replication.Peers;

/// <summary>Reads the requests of one client connection, pipelined up to a bound, and owns the task that writes the answers.</summary>
internal sealed class InboundClient(
    ReplicaInbox inbox, InboundConnection inbound, FrameReader reader, BufferLease memory, BackupRequestHandler backups,
    TaskScope scope, WriteAcknowledgement byDefault)
{
    private static readonly byte[] RetiredText = "the connection has reached its age: open another one"u8.ToArray();

    // Requests that have arrived together are checked together, so that their audit lines share a flush. Each holds a slot of the link.
    private readonly Queue<(ClientRequest Request, Task<PreparedAnswer?> Check)> _checking = new();

    /// <summary>Serves until the connection or the node ends.</summary>
    public async Task ServeAsync(CancellationToken cancellationToken)
    {
        ClientLink? link = inbound.Client;
        Invariant.Check(link is not null, "a client connection is registered with its link");
        reader.KeptCapacity = memory.OwnBytes;
        ScopedTask writing = scope.Run("client.write", link.WriteAsync);
        try
        {
            await ReadAsync(link, cancellationToken);
        }
        finally
        {
            link.Close();
            inbound.Connection.Abort();
            await backups.DisposeAsync();
            await writing.Completion;
        }
    }

    private async Task ReadAsync(ClientLink link, CancellationToken cancellationToken)
    {
        do
        {
            inbound.Touch();
            while (reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
            {
                if (kind != FrameKind.ClientRequest)
                {
                    throw new ProtocolException($"a client sent a frame of kind {(byte)kind}");
                }

                ClientRequest request = ClientRequest.Decode(payload.Span);
                if (link.IsFull)
                {
                    await SubmitCheckedAsync(link, cancellationToken);
                }

                if (!await link.AcquireSlotAsync(cancellationToken))
                {
                    link.Refuse(request.Id, RetiredText);
                }
                else if (link.Permit is { } permit)
                {
                    _checking.Enqueue((request, permit.CheckAsync(request)));
                }
                else
                {
                    await SubmitAsync(link, request, cancellationToken);
                }
            }

            await SubmitCheckedAsync(link, cancellationToken);
            await MakeRoomAsync(cancellationToken);
        }
        while (reader.EndFillUnlessCancelled(await reader.BeginFillAsync(cancellationToken)));
    }

    private async ValueTask SubmitCheckedAsync(ClientLink link, CancellationToken cancellationToken)
    {
        while (_checking.TryDequeue(out (ClientRequest Request, Task<PreparedAnswer?> Check) next))
        {
            if (await next.Check is { } refusal)
            {
                link.Reply(next.Request.Id, refusal.Status, refusal.Body);
            }
            else
            {
                await SubmitAsync(link, next.Request, cancellationToken);
            }
        }
    }

    private async ValueTask SubmitAsync(ClientLink link, ClientRequest request, CancellationToken cancellationToken)
    {
        if (request.Request == RequestKind.Backup)
        {
            await backups.ServeAsync(request, link, cancellationToken);
            return;
        }

        var input = new ReplicaEvent
        {
            Kind = KindOf(request.Request),
            Client = link,
            RequestId = request.Id,
            Acknowledgement = AcknowledgementOf(request.Request),
            Body = request.Body,
        };
        if (!inbox.TryPost(input) && !await inbox.PostAsync(input, cancellationToken))
        {
            link.Reply(request.Id, ResponseStatus.Stopping, "the node is stopping"u8.ToArray());
        }
    }

    /// <summary>Holds memory for a large request from its first bytes until it is in the inbox. Without memory, it stays unread.</summary>
    private async ValueTask MakeRoomAsync(CancellationToken cancellationToken)
    {
        long needed = memory.CostOf(reader.NextFrameBytes);
        if (needed != memory.Lease.Bytes)
        {
            inbound.HoldsMemory = false;
            reader.Trim();
            memory.Lease.Release(memory.Lease.Bytes);
            await memory.Lease.ReserveAsync(needed, cancellationToken);
            inbound.Touch();
            inbound.HoldsMemory = needed > 0;
        }
    }

    private static ReplicaEventKind KindOf(RequestKind request) => request switch
    {
        RequestKind.Query => ReplicaEventKind.Query,
        RequestKind.LeaseQuery => ReplicaEventKind.LeaseQuery,
        RequestKind.Administration => ReplicaEventKind.Administration,
        _ => ReplicaEventKind.Command,
    };

    private WriteAcknowledgement AcknowledgementOf(RequestKind request) => request switch
    {
        RequestKind.DefaultCommand => byDefault,
        RequestKind.AsynchronousCommand => WriteAcknowledgement.Asynchronous,
        RequestKind.AllCommand => WriteAcknowledgement.All,

        // This kind promises the result, which an asynchronous acknowledgement cannot carry.
        RequestKind.Command when byDefault == WriteAcknowledgement.All => WriteAcknowledgement.All,
        _ => WriteAcknowledgement.Quorum,
    };
}
