namespace SimGraph.Posix;

/// <summary>What a descriptor refers to: an open file description of Linux, which several descriptors and processes may share.</summary>
internal abstract class OpenFile
{
    /// <summary>Reports new readiness to epoll. No events stands for any other change, such as the close.</summary>
    public event Action<SocketEvents>? Changed;

    /// <summary>Counts the descriptors and the mapped views. Releasing the last reference closes the file.</summary>
    public int References { get; set; } = 1;

    public bool IsNonBlocking { get; set; }

    /// <summary>Takes one more reference to each file.</summary>
    public static OpenFile[] Retain(OpenFile[] files)
    {
        Array.ForEach(files, static file => file.References++);
        return files;
    }

    public static async ValueTask ReleaseAllAsync(OpenFile[] files)
    {
        foreach (OpenFile file in files)
        {
            await file.ReleaseAsync();
        }
    }

    public void Notify(SocketEvents events) => Changed?.Invoke(events);

    /// <summary>Releases one reference. Returns an errno, or 0.</summary>
    public ValueTask<int> ReleaseAsync()
    {
        if (--References > 0)
        {
            return default;
        }

        Notify(SocketEvents.None);
        return CloseAsync();
    }

    /// <summary>Called after the last reference is released. Returns an errno, or 0.</summary>
    public virtual ValueTask<int> CloseAsync() => default;
}
