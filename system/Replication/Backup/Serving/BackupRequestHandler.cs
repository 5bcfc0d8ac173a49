// Serves the backup requests of one client connection: freezes the state between two applied entries, reads the chunks on the connection's
// own task, and reads committed entries from the log. The frozen state belongs to the connection and is released with it. A connection that
// holds a state and stays silent for as long as the timeout of a stalled snapshot is reset, so a vanished client does not pin the tree for
// longer than that.
//
// If the node has no memory for a chunk or for entries, it answers "busy", and the client asks again. A reset would restart the whole copy.

using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Probes;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>Handles the backup requests of one connection. Used only by the task that reads the connection.</summary>
internal sealed class BackupRequestHandler(
    ReplicaOptions options, ReplicaInbox inbox, InboundConnection inbound, BackupSlots slots, FolderGuard folders, IProbes probes)
    : IAsyncDisposable
{
    // A leader sends many small batches at once, but a backup asks for one at a time. With single entries, it would never catch up with
    // several writers. A frame has room for this much beyond AppendBytesMax.
    private const int AnswerBytesMin = 2048;

    private FrozenReader? _frozen;

    public async Task ServeAsync(ClientRequest clientRequest, ClientLink link, CancellationToken cancellationToken)
    {
        var request = BackupRequest.Decode(clientRequest.Body.Span);
        using IDisposable? owed = StopObserver.Current?.Handles(link, clientRequest.Id, request.Action, cancellationToken);
        try
        {
            await AnswerAsync(request, clientRequest.Id, link, cancellationToken);
        }
        catch (Exception exception) when (DeviceFailure.Is(exception))
        {
            // The node's main loop uses the same tree, and decides how to handle the failure.
            await ReleaseAsync();
            link.Reply(clientRequest.Id, ResponseStatus.Refused, "the frozen state cannot be read any more"u8.ToArray());
        }
    }

    public async ValueTask DisposeAsync() => await ReleaseAsync();

    private async Task AnswerAsync(BackupRequest request, ulong id, ClientLink link, CancellationToken cancellationToken)
    {
        probes.Sometimes(_frozen is not null, "backup.serve.step");
        switch (request.Action)
        {
            case BackupAction.Freeze:
                await FreezeAsync(id, link, cancellationToken);
                break;
            case BackupAction.Chunk when _frozen is { } frozen && await frozen.ReadAsync(
                request.Number, Math.Min(options.SnapshotChunkBytes, options.FramePayloadMax / 2), cancellationToken) is { } chunk:
                link.Reply(id, ResponseStatus.Done, chunk.Encode(), isRead: true);
                break;
            case BackupAction.Chunk:
                link.Reply(
                    id, ResponseStatus.Refused, "no state is frozen here, or that is not its next or previous chunk"u8.ToArray());
                break;
            case BackupAction.Entries:
                await ReadEntriesAsync(request, id, link, cancellationToken);
                break;
            default:
                await ReleaseAsync();
                link.Reply(id, ResponseStatus.Done, new ReleaseAnswer(folders.Claim.Cluster).Encode());
                break;
        }
    }

    private async Task FreezeAsync(ulong id, ClientLink link, CancellationToken cancellationToken)
    {
        await ReleaseAsync();
        if (!slots.TryTake())
        {
            link.Reply(id, ResponseStatus.Busy, "too many backups are being taken here"u8.ToArray());
            return;
        }

        FreezeResult result = default;
        try
        {
            var inspection = new FreezeInspection(inbound.Number);
            if (await PostAsync(inspection, cancellationToken))
            {
                result = await inspection.WaitAsync(cancellationToken);
            }
        }
        finally
        {
            if (result.State is null)
            {
                slots.Release();
            }
        }

        if (result.State is not { } state)
        {
            link.Reply(id, ResponseStatus.Stopping, "the node is stopping"u8.ToArray());
            return;
        }

        _frozen = new FrozenReader(state);
        inbound.HoldsState = true;
        link.Reply(id, ResponseStatus.Done, new FrozenAnswer(state.Position, result.Digest).Encode());
    }

    private async Task ReadEntriesAsync(BackupRequest request, ulong id, ClientLink link, CancellationToken cancellationToken)
    {
        int bytesMax = Math.Max(options.AppendBytesMax, AnswerBytesMin);
        AnsweredInspection<EntriesAnswer?> inspection = request.IsForDigest ? new DigestInspection(request.Previous.Index)
            : request.WholeLogAfter is { } previous ? new WholeLogInspection(previous, bytesMax)
            : new EntriesInspection(request.Previous, bytesMax, inbound.Number);
        EntriesAnswer? result = await PostAsync(inspection, cancellationToken) ? await inspection.WaitAsync(cancellationToken) : null;
        if (result is null)
        {
            link.Reply(id, ResponseStatus.Stopping, "the node is stopping"u8.ToArray());
        }
        else
        {
            link.Reply(id, ResponseStatus.Done, result.Encode(), isRead: true);
        }
    }

    private async Task<bool> PostAsync(ReplicaInspection inspection, CancellationToken cancellationToken) =>
        await inbox.PostAsync(new ReplicaEvent { Kind = ReplicaEventKind.Inspection, Inspection = inspection }, cancellationToken);

    private async Task ReleaseAsync()
    {
        if (_frozen is { } frozen)
        {
            _frozen = null;
            inbound.HoldsState = false;
            await frozen.DisposeAsync();
            slots.Release();
        }
    }
}
