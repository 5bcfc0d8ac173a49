using System.IO.MemoryMappedFiles;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Disk;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>A <c>MemoryMappedFile</c> of a simulated file, or one of its views.</summary>
/// <param name="Handle">The handle of the map or of the view.</param>
/// <param name="FileHandle">The handle through which the file was mapped.</param>
/// <param name="File">What that handle stands for.</param>
/// <param name="Start">The offset of the first byte.</param>
/// <param name="End">The offset after the last byte.</param>
/// <param name="Access">What the code has asked for.</param>
internal sealed record MappedRange(
    SafeHandle Handle, SafeFileHandle FileHandle, OpenedFile File, long Start, long End, MemoryMappedFileAccess Access)
{
    public bool IsWritableView => Handle is SafeMemoryMappedViewHandle && Writes(Access);

    public FileRange Pages => new(Start & -SparseBytes.PageBytes, (End + SparseBytes.PageBytes - 1) & -SparseBytes.PageBytes);

    /// <summary>Whether stores reach the file.</summary>
    public static bool Writes(MemoryMappedFileAccess access) =>
        access is MemoryMappedFileAccess.ReadWrite or MemoryMappedFileAccess.Write or MemoryMappedFileAccess.ReadWriteExecute;
}
