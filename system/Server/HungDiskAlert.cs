using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Production;

namespace SimGraph.Server;

/// <summary>
/// Logs a call of the disk that does not return, whichever component has made it. It counts its own looks at the disk, so that a pause of
/// the process is no hang.
/// </summary>
internal sealed class HungDiskAlert : IAsyncDisposable
{
    private const int SecondsBetweenLooks = 5;
    private const int LooksOfHang = 2;

    private readonly object _gate = new();
    private readonly FileSystemDisk _disk;
    private readonly ILogger _logger;
    private readonly ITimer _timer;
    private PendingCalls.Call? _oldest;
    private int _looks;

    public HungDiskAlert(FileSystemDisk disk, TimeProvider clock, ILogger logger)
    {
        (_disk, _logger) = (disk, logger);
        TimeSpan interval = TimeSpan.FromSeconds(SecondsBetweenLooks);
        _timer = clock.CreateTimer(_ => Look(), null, interval, interval);
    }

    /// <summary>Describes the call that has not returned since the last look but one; null if there is none.</summary>
    public string? Hang
    {
        get
        {
            lock (_gate)
            {
                return _looks == 0 ? null : $"the disk hangs: a call for '{Path.Join(_disk.RootDirectory, _oldest!.Value.Path)}' has not "
                    + $"returned for {_looks * SecondsBetweenLooks} s";
            }
        }
    }

    public ValueTask DisposeAsync() => _timer.DisposeAsync();

    private void Look()
    {
        lock (_gate)
        {
            PendingCalls.Call? oldest = _disk.Calls.Oldest;
            (_looks, _oldest) = (oldest is not null && oldest == _oldest ? _looks + 1 : 0, oldest);

            // After 10 s, 20 s, 40 s and so on.
            if (_looks >= LooksOfHang && int.IsPow2(_looks))
            {
                ServerLog.DiskHangs(_logger, Hang!);
            }
        }
    }
}
