namespace SimGraph.Hosting.Linux;

/// <summary>What a descriptor refers to: an open file description of Linux, which several descriptors and processes may share.</summary>
internal abstract class OpenFile
{
    /// <summary>Counts the descriptors and the mapped views. Releasing the last reference closes the file.</summary>
    public int References { get; set; } = 1;

    public bool IsNonBlocking { get; set; }

    /// <summary>Called after the last reference is released. Returns an errno, or 0.</summary>
    public virtual ValueTask<int> CloseAsync() => default;
}
