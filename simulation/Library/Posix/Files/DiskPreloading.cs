using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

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
        DiskDirectory folder = image.PreloadFolder(DiskPath.DirectoryOf(place));
        DiskInode file = IgnoringFull(image, () => image.AddFile(place, content));
        folder.Flush(image.NamesMark);
        return file;
    }

    public static DiskDirectory PreloadFolder(this DiskImage image, string place) => IgnoringFull(image, () =>
    {
        image.CreateDirectory(place);
        return image.FindDirectory(place)!;
    });

    private static T IgnoringFull<T>(DiskImage image, Func<T> create)
    {
        (bool isFull, image.IsFull) = (image.IsFull, false);
        try
        {
            return create();
        }
        finally
        {
            image.IsFull = isFull;
        }
    }
}
