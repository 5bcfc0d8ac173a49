using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

/// <summary>An in-flight change to a folder's names.</summary>
internal sealed class InFlightNames(Action<DiskImage> apply) : InFlightChange
{
    internal override void Orphaned(DiskImage image, DiskCopies? copies, DiskChooser choose)
    {
        if (choose("disk.orphan.names", 2) == 1)
        {
            try
            {
                apply(image);
            }
            catch (DiskException)
            {
                // The process has ended, so there is no caller to report to.
            }
        }
    }
}
