using System.Runtime.CompilerServices;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Files;

/// <summary>The real file system without the files that a machine has replaced, which must not reappear when it deletes its copy.</summary>
internal sealed class ReplacedFiles(Machine machine) : LowerFiles
{
    // The places belong to the content of a disk, so a wipe reveals the real files again.
    private static readonly ConditionalWeakTable<DiskImage, HashSet<string>> Places = [];

    public static HashSet<string> Of(DiskImage image) => Places.GetOrCreateValue(image);

    public static bool Hides(Machine machine, string place) => Of(machine.Disk.Image).Contains(place);

    public override bool Exists(string place) => !Hides(machine, place) && base.Exists(place);
}
