// Flips one bit at a time in the files that a workload leaves, and reopens the component: it must detect the damage, or the bit must not
// matter. Deleted files are checked the same way. Some components must also notice a bit that flips after a crash.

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
        if (workload is IFileLossCheck loss && !FilesOf(disk).All(file => Delete(workload, loss, end.Expectation, disk, file.Path)))
        {
            return;
        }

        foreach (int flip in worlds.Sample([.. Enumerable.Range(0, FilesOf(disk).Length > 0 ? limits.FlipsMax : 0)], limits))
        {
            ulong drawn = Seeds.Derive(seed, (ulong)flip);
            (DiskSnapshot left, object expectation) = workload is IRotAfterCrashCheck check
                ? Interrupt(recording, check, Seeds.Derive(drawn, 1)) : (disk, end.Expectation);
            if (PlaceIn(left, drawn) is (string path, long offset) && !Flip(workload, expectation, left, path, offset, (int)(drawn >> 61)))
            {
                return;
            }
        }
    }

    private static (string Path, long Bytes)[] FilesOf(DiskSnapshot disk) =>
        [.. disk.Files.Select(path => (path, disk.DurableBytesOf(path))).Where(static file => file.Item2 > 0)];

    private static (string Path, long Offset)? PlaceIn(DiskSnapshot disk, ulong drawn)
    {
        (string Path, long Bytes)[] files = FilesOf(disk);
        if (files.Length == 0)
        {
            return null;
        }

        long place = (long)(drawn % (ulong)files.Sum(static file => file.Bytes));
        int index = 0;
        while (place >= files[index].Bytes)
        {
            place -= files[index++].Bytes;
        }

        return (files[index].Path, place);
    }

    /// <summary>Ends the process after its stop or at any moment. The power fails too, if the component must notice rot then.</summary>
    private static (DiskSnapshot Disk, object Expectation) Interrupt(Recording recording, IRotAfterCrashCheck check, ulong drawn)
    {
        uint Choose(string what, uint bound) => (uint)((drawn = Seeds.Derive(drawn, 1)) % bound);
        IReadOnlyList<CrashPoint> points = recording.Points;
        CrashPoint point = Choose("stops", 3) == 0 ? points[^1] : points[(int)Choose("point", (uint)points.Count)];
        bool losesPower = point == points[^1] || check.NoticesRotAfterPowerLoss(point.Expectation);
        return (point.Disk.After(losesPower, Choose), point.Expectation);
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
