using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Guest.Files;

/// <summary>Places files on a simulated disk as if they had been there before the run.</summary>
internal static class DiskPreloading
{
    /// <summary>Creates a durable file and its folders at once, even while a fault keeps the disk full.</summary>
    public static DiskInode Preload(this DiskImage image, string place, byte[] bytes)
    {
        var content = new SparseBytes();
        content.Write(0, bytes);
        return image.Preload(place, content);
    }

    /// <summary>Creates such a file with pages that it shares, copy-on-write.</summary>
    public static DiskInode Preload(this DiskImage image, string place, SparseBytes content)
    {
        bool isFull = image.IsFull;
        image.IsFull = false;
        string folder = DiskPath.DirectoryOf(place);
        image.CreateDirectory(folder);
        DiskInode file = image.AddFile(place, content);
        image.FindDirectory(folder)!.Flush(image.NamesMark);
        image.IsFull = isFull;
        return file;
    }
}
