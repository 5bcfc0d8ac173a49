using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>The descriptor of an inotify instance.</summary>
internal sealed class WatchFile(NativeProgram program) : EventFile(program)
{
    public FileWatcher Watcher { get; } = new();

    public void OnChange(string place, InotifyMask what, int cookie)
    {
        Watcher.Notify(place, what, cookie);
        Watcher.NotifySelf(place, what);
        RaiseIfReady();
    }

    public void RaiseIfReady()
    {
        if (Watcher.HasEvents)
        {
            Raise(SocketEvents.Read);
        }
    }

    public override PollEvents Poll(NativeThread thread) => Watcher.HasEvents ? PollEvents.In : 0;

    public override long Read(NativeThread thread, Buffers target)
    {
        if (!Watcher.HasEvents)
        {
            return -ErrorNumber.TryAgain;
        }

        byte[] bytes = new byte[Math.Min(target.Length, Watcher.UnreadBytes)];
        return Watcher.Read(bytes) is > 0 and int count ? target.Scatter(bytes.AsSpan(0, count)) : -ErrorNumber.InvalidArgument;
    }

    public override ValueTask<int> CloseAsync()
    {
        Program.Files.Watcher -= OnChange;
        return default;
    }
}
