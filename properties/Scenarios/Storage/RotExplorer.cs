// Flips one bit at a time in the files that a workload leaves, and reopens the component: it must detect the damage, or the bit must not
// matter. Deleted files are checked the same way.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;

namespace SimGraph.Properties.Storage;

/// <summary>Explores single flipped bits.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="limits">Bounds the exploration.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class RotExplorer(WorldSeries worlds, StorageLimits limits, ulong seed)
{
    internal const string NoticedProbe = "storage.rot-noticed";

    /// <summary>Damages the files that a workload leaves. The workload must implement <see cref="IRotCheck"/>.</summary>
    public void Explore(IStorageWorkload workload)
    {
        var recording = new Recording(workload);
        if (!recording.Run(worlds, DiskSnapshot.Empty, "before the rot"))
        {
            return;
        }

        CrashPoint end = recording.Points[^1];
        DiskSnapshot disk = end.Disk.After(losesPower: true, static (_, _) => 0);
        (string Path, long Bytes)[] files =
            [.. disk.Files.Select(path => (path, disk.DurableBytesOf(path))).Where(static file => file.Item2 > 0)];
        if (workload is IFileLossCheck loss && !files.All(file => Delete(workload, loss, end.Expectation, disk, file.Path)))
        {
            return;
        }

        long bytes = files.Sum(static file => file.Bytes);
        foreach (int flip in worlds.Sample([.. Enumerable.Range(0, bytes > 0 ? limits.FlipsMax : 0)], limits))
        {
            ulong drawn = Seeds.Derive(seed, (ulong)flip);
            long place = (long)(drawn % (ulong)bytes);
            int index = 0;
            while (place >= files[index].Bytes)
            {
                place -= files[index++].Bytes;
            }

            if (!Flip(workload, end.Expectation, disk, files[index].Path, place, (int)(drawn >> 61)))
            {
                return;
            }
        }
    }

    private bool Delete(IStorageWorkload workload, IFileLossCheck loss, object expectation, DiskSnapshot disk, string path)
    {
        worlds.Count("storage.deleted-files");
        return worlds.Run(
            new WorldSetting(disk, (platform, stop) => loss.CheckWithoutAsync(platform, expectation, path, stop)) { FaultsBefore = 2 },
            () => new($"without {path}", workload));
    }

    private bool Flip(IStorageWorkload workload, object expectation, DiskSnapshot disk, string path, long offset, int bit)
    {
        if (disk.WithFlippedBit(path, offset, bit) is not { } rotten)
        {
            return true;
        }

        worlds.Count("storage.flipped-bits");
        worlds.Count("storage.recoveries");
        bool noticed = false;
        bool continues = worlds.Run(
            new WorldSetting(
                rotten, async (platform, stop) =>
                    noticed = await ((IRotCheck)workload).CheckRottenAsync(platform, expectation, path, stop)) { FaultsBefore = 2 },
            () => new($"with bit {bit} of byte {offset} of {path} flipped", workload));
        if (noticed)
        {
            worlds.Count("storage.flipped-bits-noticed");
            worlds.Reached(NoticedProbe);
        }

        return continues;
    }
}
