// Recovery in the running process. Nothing may follow a line that is possibly torn, and after a failed flush a later one proves nothing.
// So each attempt first truncates the newest file to its durable lines, and then writes the backlog to a new file. That also gets past a
// bad block, and a limit on the size of a file.
//
// An event describes something that has already happened. So the log counts as failed until the disk also has room for a further line, both
// after a failure and after a start. Otherwise each restart on a full disk would admit changes whose lines cannot be written.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

internal sealed partial class AuditWriter
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);
    private readonly AuditBacklog _backlog = new();

    /// <summary>Lets the log begin as failed if its disk has no room. Call it before <see cref="RunAsync"/>.</summary>
    public async Task CheckRoomAsync(CancellationToken cancellationToken)
    {
        try
        {
            await RequireRoomAsync(cancellationToken);
        }
        catch (DiskException exception)
        {
            Suspend(exception);
        }
    }

    private void Suspend(DiskException exception)
    {
        _platform.Probes.Reachable("audit.failed");
        AuditLogEvents.LogFailed(_logger, exception, _options.Directory);
        _queue.Failure = exception;
        _taken.ForEach(Postpone);
        _taken.Clear();
    }

    private void Postpone(PendingAudit pending)
    {
        _backlog.Add(pending);
        pending.Fail(_queue.NewClosedException());
    }

    /// <summary>Retries until the disk works. Returns false if the log was stopped, and a last attempt has failed too.</summary>
    private async Task<bool> RecoverAsync()
    {
        for (bool isOpen = true; isOpen;)
        {
            isOpen = await _queue.DivertAsync(Postpone, _platform.Clock, RetryInterval);
            try
            {
                await RemoveUnfinishedAsync();
                await WriteBacklogAsync();
                await RequireRoomAsync(Uninterrupted.Token);
                _queue.Failure = null;
                _platform.Probes.Reachable("audit.recovered");
                AuditLogEvents.LogRecovered(_logger, _options.Directory, _backlog.Dropped);
                return true;
            }
            catch (DiskException exception)
            {
                _queue.Failure = exception;
                _taken.Clear();
            }
        }

        if (_backlog.Count > 0)
        {
            AuditLogEvents.LogEventsLost(_logger, _options.Directory, _backlog.Count + _backlog.Dropped);
        }

        return false;
    }

    private async Task RemoveUnfinishedAsync()
    {
        if (_file is not null)
        {
            await _file.RemoveUnfinishedAsync();
            await _file.DisposeAsync();
            _file = null;
        }

        // A file that was begun for the failed batch is empty now. Its name may never have become durable, so it is created again.
        using AsyncLock.Holder holder = await _folder.Names.EnterAsync(Uninterrupted.Token);

        // If the folder was deleted, the chain continues in a new one, where its numbers show what is missing.
        await _platform.Disk.CreateDirectoryAsync(_folder.Directory, Uninterrupted.Token);
        await _platform.Disk.DeleteAsync(_folder.PathOf(_next, compressed: false), Uninterrupted.Token);
        await _platform.Disk.FlushDirectoryAsync(_folder.Directory, Uninterrupted.Token);
    }

    private async Task WriteBacklogAsync()
    {
        while (_backlog.Count > 0)
        {
            _backlog.CopyOldestTo(_taken, BytesToTake());
            await WriteAsync();
            _backlog.RemoveOldest(_taken.Count);
            _taken.Clear();
        }
    }

    private async Task RequireRoomAsync(CancellationToken cancellationToken)
    {
        string path = DiskPath.Join(_folder.Directory, AuditFileName.RoomTest);
        IFile file = await _platform.Disk.OpenAsync(path, FileOpenMode.OpenOrCreate, cancellationToken);
        bool isWritten = false;
        try
        {
            await file.WriteDurablyAsync(0, new byte[_options.EventBytesMax], cancellationToken);
            isWritten = true;
        }
        finally
        {
            await file.DisposeAsync();
            try
            {
                await _platform.Disk.DeleteAsync(path, cancellationToken);
            }
            catch (OperationCanceledException) when (!isWritten)
            {
                // The caller must get the error of the write. The next check deletes the file.
            }
        }
    }
}
