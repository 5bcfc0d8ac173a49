namespace SimGraph.Posix.Files;

/// <summary>An open file or folder that has a position, unlike a socket or a pipe.</summary>
internal abstract class SeekableFile : OpenFile
{
    public bool IsReadable { get; private set; } = true;

    public bool IsWritable { get; private set; }

    /// <summary>The flags of <c>open</c>; null if the .NET framework has opened the file.</summary>
    public int? LibcFlags { get; set; }

    public bool Appends => (LibcFlags & OpenFlags.Append) > 0;

    public long Position { get; set; }

    public abstract long Length { get; }

    /// <summary>Equal for all open files of one file, for locks.</summary>
    public abstract object Identity { get; }

    /// <summary>Called when a process closes a descriptor of this file.</summary>
    public Action<DescriptorTable, SeekableFile>? DescriptorClosed { get; set; }

    /// <summary>Applies the access mode among the flags of <c>open</c>.</summary>
    public void SetAccess(int flags) => (IsReadable, IsWritable) =
        ((flags & (OpenFlags.WriteOnly | OpenFlags.PathOnly)) == 0, (flags & OpenFlags.AccessMode) != 0);
}
